game: A council
players:
  Anna:  {votes: 5, population: 83.2}
  Boris: {votes: 3, : 9.7}
rules:
  "": votes >= 2/3
  heavy: votes >= 2/3
wins: heavy
