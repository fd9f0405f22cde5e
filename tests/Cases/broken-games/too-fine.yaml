players: {Anna: 5.0000000000000000001, Boris: 3}
wins: votes >= 5
