players: {Anna: 5, Boris: 3}
wins: votes >= 5 and
