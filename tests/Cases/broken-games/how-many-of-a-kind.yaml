players: {Chair: 1, Member: {count: 8}}
wins: Chair and Member
