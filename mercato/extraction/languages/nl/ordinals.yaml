# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  first: ["eerstgenoemde", "de eerstgenoemde"]
  last: ["laatstgenoemde", "de laatstgenoemde"]
  second: ["de tweede van hen"]
adjectives:
  first: ["eerste"]
  second: ["tweede", "ander"]
  third: ["derde"]
  last: ["laatste"]
articles: ["de", "die", "deze"]
followers: ["wil", "kan", "mag", "moet", "gaat", "komt", "staat", "speelt", "blijft", "vertrekt", "tekent", "lijkt", "zou", "zal"]
nouns: ["twee", "drie", "keer", "weken", "dagen", "maanden", "jaren", "helft", "divisie", "bod"]
doubtful: ["ander"]
club_nouns: ["club", "ploeg"]
club_verbs: ["hebben", "willen"]
copulas: ["is", "was"]
predicates: ["dat", "de", "het", "afgewezen"]
counted: ["obstakels", "problemen", "redenen", "voorwaarden", "biedingen", "termijnen", "posities"]
