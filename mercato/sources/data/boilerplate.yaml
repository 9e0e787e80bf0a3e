# Words by which parts of a page are told apart, for each language. All languages are looked for in every text.
#   links        words that announce links to other pages: as `starts`, and where they stand alone, the lines below too
#   starts       a block of at most 300 characters that begins so is boilerplate (requests, buttons)
#   inside       a block of at most 400 characters that holds these words is boilerplate (cookies, rights)
#   whole        a block that consists of these words is boilerplate
#   boxes        as `whole`, and inside or below the article two or more headlines under these words are links
#   adverts      as `whole`, and cut off where a sentence follows on their line
#   homes        the first word of a page's path ("Home » News » ...")
#   sections     entries of a menu; a run of names with two of these, or of `homes`, is one
#   comments     words behind the number of comments; the article's title may follow in quotes
#   follow       a block of at most 300 characters that begins so and names a platform or an @account is boilerplate
#   walls        words by which a page says that its article is for those who pay
#   offers       words behind a small price, by which a line near those `walls` is the paywall's offer, and boilerplate
#   notices      words at the top of a page that is sent in an article's place: maintenance, a check for robots, consent
#   bylines      words before the author's name on a line at the top or the end; dots stand for where he is
#   photo        words that open a photo credit: in brackets, or at the start of a block
#   date_labels  words before the publication date on a line at the top ("date 2025-06-09", "Stand: 15.02.2024")
#   weekdays     the days of the week and their short forms, as they stand before a date in figures
#   towns        places that stand there ("Milano, 10.06.2025"); any other word may say what happens on that day
#   months       the twelve months in order, each with its usual short forms
# Upper and lower case don't matter. For all languages:
#   agencies     picture agencies as they are credited
#   before_names  a line of these words, as they are written here, and nothing but names is boilerplate: a desk's
#                byline, the account under an embedded post, a link to a club's page
#   wires        agencies of news and pictures: a credit only behind a slash, elsewhere a source
#   also_outlets those of `photo` that may as well name the source of a headline
#   platforms    where one is asked to follow somebody; they publish nothing, a post is its author's.
#                Not those of extraction's name_words.yaml, which are single words: "on X" and "Google" are none there
#   footers      what blogs put under each item of their feed, with dots for its headline; the site's name follows
#   footer_links labels of the link that ends such an item; only where nothing follows
#   footer_marks what platforms and news interfaces hang on an item, behind any word; dots stand for a name or a number
#   pointers     labels of a link where they open a line without a stop below a paragraph; at a text's top they open its news
#   neighbours   labels of the links to the story before and the one after; they count only as a pair
#   ago          how a line at the top tells the text's age; dots stand for a number and its unit
#   joiners      small words inside a name and between two names
#   pairing      single letters and signs between the whole names of two authors
#   ordinals     what is hung on the number of a day ("1st", "1er")
#   date_joiners small words between day, month and year
#   pages        words before the number of an article's further page, in its address ("/seite-2")
#   captions     what templates call a caption in its class, other than by HTML's own word
#   standfirsts  what they call the lines under a headline
#   caption_labels  words that stand before a caption in a text that was copied from a page
#   caption_openers  how agencies open their captions, as it is written here
#   caption_ends  how they end their one sentence: dots stand for the day, town and country follow
#   pictures     bare words for a picture: a credit where names follow them to the end of a line, in brackets or behind a stop
#   albums       words behind those that make them a heading's label: "(Photo Gallery)"
#   whole_credits  what is a credit by itself, in brackets or behind a dash at the end of a line
wires: [Reuters, AP, AFP, EFE, EPA, ANSA, dpa, PA, Lusa, ANP, Europa Press, APA, EPA-EFE, LP]
also_outlets: ["Bild:"]
before_names: [
  Posted in, Tagged, Tagged with, Tags,
  Redazione, Dal nostro inviato, Dalla nostra inviata, Un post condiviso da,
  Redacción, Por Redacción, Más sobre, Una publicación compartida de, Una publicación compartida por,
  De notre envoyé spécial, De notre envoyée spéciale, De notre correspondant, Une publication partagée par,
  Redação, Por Redação, Da Redação, Do UOL, Colaboração para o UOL, Sob supervisão, Estagiário sob supervisão, Estagiária sob supervisão,
  Próximos jogos, Uma publicação compartilhada por, Uma publicação partilhada por, Um post compartilhado por,
]
platforms: [Twitter, X.com, on X, su X, en X, auf X, sur X, no X, op X, Facebook, Instagram, TikTok, WhatsApp, Telegram, YouTube, Threads, Bluesky, Google, Twitch, social media]
joiners: [and, und, et, en, de, del, della, di, da, do, dos, das, du, la, le, van, von, der, den, ten, ter]
pairing: ["&", e, "y"]
ordinals: [st, nd, rd, th, er, º, °]
date_joiners: [de, del, of]
pages: [page, comment-page, pagina, seite]
captions: [cutline, didascalia, bildunterschrift, bildtext, pie-de-foto, pie-foto, piefoto, legende, legenda, bijschrift, onderschrift, spip_doc_titre, spip_doc_descriptif]
standfirsts: [standfirst, subtitle, sub-title, subhead, subheading, subheadline, sub-headline, subline, lead, lede, dek, deck, excerpt, summary, intro, sommario, sottotitolo, catenaccio, entradilla, subtitulo, bajada, vorspann, dachtext, chapo, chapeau, linha-fina]
caption_labels: ["Image caption,", "Media caption,", "Figure caption,", "Pie de foto,", "Légende image,", "Legenda da foto,", "Nella foto:", "In foto:", "En la foto:", "Na foto:", "Im Bild:"]
caption_openers: ["FILE PHOTO:", "FILE -", "(FILES)", "Soccer Football -", "ARCHIV -", "ARCHIVO -", "Foto de archivo:"]
caption_ends: [on ... in]
pictures: [Photo, Foto, Fonte foto, Crediti]
albums: [Gallery, Galleria, Galería, Galerie, Galeria, Story, Notizia, Video, Special]
whole_credits: [
  File photo, File pic, File picture, AFP photo, AFP pic, AFP file photo, Reuters photo, Reuters pic, Reuters file photo,
  Foto d'archivio, Foto di repertorio, Foto de archivo, Imagen de archivo, Archivfoto, Symbolbild, Symbolfoto,
  Photo d'archives, Photo d'illustration, Divulgação, Reprodução, Archieffoto,
]
agencies:
  - Getty Images
  - Getty
  - Estadão Conteúdo
  - Imago
  - IMAGO Images
  - Imago Images
  - PA Images
  - PA Wire
  - /PA
  - AP Photo
  - AFP via Getty Images
  - Alamy
  - Action Images
  - Shutterstock
  - LaPresse
  - Ipa Agency
  - AGIF
  - Icon Sport
  - Icon Sportswire
  - Picture Alliance
  - Sportimage
  - NurPhoto
  - Ansa Foto
  - Ansafoto
  - Foto Ansa
  - Pro Shots
  - Maxppp
  - Profimedia
  - Backpagepix
  - Imago7
  - Mexsport
  - Photosport
  - Archivbild
  - EFE/Archivo
  - Press Association Images
  - Imagn Images
  - USA TODAY Sports
  - SNS Group
  - Sportsfile
  - INPHO
  - SIPA
  - GEPA pictures
  - Insidefoto
  - Fotobaires
  - Fotoarena
pointers: ["Read:", "Must read:", "Check out:", "More :", "Watch:", "Listen:", "Im Video:", "Mehr News:", "Read |", "Related |", "ICYMI:", "Leggi:", "Mira:", "(Además:", "Leia:"]
neighbours: [Previous, Prev, Next, Up Next, Don't Miss, Precedente, Successivo, Anterior, Siguiente, Próximo, Seguinte, Précédent, Suivant, Zurück, Weiter, Vorige, Volgende]
ago: [... ago, ... fa, hace ..., vor ..., il y a ..., há ..., ... atrás, ... geleden]
footer_marks: [
  submitted by /u/..., submitted by /u/... to r/..., "[link]", "[comments]", "[... chars]",
  View Full Coverage on Google News, "[contains quote post or other embedded content]", ONLY AVAILABLE IN PAID PLANS,
]
footers:
  - The post ... appeared first on
  - The post ... first appeared on
  - L'articolo ... proviene da
  - L'articolo ... sembra essere il primo su
  - La entrada ... se publicó primero en
  - La entrada ... aparece primero en
  - Der Beitrag ... erschien zuerst auf
  - L'article ... est apparu en premier sur
  - Cet article ... est apparu en premier sur
  - O post ... apareceu primeiro em
  - O conteúdo ... aparece primeiro em
  - Het bericht ... verscheen eerst op
footer_links: [
  More, Read more, Read on, Full story, Read the full story, Read the full article, View the full article, Source link,
  Segue, Continua, Leggi, Leggi qui, Leggi la notizia, Leggi l'articolo, Leggi l'articolo completo, Visualizza la notizia, I dettagli, Tutti i dettagli,
  Leer, Ver más, Leer noticia completa, Leer la noticia completa, Artículo completo, Los detalles, Todos los detalles,
  Mehr, Mehr dazu, Mehr lesen, Zum Artikel, Alle Infos, Alle Infos hier, Die Details,
  Lire plus, Lire l'article, En savoir plus, Voir plus, Explications, Les détails,
  Leia mais, Saiba mais, Veja mais, Ver mais, Confira, Veja, Os detalhes, Veja os detalhes,
  Lees meer,
]
languages:
  en:
    links:
      - Read more
      - Read also
      - Read next
      - "Go deeper:"
      - Also read
      - More on this
      - See also
      - Recommended articles
      - Related articles
      - "Related:"
      - "More:"
      - You may also like
      - More stories
      - Related stories
      - "Recommended:"
      - "Also see:"
      - "See more:"
      - You might also like
      - Related posts
      - More related news
      - Don't miss
      - Previous article
      - Next article
      - Previous post
      - Next post
      - Previous story
      - Next story
      - Post navigation
      - Related article
      - Related news
      - "Read this:"
      - "Suggested:"
    starts:
      - More from
      - Sign up to
      - Sign up for
      - Subscribe to
      - Follow us
      - Join our
      - Click here
      - Download our app
      - Download the app
      - Get the latest
      - Listen to our
      - Watch on
      - Add us as
      - Share this
      - "Tags:"
      - "Tag:"
      - "Tagged:"
      - Posts tagged
      - "Topics:"
      - Related topics
      - Filed under
      - This entry was posted
      - Get all the
      - Want more on
      - Want the latest
      - "Categories:"
      - Be sure to follow
      - View this post on Instagram
      - Embed from Getty Images
      - Continue reading
      - Additional reporting by
      - A post shared by
      - Register for free
      - Keep reading with a
      - Not got Sky
      - Sky has slashed the price
      - All statistics courtesy of
      - Stats courtesy of
    inside:
      - we use cookies
      - accept cookies
      - accept all cookies
      - cookie policy
      - privacy policy
      - terms and conditions apply
      - all rights reserved
      - enable javascript
      - sign up to our newsletter
      - subscribe to our newsletter
      - affiliate links
      - may earn a commission
      - gamble responsibly
      - follow us on
      - personalised advertising
      - personalized advertising
      - may be using cookies
      - privacy notice
      - adverts from us and our partners
      - aggregated from sources all over the world
      - is a reader-supported publication
      - straight to your inbox
      - straight to your phone
      - wherever you get your podcasts
      - have your say in the comments
      - let us know in the comments
      - our dedicated transfer centre
      - (reporting by
      - was used in this report
      - contributed to this report
      - contributed to this story
      - earlier version of this article
      - earlier version of this story
      - previous version of this article
      - previous version of this story
      - this article was amended
    whole: [Advertising, Connect with us, Click to comment, Exit mobile version, Published, By, Share, Comments, Leave a comment, Loading, Skip to content, Leave a reply, Hide ad, Tweet placeholder, Quick links, Jump directly to the content]
    boxes: [Related, Most read, Trending, Most popular, Recent posts, Recommended, Editor's picks, Latest news, Latest posts, Popular posts, You may like, Most read in football, Most read in sport]
    adverts: [Advertisement, Article continues below, Story continues below, Please use Chrome browser for a more accessible video player]
    homes: [Home, Homepage]
    sections: [News, Sport, Football, Video, Videos, Fixtures, Results, Tables, Tickets, Shop, Podcasts, Forum, Contact, Contact us, About, About us, Login, Log in, Sign in, Search, Menu]
    comments: [comment, comments, response to, responses to, thought on, thoughts on]
    follow: [Follow, You can follow, You can also follow, Like us, Find us]
    walls: [for subscribers only, only available to subscribers, exclusive to subscribers, subscriber-only article, subscribe to continue reading, subscribe to read, subscribe to unlock, already a subscriber]
    offers: [a week, a month, a year, per week, per month, per year, /week, /month, /year, for the first month]
    notices: [undergoing maintenance, under maintenance, down for maintenance, scheduled maintenance, maintenance mode, request is being verified, checking your browser, verify you are human, verifying you are human, are not a robot, enable JavaScript and cookies, we and our partners, we value your privacy, error establishing a database connection, page not found]
    bylines: [By, Written by, Words by, Story by, Exclusive by, Posted by, Author]
    photo: ["Photo by", "Photo credit", "Photo:", "Photos by", "Picture by", "Picture:", "Pic:", "Image by", "Image:", "Image credit", "Credit:", "Photograph:", "Image source,", "Pictures:", "Photos:"]
    date_labels: [date, published, published on, posted, posted on, first published, updated, updated on, last updated]
    weekdays: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday, Mon, Tue, Tues, Wed, Thu, Thur, Thurs, Fri, Sat, Sun]
    towns: [London, Manchester, Liverpool, Birmingham, Leeds, Newcastle, Nottingham, Sheffield, Glasgow, Edinburgh, Cardiff, Belfast, Dublin, Milan, Rome, Turin, Naples, Munich, Lisbon, Istanbul, Riyadh, New York]
    months:
      - [january, jan]
      - [february, feb]
      - [march, mar]
      - [april, apr]
      - [may]
      - [june, jun]
      - [july, jul]
      - [august, aug]
      - [september, sept, sep]
      - [october, oct]
      - [november, nov]
      - [december, dec]
  it:
    links:
      - Leggi anche
      - Ti potrebbe interessare
      - Potrebbe interessarti
      - Guarda anche
      - Articoli correlati
      - Leggi qui
      - Vedi anche
      - Può interessarti
      - Forse ti interessa
      - Leggi pure
      - Articolo precedente
      - Articolo successivo
      - Prossimo articolo
      - Navigazione articoli
      - Non perderti anche
      - "Da leggere:"
      - Potrebbero interessarti
      - Ti potrebbero interessare
      - "Per approfondire:"
    starts:
      - Leggi tutto
      - Leggi di più
      - Iscriviti
      - Seguici
      - Clicca qui
      - Scarica l'app
      - Continua a leggere
      - Leggi tutti i commenti
      - "Argomenti:"
      - Argomenti correlati
      - "Sezione:"
      - Visualizza questo post su Instagram
      - Abbonati ora
      - Resta aggiornato su
      - Resta aggiornato sul
      - Resta aggiornato sulla
      - Resta aggiornato sulle
      - Rimani aggiornato
      - Vuoi restare aggiornato
      - Vuoi rimanere aggiornato
      - Se vuoi approfondire
      - Per tutte le altre notizie
      - Leggi le ultimissime
    inside:
      - utilizziamo i cookie
      - accetta tutti i cookie
      - informativa sulla privacy
      - riproduzione riservata
      - tutti i diritti riservati
      - iscriviti alla newsletter
      - seguici su
      - anche su WhatsApp
      - pubblicità personalizzata
      - fonte preferita su Google
      - fonti preferite su Google
      - devi accettare i cookie
      - registro stampa tribunale
      - testata giornalistica registrata
    whole: [Condividi, Commenti, Lascia un commento, Sponsorizzate, Contenuto sponsorizzato]
    boxes: [Correlati, I più letti, Le più lette, Notizie correlate, Approfondimenti, Articoli recenti, Altre notizie, Ultime notizie]
    adverts: [Pubblicità, Continua dopo la pubblicità]
    homes: [Home page]
    sections: [Notizie, Calcio, Calciomercato, Classifica, Calendario, Risultati, Contatti, Chi siamo, Redazione, Accedi, Cerca]
    comments: [commento, commenti, commenti su, risposte a]
    follow: [Segui, Seguite, Seguiteci, Puoi seguire, Entra nel canale, Entra nel nostro, Unisciti]
    walls: [riservato agli abbonati, riservata agli abbonati, solo per abbonati, abbonati per continuare, abbonati per leggere, sei già abbonato]
    offers: [a settimana, al mese, all'anno, all’anno, /mese, /anno, il primo mese]
    notices: [sito in manutenzione, sito è in manutenzione, non sei un robot, noi e i nostri partner, pagina non trovata]
    bylines: [Di, A cura di, Scritto da, Articolo di, Pubblicato da, Autore]
    photo: ["Foto di", "Foto:", "Credit foto", "Credits:", "Ph:", "Immagine di"]
    date_labels: [data, pubblicato, pubblicato il, aggiornato, aggiornato il, ultimo aggiornamento, modifica il, ultima modifica]
    weekdays: [lunedì, martedì, mercoledì, giovedì, venerdì, sabato, domenica, lunedi, martedi, mercoledi, giovedi, venerdi, lun, mar, mer, gio, ven, sab, dom]
    towns: [Milano, Roma, Torino, Napoli, Firenze, Genova, Bologna, Bergamo, Verona, Venezia, Udine, Parma, Como, Cagliari, Palermo, Bari, Lecce, Londra, Parigi]
    months:
      - [gennaio, gen]
      - [febbraio]
      - [marzo]
      - [aprile]
      - [maggio, mag]
      - [giugno, giu]
      - [luglio, lug]
      - [agosto, ago]
      - [settembre, set]
      - [ottobre, ott]
      - [novembre]
      - [dicembre, dic]
  es:
    links:
      - Lee también
      - Lea también
      - Te puede interesar
      - Te recomendamos
      - Ver también
      - Más información
      - Noticias relacionadas
      - Noticia relacionada
      - Vea también
      - Mira también
      - Mirá también
      - Leé también
      - Leer también
      - Lee además
      - Lea además
      - Le puede interesar
      - También te puede interesar
      - También le puede interesar
      - Te podría interesar
      - "Puedes ver:"
      - "Ver más:"
      - No dejes de leer
      - "No te pierdas:"
      - Artículo anterior
      - Artículo siguiente
      - Entrada anterior
      - Entrada siguiente
      - Noticia anterior
      - Noticia siguiente
      - Navegación de entradas
      - También puedes leer
      - "Puedes leer:"
      - "Lee más:"
      - "Lea aquí:"
      - Quizás te interese
      - Revisa también
      - Noticias del tema
    starts:
      - Leer más
      - Suscríbete
      - Síguenos
      - Haz clic aquí
      - Descarga la app
      - "Etiquetas:"
      - "Temas:"
      - Temas relacionados
      - Archivado en
      - Comparte por
      - Compartir en
      - Comparte esta noticia
      - Seguir leyendo
      - Sigue leyendo
      - Ver esta publicación en Instagram
      - "Es tendencia:"
      - Lleva el deporte contigo
      - Tus opiniones importan
      - Además buscas licenciar contenido
      - Conforme a los criterios de The Trust Project
      - Recibe las últimas noticias
    inside:
      - utilizamos cookies
      - usamos cookies
      - aceptar todas las cookies
      - política de privacidad
      - política de cookies
      - todos los derechos reservados
      - suscríbete a nuestra newsletter
      - síguenos en
      - publicidad personalizada
      - fuente preferida en Google
      - fuentes preferidas en Google
    whole: [Compartir, Comentarios, Deja un comentario, Deja una respuesta, Copiar enlace, Escrito por, Cargando, En esta nota, Ver comentarios, Mostrar comentarios]
    boxes: [Relacionado, Relacionadas, Lo más leído, Lo más visto, Las más leídas, Más noticias, Últimas noticias]
    adverts: [Publicidad]
    homes: [Inicio, Portada]
    sections: [Noticias, Deportes, Fútbol, Vídeos, Resultados, Clasificación, Opinión, Contacto, Buscar, Iniciar sesión]
    comments: [comentario, comentarios, comentarios en, respuestas a]
    follow: [Sigue a, Siga a, Sigue el canal, Sigue al, Puedes seguir, Únete, Sumate, Súmate, Unite al canal]
    walls: [exclusivo para suscriptores, solo para suscriptores, sólo para suscriptores, suscríbete para seguir leyendo, ya eres suscriptor]
    offers: [a la semana, al mes, al año, por mes, /mes, /año, el primer mes]
    notices: [sitio en mantenimiento, modo mantenimiento, no eres un robot, nosotros y nuestros socios, página no encontrada]
    bylines: [Por, Escrito por, Publicado por, Autor]
    photo: [Foto de, "Foto:", "Fotografía:", "Imagen:", "Crédito:", "Cortesía:"]
    date_labels: [fecha, publicado, publicado el, actualizado, actualizado a, actualizado el]
    weekdays: [lunes, martes, miércoles, jueves, viernes, sábado, domingo, lun, mar, mié, jue, vie, sáb, dom]
    towns: [Madrid, Barcelona, Sevilla, Valencia, Bilbao, San Sebastián, Vigo, Málaga, Zaragoza, Pamplona, Buenos Aires, Montevideo, Bogotá, Lima, Santiago, Ciudad de México, Londres]
    months:
      - [enero, ene]
      - [febrero]
      - [marzo]
      - [abril, abr]
      - [mayo]
      - [junio]
      - [julio]
      - [agosto]
      - [septiembre, setiembre]
      - [octubre]
      - [noviembre]
      - [diciembre]
  de:
    links:
      - Lesen Sie auch
      - Lies auch
      - Auch interessant
      - Mehr zum Thema
      - Mehr dazu
      - Das könnte Sie auch interessieren
      - "Zum Thema:"
      - Auch lesen
      - "Ebenfalls interessant:"
      - Lesetipp
      - Das könnte dich auch interessieren
      - "Auch spannend:"
      - "Passend dazu:"
      - "Lesen Sie hier:"
      - Lese-Tipp
      - "Weitere News:"
      - Mehr Nachrichten für dich
      - Verwendete Quellen
      - Vorheriger Artikel
      - Nächster Artikel
      - Vorheriger Beitrag
      - Nächster Beitrag
      - Beitragsnavigation
      - "Mehr lesen:"
      - Das könnte Sie interessieren
    starts:
      - Weiterlesen
      - Folgen Sie uns
      - Folgt uns
      - Jetzt abonnieren
      - Hier klicken
      - "Schlagwörter:"
      - "Schlagworte:"
      - "Themen:"
      - Lesen Sie den ganzen Artikel
      - Jetzt kostenlos testen
      - Dieses Thema im Programm
      - "Sendung:"
    inside:
      - wir verwenden cookies
      - alle cookies akzeptieren
      - datenschutzerklärung
      - alle rechte vorbehalten
      - newsletter abonnieren
      - personalisierte werbung
      - externen inhalt
      - externe inhalte
      - drittplattformen
      - cookie-einstellungen
      - brauchen wir deine zustimmung
      - benötigen wir ihre zustimmung
      - wir benötigen ihre zustimmung
      - audioversion wurde
      - keine news mehr verpassen
      - früheren version dieses artikels
      - früheren version des artikels
      - früheren version dieses textes
      - früheren version des textes
      - "redaktion: in einer früheren version"
    whole: [Teilen, Kommentare, Schreibe einen Kommentar, Artikel teilen, Artikel anhören, Empfohlener redaktioneller Inhalt, Empfohlener externer Inhalt, Externer Inhalt]
    boxes: [Ähnliche Artikel, Meistgelesen, Zum Thema, Weitere Artikel]
    adverts: [Anzeige, Werbung]
    homes: [Startseite, Start]
    sections: [Nachrichten, Fußball, Tabelle, Spielplan, Ergebnisse, Kontakt, Impressum, Datenschutz, Suche, Anmelden]
    comments: [Kommentar, Kommentare, Kommentare zu, Antworten auf]
    follow: [Folge, Folgt, Folgen Sie]
    walls: [nur für Abonnenten, exklusiv für Abonnenten, mit einem Abo weiterlesen, bereits Abonnent, Sie haben bereits ein Abo]
    offers: [pro Woche, pro Monat, pro Jahr, im Monat, monatlich, /Woche, /Monat, im ersten Monat]
    notices: [Wartungsmodus, wegen Wartungsarbeiten, kein Roboter sind, wir und unsere Partner, Seite nicht gefunden]
    bylines: [Von, Ein Artikel von, Erstellt von, Autor, Autorin, Aus ... berichtet, Aus ... berichten]
    photo: ["Foto:", "Foto von", "Fotos:", "Bild:", "Bildquelle:"]
    date_labels: [datum, stand, veröffentlicht, veröffentlicht am, erstellt, erstellt am, aktualisiert, aktualisiert am]
    weekdays: [Montag, Dienstag, Mittwoch, Donnerstag, Freitag, Samstag, Sonnabend, Sonntag, Mo, Di, Mi, Do, Fr, Sa, So]
    towns: [Berlin, München, Hamburg, Köln, Frankfurt, Stuttgart, Dortmund, Gelsenkirchen, Leipzig, Leverkusen, Bremen, Düsseldorf, Mönchengladbach, Wolfsburg, Freiburg, Mainz, Augsburg, Hannover, Nürnberg, Wien, Salzburg, Graz, Zürich, Basel, Bern]
    months:
      - [januar, jän, jänner]
      - [februar]
      - [märz, mrz]
      - [april]
      - [mai]
      - [juni]
      - [juli]
      - [august]
      - [september]
      - [oktober, okt]
      - [november]
      - [dezember, dez]
  fr:
    links:
      - Lire aussi
      - À lire aussi
      - A lire aussi
      - Lire également
      - Voir aussi
      - Sur le même sujet
      - À lire également
      - À voir aussi
      - "À lire :"
      - "A lire :"
      - A lire également
      - A voir aussi
      - "Aussi intéressant :"
      - Vous aimerez aussi
      - Sur le même thème
      - Article précédent
      - Article suivant
      - Navigation de l'article
      - Navigation de l’article
      - À découvrir aussi
    starts:
      - Lire la suite
      - Abonnez-vous
      - Suivez-nous
      - Inscrivez-vous
      - Cliquez ici
      - Téléchargez l'application
      - "Tags :"
      - "Dans :"
      - Mots-clés
      - Zapping
      - Vidéo suivante
      - Votre publicité ici
      - Retrouvez l'article
      - Retrouvez tous
      - Retrouvez toute
      - Partager sur
      - Voir cette publication sur Instagram
      - Recevez
      - Ce contenu est bloqué
      - Pour afficher ce contenu
      - Une extension de votre navigateur
    inside:
      - nous utilisons des cookies
      - accepter tous les cookies
      - politique de confidentialité
      - tous droits réservés
      - inscrivez-vous à notre newsletter
      - suivez-nous sur
      - publicités personnalisées
      - sources préférées sur Google
      - source préférée sur Google
      - cookies et autres traceurs
    whole: [Partager, Commentaires, Laisser un commentaire, Emplacement publicitaire]
    boxes: [À lire, A lire, Articles liés, Les plus lus, Autres actualités, Autres vidéos, Articles similaires]
    adverts: [Publicité, La suite après cette publicité, La suite après la publicité]
    homes: [Accueil]
    sections: [Actualités, Mercato, Vidéos, Classement, Calendrier, Résultats, Billetterie, Boutique, Connexion, Rechercher]
    comments: [commentaire, commentaires, commentaires sur, réponses à]
    follow: [Suivez, Rejoignez]
    walls: [réservé aux abonnés, réservée aux abonnés, réservé à nos abonnés, abonnez-vous pour lire, déjà abonné]
    offers: [par semaine, par mois, par an, /mois, /an, le premier mois]
    notices: [site en maintenance, site est en maintenance, êtes pas un robot, nos partenaires et nous, nous et nos partenaires, page introuvable]
    bylines: [Par, Rédigé par, Écrit par, Publié par, Auteur]
    photo: ["Photo :", Crédit photo, Crédits photo, "Crédit :", "Crédit:", Photo de, Credit photo]
    date_labels: [date, publié, publié le, mis à jour, mis à jour le, modifié le]
    weekdays: [lundi, mardi, mercredi, jeudi, vendredi, samedi, dimanche, lun, mar, mer, jeu, ven, sam, dim]
    towns: [Paris, Marseille, Lyon, Lille, Monaco, Nice, Nantes, Rennes, Lens, Bordeaux, Toulouse, Strasbourg, Saint-Étienne, Bruxelles, Liège, Genève, Lausanne, Nyon]
    months:
      - [janvier, janv]
      - [février, févr]
      - [mars]
      - [avril, avr]
      - [mai]
      - [juin]
      - [juillet, juil]
      - [août]
      - [septembre]
      - [octobre]
      - [novembre]
      - [décembre, déc]
  pt:
    links:
      - Leia também
      - Leia mais
      - Saiba mais
      - Veja também
      - Veja mais
      - Confira também
      - Leia ainda
      - Ler também
      - Notícias relacionadas
      - Artigo anterior
      - Próximo artigo
      - Artigo seguinte
      - Notícia anterior
      - Próxima notícia
      - Navegação de Post
      - Navegação de artigos
      - Você também pode gostar
    starts:
      - Ler mais
      - Siga-nos
      - Siga o
      - Inscreva-se
      - Assine já
      - Assine a newsletter
      - Assine o jornal
      - Clique aqui
      - Baixe o app
      - "Tópicos:"
      - "Assuntos:"
      - Já é assinante
      - Continue lendo
      - Ver essa foto no Instagram
      - "Assista: tudo sobre"
      - Ouça o podcast
      - Para acompanhar as notícias
      - Quer receber notícias
      - Quer receber as notícias
      - Receba as notícias
      - Receba as principais notícias
      - Receba notícias
      - "Link presente:"
    inside:
      - utilizamos cookies
      - usamos cookies
      - aceitar todos os cookies
      - política de privacidade
      - todos os direitos reservados
      - assine a nossa newsletter
      - siga-nos no
      - publicidade personalizada
      - fonte preferida no Google
      - fontes preferidas no Google
    whole: [Compartilhar, Partilhar, Comentários, Pub, Deixe um comentário, Deixe seu comentário, Deixe sua opinião, Enviar comentário]
    boxes: [Relacionadas, Mais lidas, Notícias mais lidas, Mais notícias, Últimas notícias]
    adverts: [Publicidade, Continua após a publicidade, Continua após publicidade, Continua depois da publicidade]
    homes: [Início, Página inicial]
    sections: [Notícias, Futebol, Esportes, Desporto, Modalidades, Classificação, Opinião, Contato, Entrar, Pesquisar]
    comments: [comentário, comentários, comentários em, respostas a]
    follow: [Siga, Segue o, Segue a, Tudo sobre, Entre no canal, Entre no nosso, Participe do canal, Participe do nosso]
    walls: [exclusivo para assinantes, exclusiva para assinantes, apenas para assinantes, assine para continuar, já é assinante]
    offers: [por semana, por mês, por ano, ao mês, /mês, /ano, no primeiro mês]
    notices: [site em manutenção, modo de manutenção, não é um robô, nós e os nossos parceiros, página não encontrada]
    bylines: [Por, Texto de]
    photo: ["Foto:", "Foto de", "Imagem:", "Crédito:", "Créditos:", Divulgação/, Reprodução/]
    date_labels: [data, publicado, publicado em, atualizado, atualizado em]
    weekdays: [segunda-feira, terça-feira, quarta-feira, quinta-feira, sexta-feira, sábado, domingo, segunda, terça, quarta, quinta, sexta, seg, ter, qua, qui, sex, sáb, dom]
    towns: [Lisboa, Porto, Braga, Guimarães, Coimbra, São Paulo, Rio de Janeiro, Belo Horizonte, Porto Alegre, Brasília]
    months:
      - [janeiro]
      - [fevereiro, fev]
      - [março]
      - [abril]
      - [maio]
      - [junho]
      - [julho]
      - [agosto]
      - [setembro]
      - [outubro, out]
      - [novembro]
      - [dezembro]
  nl:
    links:
      - Lees ook
      - Lees meer
      - Meer nieuws
      - Bekijk ook
      - Vorig artikel
      - Volgend artikel
    starts:
      - Lees verder
      - Meer over
      - Volg ons
      - Abonneer
      - Klik hier
      - Artikel gaat verder onder
      - Tekst gaat verder onder
    inside:
      - wij gebruiken cookies
      - cookies accepteren
      - privacyverklaring
      - alle rechten voorbehouden
      - schrijf je in voor de nieuwsbrief
      - volg ons op
      - gepersonaliseerde advertenties
    whole: [Delen, Reacties]
    boxes: [Gerelateerd, Meest gelezen]
    adverts: [Advertentie]
    homes: [Voorpagina]
    sections: [Nieuws, Voetbal, Uitslagen, Stand, Zoeken, Inloggen]
    comments: [reactie, reacties, reacties op]
    follow: [Volg]
    walls: [alleen voor abonnees, exclusief voor abonnees, abonneer om verder te lezen, ben je al abonnee]
    offers: [per week, per maand, per jaar, /week, /maand]
    notices: [onderhoudsmodus, site is in onderhoud, geen robot bent, wij en onze partners, pagina niet gevonden]
    bylines: [Door, Geschreven door]
    photo: ["Foto:", "Foto's:", "Beeld:"]
    date_labels: [datum, gepubliceerd, gepubliceerd op, laatste update, bijgewerkt, bijgewerkt op]
    weekdays: [maandag, dinsdag, woensdag, donderdag, vrijdag, zaterdag, zondag, ma, di, wo, do, vr, za, zo]
    towns: [Amsterdam, Rotterdam, Eindhoven, Den Haag, Utrecht, Alkmaar, Enschede, Groningen, Zeist, Brussel, Antwerpen, Brugge, Gent, Genk]
    months:
      - [januari, jan]
      - [februari, feb]
      - [maart, mrt]
      - [april, apr]
      - [mei]
      - [juni, jun]
      - [juli, jul]
      - [augustus, aug]
      - [september, sep, sept]
      - [oktober, okt]
      - [november, nov]
      - [december, dec]
