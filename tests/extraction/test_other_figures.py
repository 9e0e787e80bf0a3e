"""Articles tell a player's height and a club's other business beside a transfer; neither is a term of it."""

import pytest

from tests.extraction.reading import steps

WANTED = {
    "en": "Leeds want to sign Tom Harkin from Hull.",
    "it": "Il Torino vuole Marco Bellandi del Lecce.",
    "es": "El Betis quiere fichar a Pablo Quiroga, del Getafe.",
    "de": "Mainz will Jonas Hollbeck aus Bochum holen.",
    "fr": "Nantes veut recruter Paul Marchal, de Lorient.",
    "pt": "O Braga quer contratar Rui Baltazar, do Arouca.",
    "nl": "Ajax wil Sem Verhoeven van Twente halen.",
}
MEASURES = [
    ("it", "È alto 1,90 m."),
    ("es", "Mide 1,90 metros y pesa 85 kilos."),
    ("es", "Es un central de 1,90 y 85 kilos."),
    ("es", "Ha perdido cinco kilos."),
    ("es", "Manda entre los tres palos."),
    ("es", "Es muy seguro bajo los tres palos."),
    ("es", "Es el dueño de los tres palos."),
    ("es", "Son 190 cm y 85 kilos."),
    ("de", "Er ist 1,90 m groß."),
    ("fr", "Il a marqué de 25 m."),
    ("pt", "É um zagueiro de 1,90m."),
    ("it", "Ha giocato oltre 2 mila minuti."),
    ("it", "Ha giocato oltre 2mila minuti."),
    ("it", "Ha giocato oltre duemila minuti."),
    ("es", "Suma más de dos mil minutos."),
    ("pt", "Soma mais de 2 mil minutos."),
]
FINES = [
    ("it", "È stato multato di 50mila euro."),
    ("es", "Fue multado con 50.000 euros."),
    ("es", "Recibió una multa de 50.000 euros."),
    ("fr", "Il a reçu une amende de 50 000 euros."),
]
BUSINESS = [
    ("en", "The new training ground cost £25m."),
    ("en", "Promotion is worth £140m."),
    ("it", "Il nuovo stadio costerà 150 milioni."),
    ("it", "La Champions vale 60 milioni."),
    ("it", "La qualificazione in Champions League vale 60 milioni."),
    ("it", "I diritti tv valgono 40 milioni."),
    ("es", "El nuevo estadio costará 150 millones."),
    ("es", "La Champions reporta 60 millones."),
    ("es", "Los derechos de televisión dejan 40 millones."),
    ("de", "Das neue Stadion kostet 150 Millionen Euro."),
    ("de", "Die Champions League bringt 60 Millionen Euro."),
    ("de", "An TV-Geldern kassiert Mainz 40 Millionen Euro."),
    ("fr", "Le nouveau stade coûtera 150 M€."),
    ("fr", "La Ligue des champions rapporte 60 M€."),
    ("fr", "Les droits TV rapportent 40 M€."),
    ("pt", "O novo estádio vai custar 150 milhões."),
    ("pt", "A Champions rende 60 milhões."),
    ("pt", "Os direitos televisivos rendem 40 milhões."),
    ("pt", "A premiação da Copa do Brasil é de R$ 70 milhões."),
    ("nl", "Het nieuwe stadion kost 150 miljoen euro."),
    ("nl", "De Champions League levert 60 miljoen euro op."),
]
ACCOUNTS = [
    ("en", "Clubs are allowed to lose £105m over three years."),
    ("en", "Clubs can lose a maximum of £105m over three seasons."),
    ("en", "Hull's losses stood at £39m."),
    ("it", "Il monte ingaggi del Torino è di 45 milioni."),
    ("it", "Il Lecce ha registrato un utile di 14 milioni."),
    ("it", "Il Lecce ha chiuso con una perdita di 14 milioni."),
    ("es", "La masa salarial del Betis asciende a 90 millones."),
    ("de", "Bochum hat Verbindlichkeiten von 20 Millionen Euro."),
    ("de", "Bochum drücken 20 Millionen Euro Verbindlichkeiten."),
    ("de", "Der Lizenzspieleretat liegt bei 40 Millionen Euro."),
    ("de", "Mainz hat ein Eigenkapital von 40 Millionen Euro."),
    ("fr", "La masse salariale du club s'élève à 40 M€."),
    ("fr", "L'actionnaire a injecté 30 M€."),
    ("fr", "Le propriétaire a dû injecter 30 M€ dans le club."),
    ("pt", "O passivo é de 90 milhões."),
    ("pt", "A dívida do clube é de R$ 900 milhões."),
    ("pt", "O clube tem uma meta de vendas de R$ 180 milhões."),
    ("nl", "De begroting van Twente is 40 miljoen euro."),
]
PAST_BUSINESS = [
    ("en", "They spent £100m on new players last summer."),
    ("it", "I granata hanno speso 100 milioni la scorsa estate."),
    ("es", "El club gastó 40 millones el verano pasado."),
    ("de", "Im vergangenen Sommer gab der Klub 100 Millionen Euro aus."),
    ("fr", "Le club a dépensé 80 millions d'euros l'été dernier."),
    ("pt", "O clube gastou 80 milhões de euros no verão passado."),
    ("nl", "De club gaf vorige zomer 40 miljoen euro uit."),
]
SIGNED = {
    "en": "Leeds have signed Tom Harkin from Hull.",
    "it": "Il Torino ha preso Marco Bellandi dal Lecce.",
    "es": "El Betis ha fichado a Pablo Quiroga, del Getafe.",
    "de": "Mainz hat Jonas Hollbeck aus Bochum verpflichtet.",
    "fr": "Nantes a recruté Paul Marchal, de Lorient.",
    "pt": "O Braga contratou Rui Baltazar, do Arouca.",
    "nl": "Ajax heeft Sem Verhoeven overgenomen van Twente.",
}
EMBARGOES = [
    ("en", "Hull are under a transfer embargo until 2028."),
    ("en", "Hull's transfer embargo runs until 2028."),
    ("it", "Il Lecce ha il mercato bloccato fino al 2028."),
    ("de", "Bochum hat eine Transfersperre bis 2028."),
    ("pt", "O Arouca tem um transfer ban até 2028."),
    ("nl", "Twente heeft een transferverbod tot 2028."),
]
ENDS = [
    ("en", "Leeds' shirt deal with Adidas runs until 2030."),
    ("it", "Il contratto del Torino con lo sponsor scade nel 2030."),
    ("es", "El contrato del Betis con su patrocinador acaba en 2030."),
    ("es", "Está sancionado hasta 2028."),
    ("de", "Der Vertrag mit dem Hauptsponsor läuft bis 2030."),
    ("de", "Der Vertrag mit dem Hauptsponsor läuft noch bis zum 30. Juni 2030."),
    ("de", "Er ist bis 2028 gesperrt."),
    ("en", "He is banned until the end of 2028."),
    ("fr", "Le contrat avec l'équipementier court jusqu'en 2030."),
    ("pt", "O contrato com o patrocinador vai até 2030."),
    ("nl", "Het contract met de hoofdsponsor loopt tot 2030."),
]


@pytest.mark.parametrize(
    ("language", "sentence"), [*MEASURES, *FINES, *BUSINESS, *ACCOUNTS, *PAST_BUSINESS, *EMBARGOES, *ENDS]
)
def test_it_gives_no_fee_pay_or_contract(language: str, sentence: str) -> None:
    claims = steps(f"{WANTED[language]} {sentence}", "2027-01-09", language)
    assert [(one.kind, one.fee, one.deal, one.until, one.terms.wage) for one in claims] == [("move", *[None] * 4)]


@pytest.mark.parametrize(
    ("language", "sentence"),
    [
        ("en", "The winger, valued at €20m by Transfermarkt, has agreed a four-year deal."),
        ("en", "Transfermarkt lists him at £20m."),
        ("en", "According to Transfermarkt, he is worth €20m."),
        ("it", "Il difensore è valutato 15 milioni da Transfermarkt."),
        ("es", "Su valor de mercado es de 12 millones, según Transfermarkt."),
        ("de", "Transfermarkt.de taxiert ihn auf 20 Millionen Euro."),
        ("fr", "Le joueur est estimé à 8 millions d'euros par Transfermarkt."),
        ("pt", "O médio está avaliado em 12 milhões de euros pelo Transfermarkt."),
        ("nl", "Volgens Transfermarkt is hij 8 miljoen euro waard."),
    ],
)
def test_a_market_value_gives_a_signing_no_fee_and_no_source(language: str, sentence: str) -> None:
    moves = [one for one in steps(f"{SIGNED[language]} {sentence}", language=language) if one.kind == "move"]
    assert [(one.fee, one.deal, one.attribution.chain) for one in moves] == [(None, None, ())]


@pytest.mark.parametrize(
    ("language", "sentence"),
    [
        ("en", "He has been offered a monthly €300,000."),
        ("en", "They have proposed personal terms of €8m."),
        ("de", "Das Bruttojahresgehalt beträgt 4,2 Mio. Euro."),
        ("de", "Monatsgage: 14.000 Euro."),
        ("nl", "Hem is een nettosalaris van 2,5 miljoen voorgelegd."),
    ],
)
def test_pay_by_a_rarer_name_is_no_fee(language: str, sentence: str) -> None:
    assert [(one.fee, one.deal) for one in steps(f"{SIGNED[language]} {sentence}", language=language)] == [(None, None)]


@pytest.mark.parametrize(
    ("language", "sentence"),
    [
        ("en", "The deal is worth £12m, according to Transfermarkt."),
        ("en", "The deal is valued at £12m by Sky Sports."),
        ("en", "They paid £12m for a player valued at £20m by Transfermarkt."),
        ("it", "Secondo Transfermarkt è costato 12 milioni."),
        ("es", "Según Transfermarkt, es una operación por valor de 12 millones."),
        ("de", "Laut Transfermarkt beträgt die Ablöse 12 Millionen Euro."),
    ],
)
def test_a_database_may_tell_a_fee(language: str, sentence: str) -> None:
    moves = [one for one in steps(f"{SIGNED[language]} {sentence}", language=language) if one.kind == "move"]
    assert [one.fee and one.fee.low for one in moves] == [12e6]


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("es", "El Betis ofrece 1,9 M por Pablo Quiroga.", 1.9),
        ("es", "El Betis ofrece cinco kilos por Pablo Quiroga, que pesa 85 kilos.", 5),
        ("es", "River ofreció los tres palos verdes por Pablo Quiroga.", 3),
        ("fr", "Nantes a offert 1,75 m € pour Paul Marchal.", 1.75),
        ("it", "Il Torino offre 12m per Marco Bellandi.", 12),
        ("it", "Con i diritti tv il Torino ha offerto 12 milioni per Marco Bellandi.", 12),
        ("es", "El Betis ofrece entre 15 y 20 kilos por Pablo Quiroga.", 15),
        ("es", "El Betis ofrece entre 1,75 y 2 kilos por Pablo Quiroga.", 1.75),
        ("es", "River pagará los tres palos de la cláusula de Pablo Quiroga.", 3),
        ("es", "El Betis pagará la multa de 12 millones de euros por Pablo Quiroga.", 12),
        ("es", "El Betis pagará la multa rescisoria de 12 millones de euros por Pablo Quiroga.", 12),
        ("es", "El Betis fichó a Pablo Quiroga por 12 millones minutos antes del cierre del mercado.", 12),
        ("pt", "O Braga contratou Rui Baltazar por 12 milhões minutos antes do fecho do mercado.", 12),
        ("de", "Mainz holt Jonas Hollbeck aus Bochum für 12 Millionen Minuten vor dem Ende der Frist.", 12),
        ("en", "Leeds have signed Tom Harkin from Hull until 2030,£12m fee agreed.", 12),
        ("en", "Leeds have signed Tom Harkin from Hull. The man who fired them to promotion is worth £12m.", 12),
        ("it", "Marco Bellandi dal Lecce al Fulham: la cessione in Premier League frutta 30 milioni.", 30),
        ("es", "Pablo Quiroga ficha por el Fulham. Su traspaso a la Premier supone 30 millones para el Getafe.", 30),
        ("de", "Jonas Hollbeck geht zu Fulham. Der Wechsel in die Premier League bringt 30 Millionen Euro.", 30),
        ("fr", "Paul Marchal quitte Lorient pour Fulham. Son départ en Premier League rapporte 30 M€.", 30),
        ("fr", "Nantes a recruté Paul Marchal. Le nouveau centre avant a coûté 12 M€.", 12),
        ("pt", "Rui Baltazar troca o Braga pelo Fulham. A venda para a Premier League rende 30 milhões.", 30),
        ("nl", "Sem Verhoeven gaat naar Fulham. De transfer naar de Premier League levert 30 miljoen euro op.", 30),
        ("en", "Hull could lose £12m striker Tom Harkin after Leeds made a £10m bid.", 10),
        ("it", "Il Torino, che deve ridurre il monte ingaggi, ha offerto 12 milioni per Marco Bellandi.", 12),
        ("de", "Trotz hoher Verbindlichkeiten zahlt Mainz 12 Millionen Euro für Jonas Hollbeck.", 12),
        ("fr", "Nantes a injecté 12 M€ dans le transfert de Paul Marchal.", 12),
        ("pt", "O Braga comprou Rui Baltazar ao Santos por 12 milhões. A dívida do Braga é de 30 milhões.", 12),
    ],
)
def test_a_fee_that_looks_like_them_stays_one(language: str, text: str, millions: float) -> None:
    assert [one.fee and one.fee.low / 1e6 for one in steps(text, language=language)] == [millions]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds want Tom Harkin, who is suspended until Saturday and under contract at Hull until 2030."),
        ("en", "Tom Harkin has followed his boot sponsorship deal with a new Leeds contract until 2030."),
        ("it", "Il Torino vuole Marco Bellandi, squalificato fino a domenica e legato al Lecce fino al 2030."),
        ("es", "Pablo Quiroga está sancionado hasta el domingo y tiene contrato con el Betis hasta 2030."),
        ("de", "Jonas Hollbeck verlängert in Mainz nach Gesprächen mit dem Hauptsponsor bis 2030."),
        ("de", "Jonas Hollbeck verlängert trotz Transfersperre bis 2030 in Bochum."),
        ("fr", "Nantes veut Paul Marchal, suspendu jusqu'à dimanche et sous contrat avec Lorient jusqu'en 2030."),
        ("pt", "Rui Baltazar está suspenso até domingo e tem contrato com o Braga até 2030."),
    ],
)
def test_a_contract_beside_a_ban_or_a_sponsor_keeps_its_end(language: str, text: str) -> None:
    assert [one.until for one in steps(text, "2027-01-09", language) if one.until] == ["2030"]
