# Words by which a page is told to be worth parsing for transfer news, before anything of it is decoded.
# A page passes with two different words of one language, one of them strong. A word ending in * is the beginning of
# words. Names of clubs and well-known people (from the register) count as strong words of every language,
# but for those listed under `common`.
# An underscore stands between two words. Small letters and digits only. A letter beyond ASCII is found in UTF-8 alone,
# so a word is cut before it where enough is left. No strong word may be one of markup or of another language ("bar", "che").

common: >
  nice reading lens orient rangers united city athletic sporting national union progress energy palace villa forest
  county wanderers rovers albion academic academica inter racing universal olympic star dynamo fortuna victoria
  express boys young mainz split pirates chiefs standard real ajax samp estrela central progres as_far español rome will_still como
  sport york galaxy go_ahead

# What the register lacks or has too short, and what a club's player is called where that means little else.
names: >
  psg juve barca barça inter_milan l_inter all_inter dell_inter dall_inter atletico bvb hsv vfb vfl fcb psv az_alkmaar bayer milan celta betis gunner toffee
  mackems baggies addicks hibees jambos schalker borusse borussen unioner arminen effzeh culé culés perico bético
  béticos cadista rayista celtista granota xeneize grifone laziale laziali genoano doriano ajacied feyenoorder heraclied
  az_er gremista vascaíno santista portista benfiquista sportinguista flamenguista corintiano palmeirense mengão fogão
  fluzão

# What a long name may have hung on it: "Hoffenheims Stürmer".
endings: s

en:
  strong: >
    left_back right_back centre_back full_back wing_back free_agent agents_fee footbal* soccer striker* midfielder*
    goalkeeper* winger* fullback* defender* playmaker* premier bundesliga serie ligue laliga liga mls eredivisie
    championship fulham spurs toffees gunners blues magpies hammers saints gooners wolves leeds transfer* loan loans
    loaned signings villa goalscor* keeper* coach coaches managerial boss squad club clubs nerazzurri bianconeri
    rossoneri
    qpr caretaker
  weak: >
    united city forest palace rangers manager* centre sign signed signing signs sale sell selling move moves moving
    talks talk contract* fee fees deal deals bid bids offer* interest* want* join* leave* leaving left exit swoop
    medical target* agree* approach* approached keen option* clause* wage* release* summer january window season
    seasons player players future return* sack* appoint* replac* tracking monitor* scout* way fresh terms links
    looked truth told linked link eye* race chase* negotiat* verbal* renew* extend* extension stay* remain* buy
    bought pay price* valu* euro euros million agent* confirm* here like* ready consider* asked
    welcome welcomes newest becomes official officially unveil* succeeds successor takes_over taken_over takes_charge
    in_charge reins helm axe axed departs departure dismiss* quit quits resign* offload* sold interim out_at in_at

it:
  strong: >
    entourage calcio calciat* calciomercato mercato attaccante* centrocampist* portiere difensor* terzino
    trequartista bomber serie bundesliga ligue liga premier allenator* tecnico scudetto rossoner* nerazzur*
    bianconer* gialloross* granata azzurr* viola club squadra giocator* esterno centravanti transfer* prestito inter
    panchina esoner* svincolat* tesserat* incedibil* direttore_sportivo
  weak: >
    contatt* propost* offert* tra nuovi ufficial* contratt* cessione cedere acquist* ingagg* trattativ* accord* offre
    interess* rinnov* clausola riscatto riscattare obbligo diritto milion* visite mediche firma* firmer* arriva*
    arrivo lascia* addio ritorn* vuole obiettivo nome pista estate gennaio stagion* giocher* agente procurator*
    dirigent* prende* prendere comprare vendere piace conferm* trasfer* presidente chiest* informazion* presentat*
    detto ritirat* corsa mollat* passo vicin* chiud* fatta resta segue seguono sarebbe potrebbe pensa mirino rifiut*
    scelto svolto tratta ieri raggiunt* riferisce secondo parte titolo
    benvenut* subentra* succede successore sostitui* rimpiazz* posto_di eredità affida* richiama* saluta ribaltone
    comunicato annuncio mister prolung* permanenza uscita partire restare resterà rimarrà intesa preso risoluzione
    dimission* sondaggio sondato sfuma* salta* affare

es:
  strong: >
    futbol* fichaj* fichar* ficha delanter* centrocampist* portero defensa lateral mediocampist* mediapunta extremo
    laliga liga bundesliga serie ligue premier entrenador* tecnico club clubes equipo inter jugador* traspas*
    cedido cedida cede athletic fichad* fichan fichado merengue* blaugrana colchoner* azulgrana goleador* transfer*
    sporting rojiblanc* madridista* barça fútbol técnico cesión cláusula bernabeu camp_nou millonari* arquero ariete guardameta
    banquillo seleccionador* jugará vallecas canteran*
    fichó
  weak: >
    oficial* contrat* cesion cesi* agenda encarrilad* flecos vuelve volver volvera negocia pide piden cerrar llegada
    sumar* tantea* sondea* gusta sue clausula oferta* ofrece* interes* renov* acuerdo millon* firma* firmar* lleg*
    sale salida regres* quiere objetivo verano enero mercado temporada* jugara agente negoci* compra* vender venta
    confirm* opcion rescision libre presidente revis* pretend* sigue* seguir* paso pasos marcha* rechaz* destituy*
    puja descart* convencer interesa incorpora* gratis rescind* termina* desmient* escucha* retira nuevo dicho cuenta
    lleva mejora* propuesta prepara ultima pasado reconocimiento cerca precio tras
    ya_es bienvenid* se_viste releva* relevo sustitu* reemplaz* sucesor mando riendas adiós dimit* dimisión cesad*
    destitu* despedid* refuerzo* presentado firmó interés opción rescisión renueva ampliación continuidad irse quedarse
    retener niega

de:
  strong: >
    fußball* kapitän* kontrakt* mainz* werder* lilien vertragsende vertragsaufl* abwehrchef* erstligist* zweitligist* drittligist*
    stürmer* torhüter* torjäger* ablöse* königsblau* innenverteid* sportchef* cheftrainer* neuzug*
    fussball* bundesliga stuermer mittelfeldspieler* torwart keeper verteidiger* linksverteid* profis profivertrag*
    trainer* klub* verein* transfer* liga serie ligue premier leihe leihweise ausleih* nationalspieler* angreifer*
    sturm spieler* nationalelf kader stammspieler* fluegel* sportdirektor* pauli schwaben werkself rothosen fohlen
    knappen koenigsblau* rekordmeister* winterpause
    interimstrainer* nationaltrainer* sportvorstand* flügelspieler*
  weak: >
    interessiert verpflichtung* gehandelt gespr* angebot* steht vor holen liegt denk* befindet heuer* leiht
    dementiert* medizin* einigt* wechsel* vertrag* verpflicht* interess* verlaeng* einigung mio millionen unterschr*
    abschied abgang zugang sommer januar saison* option* klausel* ausstieg* berater* medizincheck zukunft verlass*
    bleib* kommt geht will kauf* verkauf* wunsch* kandidat* perfekt offiziell abgelehnt abgesagt einig fragt anfrage
    nachfolg* fix heuert beschaeftigt denkt bestaet* dement* laut nahe leih* wechselt
    willkommen amtlich beerbt ersetzt folgt_auf übernimmt trennt trennung entlass* entlässt beurlaub* freigestellt holt
    verläng* verhandel* unterzeichn* geeinigt verbleib gebunden rückkehr verliehen bestätig* absage

fr:
  strong: >
    football* footbal* attaquant* milieu gardien defenseur* mercato ligue bundesliga liga serie premier entraîneur* entraineur* coach*
    défenseur* latéral l_om l_ol l_asse losc sélectionneur lensois* messin* stéphanois* rennais* monégasque*
    club clubs joueur* transfert* buteur* ailier* effectif vestiaire lens nice lorient brest rennes lille monaco
    phoceen* rhodanien* dogues parisien*
    directeur_sportif
  weak: >
    tout corde proche cede veut quitter ete resilie* commun reclame* reve* tient forme dement* fix* option* million*
    officiel* contrat* offre* accord* prolong* millions signe* signer* sign arriv* quitt* rejoin* recru* negoci*
    clause* visite* hiver agent* avenir retour* cible* piste saison* vendre vente achat* acheter confirm* bient
    discussions suit pense refus* rejet* contact* accord trouv* pist* reste rester dossier selon successeur nomm*
    remplac* direction suivi
    bienvenue succède succession relais la_suite rênes banc intronis* limog* viré démission* intérim sépare* séparation
    officialis* départ bail prêt prêté prêter engagé engage engager négoci* intéress* intérêt dément* résili* courtis*
    transféré proposition pourparlers

pt:
  strong: >
    futebol* avançado* guarda_redes técnico empréstimo emprestad* águias leões dragões
    defesa lateral ponta atacante* goleiro* zagueiro* volante liga serie bundesliga ligue
    premier treinador* clube* jogador* transfer* refor* mercado equipa plantel sporting boavista inter peixe leoes
    encarnados aguias aguia flamengo palmeiras timao verdao
    centroavante* selecionador*
  weak: >
    sonha continuar poca epoca chegaram rescis* observa* fez viram passo disput* monitor* oficial* contrat* empr*
    proposta* oferta* interess* renov* acordo milh* assin* cheg* regress* quer alvo ver janeiro temporad* agente
    negoci* compra* vend* confirm* livre presidente passe perto recus* segue pensa disse cedid* fica sonda pede nega
    chega novo recebe acerto acert* definitiv* empresario*
    bem_vind* boas_vindas agora_é assume assumiu substitu* sucede sucessor rende troca comando demiss* demit* anuncia*
    anunciou apresenta* apresentou saída sair deixa* deixou vínculo negócio época opção permanec* fechou cedência

nl:
  strong: >
    voetbal* aanvaller* verdediger* middenvelder* doelman keeper spits eredivisie bundesliga premier serie ligue
    transfer* trainer* club clubs clubleiding elftal selectie huur* verhuur* ajax psv feyenoord tukkers
    vleugelspeler* rechtsback linksback
    hoofdtrainer* bondscoach* speler
  weak: >
    verlanglijst* aast aasden interesse geinformeerd akkoord medische keuring contract* miljoen euro vraagt zegt nee
    staat naar bij tekent tekende vertrek* verlaat komt overstap* bod aanbieding afgewezen weiger* wil zomer winter
    seizoen optie clausule definitief officieel zaakwaarnemer toekomst verleng* verkoop* koop* onderhandel* rond
    belangstelling in_beeld
    welkom voortaan volgt opvolger vervang* lost roer stokje erin eruit ontsl* aangesteld handtekening getekend
    bijgetekend bijtekenen voorstel geïnformeerd
