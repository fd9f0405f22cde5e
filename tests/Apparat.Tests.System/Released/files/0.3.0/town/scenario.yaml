scenario: A town council
from: 2000-01-01
until: 2003-12-31
step: month
bodies:
  Members: {seats: 40, meets: yearly, turnover: 0}
  Council: {seats: {2000-01-01: 5, 2001-06-01: 9}, term: 10 years, rank: 0.5, turnover: 0}
  Chair: {seats: 1, rank: 1, turnover: 0}
people:
  Ada: {holds: [Council, Chair]}
  Bo: {holds: [Council]}
  Cy: {holds: [Council]}
  Dee: {holds: [Council]}
  Eve: {holds: [Council]}
  Fay: {holds: []}
  Gus: {holds: []}
  Hal: {holds: []}
  Ivy: {holds: []}
contenders: [Ada, Bo]
other eligible people: 100
clauses:
  K1: {means: Members elect Council from the slate of Chair}
outcomes:
  out(X): X does not sit in Council
question: {text: Why, office: Chair, holder: Ada, decisive body: Council, prize: Chair, headline: out}
record:
  covers: [Council]
  seats:
    - {person: Ada, body: Council, from: 1999-01-01}
    - {person: Bo, body: Council, from: 1999-01-01}
    - {person: Cy, body: Council, from: 1999-01-01}
    - {person: Dee, body: Council, from: 1999-01-01}
    - {person: Eve, body: Council, from: 1999-01-01}
    - {person: Fay, body: Council, from: 2001-06-01}
    - {person: Gus, body: Council, from: 2001-06-01}
    - {person: Hal, body: Council, from: 2001-06-01}
    - {person: Ivy, body: Council, from: 2001-06-01}
