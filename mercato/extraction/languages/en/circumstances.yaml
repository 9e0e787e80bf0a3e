# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["summer*", "june", "july", "may", "season*", "campaign", "term", "pre-contract*", "bosman", "expires"]
return: ["loan*", "recall*", "parent"]
