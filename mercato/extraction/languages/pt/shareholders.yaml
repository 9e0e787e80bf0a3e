# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  recebe: ["vai receber", "receberá", "pode receber", "deve receber", "vai lucrar", "lucra", "lucrará", "pode lucrar", "vai faturar", "pode faturar", "fatura",
    "encaixa", "vai encaixar", "pode encaixar", "terá direito a", "tem direito a", "têm direito a", "teria direito a"]
  cerca: ["cerca de", "quase", "mais de", "até", "mais"]
shareholders:
  paid:
    - "<club> ,_que|,_clube_formador_,? também? [recebe]|recebe .. <money>|<percent>|percentagem|porcentagem|fatia|bolada|verba"
    - "<club> também? vai|pode|deve? lucra|lucrar|lucrará|fatura|faturar"
    - "<club> também ganha"
    - "<club> esfrega as mãos"
    - "rende|renderá|render [cerca]? <money> ao|à|a <club>"
  takings:
    - "[recebe]|recebe|rende|renderá|render [cerca]? <money>"
  stakes:
    - "futura_venda|venda_futura|mais-valia|mais-valias|direitos_de_formação|clube_formador"
    - "<percent> do|da valor|transferência|venda|negócio"
  old_rights:
    - "mecanismo de solidariedade"
    - "como clube formador"
    - "de|do ex-jogador|ex-cria"
  buy_backs:
    - "recompra|recomprar|repatriar|resgatar|regresso|retorno"
