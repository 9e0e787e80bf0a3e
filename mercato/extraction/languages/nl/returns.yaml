# What makes a move a return from loan; the English file explains the groups.
lists:
  huur: ["huur", "verhuur", "huurperiode", "verhuurperiode", "uitleenbeurt", "huurcontract"]
return:
  - "<to> beëindigt|beëindigde [huur] van [him] aan|bij <from>"
  - "<to> haalt|haalde|roept|riep [him] vervroegd|voortijdig terug van <from>"
back:
  - "terugkeert naar|bij <to>"
  - "terug|teruggekeerd naar|bij <to>"
  - "<to> haalt|haalde|roept|riep [him] .. terug"
lent:
  - "na|van zijn|haar|<him>? [huur] aan|bij <from>"
  - "[huur] aan|bij <from> .. beëindigd|afgelopen|afgebroken"
  - "verhuurd|uitgeleend was? aan <from>"
ended:
  - "[huur] van_<him>? aan|bij <from> .. afgebroken|ontbonden|stopgezet|voortijdig_beëindigd|vroegtijdig_beëindigd"
ends:
  - "<from> beëindigt|beëindigde|ontbindt|ontbond [huur] van [him]"
unless:
  - "[huur] van [him] aan|bij <to>"
  - "[huur]|verhuurd|uitgeleend aan|bij <to>"
  - "huurbasis|terugverhuurd"
  - "definitief|definitieve|terugkoopoptie|terugkoopclausule|oude_club|jeugdclub"
  - "terug van zijn|haar|<him>? [huur]"
