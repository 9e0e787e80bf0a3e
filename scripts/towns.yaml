# Which towns scripts/towns writes into which list: by country (ISO 3166), the least number of inhabitants.
# A language's own news goes far down its leagues. Each further town may be somebody's surname.
lists/towns.txt:
  any: 300000
  AL AT BA BE BG CH CY CZ DE DK ES FI FR GB GR HR HU IE IS IT ME MK NL NO PL PT RO RS SE SI SK: 20000
languages/en/towns.txt:
  GB IE: 4000
languages/it/towns.txt:
  IT SM: 4000
languages/es/towns.txt:
  ES: 4000
  AR BO CL CO CR EC MX PE PY UY VE: 40000
languages/pt/towns.txt:
  PT: 4000
  BR: 30000
languages/fr/towns.txt:
  BE CH FR LU: 4000
languages/de/towns.txt:
  AT CH DE: 4000
languages/nl/towns.txt:
  BE NL: 4000
