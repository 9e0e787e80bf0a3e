# What makes a move a return from loan; the English file explains the groups.
lists:
  ao: ["ao", "à", "aos", "no", "na"]
  volta: ["volta", "voltou", "voltará", "regressa", "regressou", "regressará", "retorna", "retornou", "retornará", "de regresso", "devolvido"]
  rompe: ["interrompe", "interrompeu", "interromper", "rompe", "rompeu", "cancela", "cancelou", "encerra", "encerrou"]
  encerra: ["interrompe", "interrompeu", "interromper", "rompe", "rompeu", "romper", "rescinde", "rescindiu", "rescindir",
    "encerra", "encerrou", "encerrar", "termina", "terminar", "põe fim ao", "pôs fim ao", "pôr fim ao", "termo ao",
    "rescisão do", "interrupção do", "quebra do", "cessação do", "fim antecipado do", "antecipa fim do", "antecipou fim do"]
return:
  - "<to> .. [rompe] empréstimo de|do [him] [ao] <from>"
back:
  - "[volta] ao|à|para <to>"
  - "devolve|devolveu|devolver [him] ao|à <to>"
  - "<to> chama|chamou|pede|pediu [him]? de volta"
  - "<to> faz|fez regressar [him]"
lent:
  - "após|findo|finda|terminado|terminada|encerrado|do|de|da empréstimo|cedência [ao] <from>"
  - "estava|esteve emprestado|emprestada|cedido|cedida [ao] <from>"
ended:
  - "[encerra] empréstimo|cedência de_<him>|do_<him>? [ao] <from>"
  - "empréstimo|cedência de_<him>|do_<him>? [ao] <from> .. interrompido|interrompida|rescindido|encerrado"
ends:
  - "<from> .. [encerra] contrato_de? empréstimo|cedência de|do [him]"
unless:
  - "empréstimo|cedência de|do [him] [ao] <to>"
  - "empréstimo|cedência|emprestado|emprestada|cedido|cedida [ao] <to>"
  - "emprestado|emprestada|cedido|cedida pelo|pela <from>"
  - "por|novo|outro|segundo empréstimo"
  - "definitivo|definitivamente|recompra|ex-clube|antigo_clube"
  - "[volta] de|do empréstimo"
  - "quando termina|terminar|encerra|encerrar"
  - "com <from> para? [encerra]"
  - "pode|poderá|poderia [encerra]"
  - "cláusula|compra|comprar"
