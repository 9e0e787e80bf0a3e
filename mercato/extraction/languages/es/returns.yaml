# What makes a move a return from loan; the English file explains the groups.
lists:
  pone_fin: ["corta", "cortó", "ha cortado", "rompe", "rompió", "ha roto", "interrumpe", "interrumpió", "ha interrumpido", "rescinde", "rescindió", "ha rescindido", "pone fin a", "pone fin al", "puso fin a", "puso fin al", "ha puesto fin a", "ha puesto fin al"]
  cesión: ["cesión", "préstamo"]
  corta: ["corta", "cortó", "cortado", "cortar", "rompe", "rompió", "roto", "romper", "interrumpe", "interrumpió", "interrumpido", "interrumpir", "cancela", "canceló", "cancelado", "cancelar"]
  vuelve: ["vuelve", "volvió", "vuelto", "volverá", "regresa", "regresó", "regresado", "regresará", "retorna", "retornó", "de vuelta"]
return:
  - "<to> .. [corta] [cesión] de|del [him] en|al|a <from>"
back:
  - "[vuelve] hoy|ya? a|al|en <to>"
  - "<to> .. repesca|repescó|repescado|repescar|recupera|recuperó|recuperado a|al|de [him]"
lent:
  - "tras|de|del|terminado|terminada|finalizado|finalizada|concluido|concluida|terminar|finalizar|concluir|acabar|termine|acabe su|<him>? [cesión] en|al <from>"
  - "cedido|cedida|a_préstamo en|al <from>"
ended:
  - "<from> [pone_fin] [cesión] de|del [him]"
  - "<from> anuncia|confirma|oficializa fin|final|rescisión de|del [cesión] de|del [him]"
  - "tras romper|rescindir|interrumpir|cortar|cancelar|romperse|cancelarse su [cesión] en|al|con <from>"
unless:
  - "[cesión] de|del [him] en|al|a <to>"
  - "[cesión]|cedido|cedida en|al|a <to>"
  - "[cesión]|cedido|cedida por|desde <from>"
  - "<to>|[vuelve]|vez|nuevo cedido|cedida|a_préstamo"
  - "nueva|nuevo|otra|otro|segunda|segundo [cesión]"
  - "recompra|en_propiedad|definitivo|definitiva|definitivamente|traspasado|exequipo|exclub"
  - "[vuelve] de|del su|<him>? [cesión]"
