players:
  Anna:  {votes: five}
  Boris: {votes: -2, count: 0}
  Clara: {votes: 1, yes: 1.5}
  Dora:  [1, 2]
factions: {Left: [Anna, Borris], Right: [Anna]}
wins: votes >= 3
