players: {Anna: 5, Boris: 3, Clara: 1}
wins: 2 of (Anna, votes >= 4, members >= 2
