scenario: A council whose turnover is unknown
from: 2020-01-01
until: 2021-12-31
bodies:
  Council: {seats: 20, turnover: 0..0.1}
  Chair: {office of: Council}
people:
  Ada: {holds: [Council, Chair]}
  Bob: {holds: [Council]}
contenders: [Ada, Bob]
other eligible people: 100
clauses:
  1: Council is drawn by lot
  2: Council elects Chair by majority, from Council
  3: Chair dismisses Council
outcomes:
  stays(X): X sits in Council
question: {text: "Does the chair keep Ada in?", office: Chair, holder: Ada, decisive body: Council, prize: Council, main outcome: stays}
factors:
  Dismissals: {kind: rules, strike: 3, office: yes}
facts:
  departures from Council from 2020-01-01 to 2020-12-31: 5
  share kept of Council from 2020-12-31 to 2021-12-31: 0.7..0.8
