game: A council
players:
wins: members > half
