players: {Anna: 5, Boris: 3}
win: votes >= 5
