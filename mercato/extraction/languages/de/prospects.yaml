# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  bald: ["morgen", "übermorgen", "nächste woche", "kommende woche", "in den nächsten tagen", "in den kommenden tagen"]
  aus: ["entlassung", "rauswurf", "freistellung", "beurlaubung", "rücktritt"]
qualifiers:
  to_come:
    - "unterschreibt|verkündet [bald]"
    - "<person> steht kurz|unmittelbar? vor der|dem? [aus] .|bei|:"
    - "<person> kurz|unmittelbar? vor [aus] .|bei|:"
  guesses:
    - "prognose :"
  mooted:
    - "berät|beraten|diskutiert über die|den|eine? [aus]"
    - "fordert|fordern die|den? [aus] von .. <person>"
    - "gilt als neuer|künftiger trainer|cheftrainer|coach"
prospects:
  outings:
    - "verlässt|verließ das? trainingslager|teamhotel|mannschaftshotel|training"
    - "entgeht|entging der|dem? [aus]"
  option_years:
    - "option auf verlängerung"
    - "option auf ein|eine weiteres|weitere jahr|saison|spielzeit"
