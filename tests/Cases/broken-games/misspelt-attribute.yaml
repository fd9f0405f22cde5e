game: A council
players:
  Anna:  {members: 1, population: 5}
  Boris: {members: 1, population: 3}
wins: members >= 2 and popluation >= 65%
