# What tells the language of a headline, which has few words beside its names.

# Words that several languages have, under the one in which they can be a headline's only word beside names.
# Elsewhere they need company: Dutch "want" opens a clause, Spanish "su" and German "quer" go with a noun or a verb.
lone:
  en: [want, want of, want in]
  es: [ficha a, ata a]
  it: [su]
  pt: [quer]
# Behind a given name these are part of the name, and tell nothing. Not so "do": "Gerson do Flamengo".
particles: [de, den, der, ten, ter, van, von]
