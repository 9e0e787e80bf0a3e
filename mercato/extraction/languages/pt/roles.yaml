# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["treinador", "técnico", "mister", "selecionador"]
  of: ["de", "do", "da"]
  says: ["diz", "disse", "afirma", "afirmou", "garante", "garantiu", "confirma", "confirmou", "explica", "explicou", "revela", "revelou", "esclareceu", "admitiu"]
roles:
  coaching:
    - "<person> .. treinará|dirigir|dirigirá|orientar <club>"
    - "<person> .. segue|seguirá|continua|continuará|fica|permanece à_frente|no_comando|ao_leme [of] <club>|time|equipa|equipe|seleção"
    - "<person> .. assume|assumir|assumirá|deixa|deixar|deixou o comando técnico|[of]"
    - "<person> e a? sua comissão|equipa técnica"
    - "treinadores|técnicos <person> e <person>"
  mostly_coaching:
    - "demite|demitiu|demitir|despede|despediu <person>"
    - "<person> .. demitido"
    - "<person> .. foi|será|é|ser despedido"
    - "demissão|despedimento [of] <person>"
    - "<person> .. no cargo"
  the_coach:
    - "o|ao|do [coach]"
  no_coaching:
    - "[coach] <person>"
    - "[coach] não? o"
    - "[coach] .. quer|queria|pede|pediu um|uma|mantê-lo|segurá-lo"
    - "se|segundo|para|com|contra|[says] o [coach]"
    - "planos|contas|opções|confiança|pedido|decisão|ordens|aval|veto|saída|chegada|disposição|agrado do [coach]"
    - "agrada|agradou|pediu|comunicou|disse ao [coach]"
    - "comando [of] ataque|defesa|zaga|meio-campo"
  of_another:
    - "com_ele|nele|dele|lhe|[says]"
    - "satisfeito|contente|desiludido"
    - "[position]|plantel|elenco"
