table: members.csv
wins: votes >= 5
