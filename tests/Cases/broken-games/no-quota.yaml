players: {Anna: 5, Boris: 3}
wins: votes and members >= 1
