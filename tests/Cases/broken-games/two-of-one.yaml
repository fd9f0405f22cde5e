players: {Anna: 5, Boris: 3}
wins: 2 of (Anna)
