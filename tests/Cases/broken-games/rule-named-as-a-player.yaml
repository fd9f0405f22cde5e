players: {Anna: 5, Boris: 3}
rules:
  Anna: members >= 2
  both: Anna and Boris and Clara
wins: both
