# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  first: ["ersterer", "ersteren", "ersterem", "erstere", "erstgenannte*"]
  second: ["zweiterer", "zweiteren", "zweiterem", "zweitgenannte*"]
  last: ["letzterer", "letzteren", "letzterem", "letztere", "letztgenannte*"]
adjectives:
  first: ["erste", "ersten", "eine", "einen"]
  second: ["zweite", "zweiten", "andere", "anderen"]
  third: ["dritte", "dritten"]
  last: ["letzte", "letzten"]
articles: ["der", "den", "dem"]
followers: ["wird", "soll", "kann", "könnte", "darf", "dürfte", "muss", "will", "steht", "kommt", "geht", "bleibt", "wechselt", "spielt", "zieht", "dagegen", "hingegen"]
nouns: ["zwei", "drei", "beiden", "großen", "neuen", "oder"]
doubtful: ["eine", "einen", "andere", "anderen"]
club_nouns: ["klub", "club", "verein"]
club_verbs: ["haben", "sind", "wollen", "sollen"]
copulas: ["ist"]
predicates: ["der", "die", "das"]
counted: ["hürden", "probleme", "gründe", "gründen", "bedingungen", "angebote", "raten", "positionen"]
