# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  em: ["no", "na"]
  passada: ["na época passada", "na temporada passada", "no ano passado", "na última época"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "ainda não assinou|aceitou|fechou|acertou|deu"
    - "ainda não está|foi fechado|fechada|concluído|concluída"
    - "ainda não há|existe acordo"
    - "pode cair|melar"
    - "em risco"
    - "complica-se"
    - "se complica"
  unannounced:
    - "ainda não é oficial"
    - "ainda não foi anunciado|anunciada|oficializado|oficializada"
    - "ainda não anunciou|oficializou a contratação|chegada|transferência"
  unanswered:
    - "ainda não aceitou a proposta|oferta"
  far_off:
    - "improvável que"
    - "pouco provável que"
    - "é|parece possível|improvável ."
    - "longe de estar|ser fechado|fechada|concluído|concluída"
  refused_before:
    - "após ter .. proposta|oferta recusada|rejeitada"
    - "após|apesar a|da primeira? recusa|nega|negativa do|da <club>"
  given_up:
    - "já não interessa"
    - "já não está|estão interessado|interessada|interessados"
    - "não interessa mais"
    - "não tem mais interesse"
    - "já não é alvo"
    - "não passou nos exames"
    - "sem sucesso ."
  gone:
    - "não é mais jogador|atleta"
    - "já não é jogador"
    - "deixa|deixou de ser jogador"
  refused:
    - "rejeitou-a|recusou-a|rejeitou-os|recusou-os"
  planned:
    - "oferta|proposta do|da <club> por <person> será enviada|formalizada|apresentada"
    - "oferta|proposta do|da <club> por <person> vai ser enviada|formalizada|apresentada"
    - "oferta|proposta do|da <club> por <person> deve|vai chegar"
  accepted:
    - "mas .. aceitou a segunda"
  signed:
    - "assinou ontem|hoje ."
    - "assinou entretanto um contrato"
    - "agora é oficial"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "com <club> para vender|emprestar|ceder"
    - "com <club> para a saída de"
    - "com <club> pela saída de"
  chosen:
    - "mas .. assinou pelo|pela|com <club>"
    - "mas .. escolheu|preferiu <club>"
    - "recusa|recusou|rejeita|rejeitou <club> pelo|pela <club>"
  former_clubs:
    - "revelado pelo|pela <club>"
    - "com passagem|passagens pelo|pela|por <club>"
    - "emprestado ao|à <club> [passada]"
  newcomers:
    - "contrata|contratou .. <person>"
    - "assina|assinou pelo|pela <club>"
    - "reforça <club>"
    - "renova|renovou o? interesse|proposta em|por <person>"
    - "continuar|continuará|prosseguir a carreira [em] <club>"
    - "seus novos companheiros"
  no_stays:
    - "opção de renovação"
    - "ficar|continuar|permanecer [em]|em <country>|<competition>"
  no_sources:
    - "em direto na|no <outlet>"
    - "ao vivo na|no|pela|pelo <outlet>"
  players:
    - "<person> na baliza"
    - "<person> no gol"
  team_mates:
    - "junta-se|juntar-se a? <person> [em] <club>"
  unwanted:
    - "não pretende|tenciona|vai oferecer|propor .. renovação|contrato"
    - "não faz mais? parte dos planos"
    - "continuidade|permanência de <person> [em] <club> é|está .. improvável|descartada|impossível"
    - "não quer mais continuar|ficar"
  wanted:
    - "antes de contratar <person>"
    - "para contratar <person> , <club> precisa|terá|tem"
    - "atenções de <person> para <person>"
