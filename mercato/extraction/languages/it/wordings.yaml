# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  a: ["a", "al", "alla", "all'", "allo", "ai"]
  "in": ["nel", "nella", "nell'", "nello"]
  di: ["di", "del", "della", "dell'", "dello"]
  scorsa: ["la scorsa stagione", "nella scorsa stagione", "l' anno scorso", "lo scorso anno"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "non ha|hanno|è ancora firmato|accettato|chiuso|chiusa|concluso|conclusa|fatta"
    - "non ha ancora detto|dato sì|il"
    - "ancora nessun accordo"
    - "si complica"
    - "è a rischio"
    - "rischia di saltare"
    - "può|potrebbe saltare"
  unannounced:
    - "non è ancora ufficiale"
    - "non ha|è ancora stato? annunciato|ufficializzato"
  unanswered:
    - "non ha|hanno ancora accettato l'|la offerta|proposta"
  far_off:
    - "improbabile|difficile che"
    - "è|resta|sembra|appare possibile|improbabile ."
    - "lontano|lontana|lungi dall' essere"
    - "lontano|lontana dal chiudersi|concludersi"
  refused:
    - "l' ha|hanno subito|già|però? rifiutata|respinta|rispedita"
    - "offerta|proposta è stata subito|già|però? rifiutata|respinta|rispedita"
  refused_before:
    - "dopo|nonostante il primo? no|rifiuto del|della|dell'|dello <club>"
  given_up:
    - "non è più un obiettivo"
    - "non interessa più"
    - "non è|sono più interessato|interessata|interessati"
    - "non segue|vuole|cerca più <person>"
    - "non ha superato|passato le visite"
    - "senza successo ."
    - "non figura più"
  gone:
    - "non è più un giocatore|calciatore"
  planned:
    - "offerta|proposta .. partirà|arriverà"
    - "offerta|proposta [di] <club> per <person> partirà|arriverà"
    - "offerta|proposta [di] <club> per <person> dovrebbe arrivare|partire"
    - "offerta|proposta [di] <club> per <person> verrà|sarà presentata|inviata|recapitata|formalizzata"
  accepted:
    - "ma .. accettato la seconda"
  signed:
    - "ora|adesso è ufficiale"
    - "ieri|oggi|stamattina|stamani .. ha firmato ."
    - "ora|adesso è nero su bianco"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "con <club> per cedere|vendere|cedergli|cederle|girare"
    - "con <club> per mandare in prestito"
    - "con <club> per l' addio|uscita di"
  chosen:
    - "ma .. ha firmato con|per <club>"
    - "ma .. ha scelto|preferito <club>"
    - "rifiuta|rifiutato|snobba <club> per <club>"
  former_clubs:
    - "cresciuto|formatosi [in] <club>"
    - "in prestito [a] <club> [scorsa]"
    - "[scorsa] in prestito [a] <club>"
    - "con trascorsi [a]|[in] <club>"
    - "uscito dal settore giovanile [di] <club>"
    - ", già [a] <club> e [a] <club>"
  newcomers:
    - "rinnova|rinnovano|rinnovato l'|il suo|loro? assalto|interesse|corteggiamento a|per <person>"
    - "proseguirà|continuerà|prosegue la sua? carriera [in]|[a] <club>"
    - "sua nuova squadra"
    - "ingaggia|ingaggiato <person>"
  no_stays:
    - "opzione di rinnovo|prolungamento"
    - "restare|rimanere in <country>|<competition>"
  no_sources:
    - "streaming su <outlet>"
    - "segui|guarda .. su <outlet>"
  players:
    - "tra i pali"
    - "al centro della difesa"
    - "al centro dell' attacco"
  team_mates:
    - "raggiunge|raggiungerà|raggiungere <person> [a] <club>"
  unwanted:
    - "non offrirà|proporrà .. rinnovo"
    - "non intende offrire|proporre .. rinnovo|contratto"
    - "non ha intenzione di offrire|proporre .. rinnovo|contratto"
    - "non vuole più rimanere|restare|trattenere"
    - "perso la speranza di trattenere"
    - "improbabile che .. rinnovi|resti|rimanga"
    - "permanenza di <person> [a] <club> è .. esclusa|improbabile"
  wanted:
    - "prima di chiudere|affondare per <person>"
    - "prima di prendere|acquistare <person>"
    - "per arrivare a <person>"
    - "dopo il no di <person> , <club> punta|vuole|segue|cerca <person>"
    - "attenzioni|attenzione|mirino da <person> a <person>"
