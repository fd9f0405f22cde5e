game: A council
players: {Anna: 5, Boris: 3}
