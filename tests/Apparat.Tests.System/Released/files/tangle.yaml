scenario: Boards that choose themselves
from: 2020-01-01
until: 2020-12-31
bodies:
  Members: {count: 50}
  North: {seats: 3, rank: 2}
  South: {seats: 3, rank: 1}
  East: {seats: 3}
  West: {seats: 3}
  Hill: {seats: 3}
  Lake: {seats: 3}
  Port: {seats: 3}
  Town: {seats: 3}
people:
  Ada: {holds: [North]}
  Bob: {holds: [South]}
clauses:
  1: North coopts North
  2: South coopts South
  3: East coopts East
  4: West coopts West
  5: Hill coopts Hill
  6: Lake coopts Lake
  7: Port coopts Port
  8: Town coopts Town
  9: South enlarges South
  10: North amends these by-laws
  11: North may not be held together with South
