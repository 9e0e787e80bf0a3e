# What makes a move a return from loan; the English file explains the groups.
lists:
  rompeu: ["interrompe", "interrompeu", "rompe", "rompeu", "rescinde", "rescindiu", "encerra", "encerrou", "põe fim ao", "pôs fim ao"]
  ao: ["ao", "à", "aos", "no", "na"]
  volta: ["volta", "voltou", "voltará", "regressa", "regressou", "regressará", "retorna", "retornou", "retornará", "de regresso", "devolvido"]
  rompe: ["interrompe", "interrompeu", "interromper", "rompe", "rompeu", "cancela", "cancelou", "encerra", "encerrou"]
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
  - "<from> [rompeu] contrato_de? empréstimo|cedência de|do|com [him]"
  - "<from> anuncia|anunciou|confirma|confirmou fim|rescisão|interrupção do empréstimo de|do [him]"
  - "empréstimo|cedência de|do [him] [ao] <from> foi|é interrompido|interrompida|rescindido|encerrado"
unless:
  - "empréstimo de|do [him] [ao] <to>"
  - "empréstimo|cedência|emprestado|emprestada|cedido|cedida [ao] <to>"
  - "emprestado|emprestada|cedido|cedida pelo|pela <from>"
  - "por|novo|outro|segundo empréstimo"
  - "definitivo|definitivamente|recompra|ex-clube|antigo_clube"
  - "[volta] de|do empréstimo"
