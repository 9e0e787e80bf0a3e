# Who speaks in a text besides outlets; the keys are explained in the English file.
says: ["diz|disse|declara|declarou|explica|explicou|admite|admitiu|reconhece|reconheceu|afirma|afirmou|assegura|assegurou|garante|garantiu|conta|contou|revela|revelou|acrescenta|acrescentou|completou|comenta|comentou|frisou|sublinhou|salientou|vincou|referiu|ressaltou|destacou|reiterou|respondeu|reagiu|concluiu|finalizou|atirou|escreveu|confessa|confessou|esclareceu|sustenta|despistou", "deixa|deixou claro"]
tells: ["avisa|avisou", "falou"]
announces: ["anuncia|anunciou|anunciaram|confirma|confirmou|confirmaram|desmente|desmentiu|nega|negou|oficializa|oficializou|oficializaram|comunica|comunicou|informou", "faz|fez saber"]
mute: ["diz|disse sim|adeus", "diz|disse não a|ao|à", "conta|contou com", "por|em|não conta", "garante|garantiu|assegura|assegurou a|o|os contratação|reforço|permanência|passe|empréstimo|serviços|concurso", "coletiva|conferência|sala de imprensa", "com a imprensa"]
according: ["segundo", "de acordo com", "nas palavras de|do|da"]
press: ["segundo|acordo .. imprensa|mídia|jornais|rumores|relatos|notícias", "a|pela|na imprensa|mídia", "os|vários|alguns|pelos|nos jornais|veículos|tabloides", "especula|fala|diz|comenta - se", "rumores .. apontam|indicam|dão|ligam", "o rumor de"]
insiders: ["fonte|fontes próxima|próximas|ligada|ligadas|do|da", "segundo|acordo .. fontes", "pessoas próximas|ligadas"]
own: ["nosso jornal|portal|site", "nossa reportagem|redação", "a coluna|reportagem apurou|soube|confirmou", "apurou|soube a coluna|reportagem", "apuração da coluna|reportagem", "apurámos|apuramos", "conseguimos apurar", "foi possível apurar", "nossas fontes|informações"]
