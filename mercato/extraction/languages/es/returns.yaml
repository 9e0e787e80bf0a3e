# What makes a move a return from loan; the English file explains the groups.
lists:
  cesión: ["cesión", "préstamo"]
  corta: ["corta", "cortó", "cortado", "cortar", "rompe", "rompió", "roto", "romper", "interrumpe", "interrumpió", "interrumpido", "interrumpir", "cancela", "canceló", "cancelado", "cancelar"]
  vuelve: ["vuelve", "volvió", "vuelto", "volverá", "regresa", "regresó", "regresado", "regresará", "retorna", "retornó", "de vuelta"]
  rompe: ["corta", "cortó", "cortado", "cortar", "acorta", "acortó", "acortar", "rompe", "rompió", "roto", "romper",
    "interrumpe", "interrumpió", "interrumpido", "interrumpir", "rescinde", "rescindió", "rescindido", "rescindir", "pone fin a",
    "puso fin a", "puesto fin a", "poner fin a", "pone fin al", "puso fin al", "puesto fin al", "poner fin al", "ruptura de",
    "ruptura del", "rescisión de", "rescisión del", "fin anticipado de", "fin anticipado del", "finalización anticipada de",
    "finalización anticipada del"]
return:
  - "<to> .. [corta] [cesión] de|del [him] en|al|a <from>"
back:
  - "[vuelve] hoy|ya? a|al|en <to>"
  - "<to> .. repesca|repescó|repescado|repescar|recupera|recuperó|recuperado a|al|de [him]"
lent:
  - "tras cancelar|cancelarse|romperse su [cesión] en|al <from>"
  - "tras|de|del|terminado|terminada|finalizado|finalizada|concluido|concluida|terminar|finalizar|concluir|acabar|termine|acabe su|<him>? [cesión] en|al <from>"
  - "cedido|cedida|a_préstamo en|al <from>"
ended:
  - "[rompe] su [cesión] en|al <from>"
  - "[rompe] [cesión] de|del [him] en <from>"
ends:
  - "<from> .. [rompe] contrato_de? [cesión] de|del [him]"
unless:
  - "[cesión] de|del|a [him] en|al|a <to>"
  - "[cesión]|cedido|cedida en|al|a <to>"
  - "[cesión]|cedido|cedida por|desde <from>"
  - "<to>|[vuelve]|vez|nuevo cedido|cedida|a_préstamo"
  - "nueva|nuevo|otra|otro|segunda|segundo [cesión]"
  - "recompra|en_propiedad|definitivo|definitiva|definitivamente|traspasado|exequipo|exclub"
  - "[vuelve] de|del su|<him>? [cesión]"
  - "opción|derecho de|a [rompe]"
  - "cláusula"
  - "con <from> para? [rompe]"
  - "puede|podrá|podría [rompe]"
  - "compra|comprar"
