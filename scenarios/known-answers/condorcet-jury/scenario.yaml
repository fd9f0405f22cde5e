scenario: A jury of nine
about:    How often does a majority of nine jurors reject an unfounded charge, if each of them rejects it a little more often than not?
from:     2000-01-01
until:    2000-03-31
step:     month
bodies:
  Jury:   {seats: 9, rank: 0.5, source: declared}
  Clerk:  {seats: 1, rank: 0.1, source: declared}
  Warden: {seats: 1, rank: 1, source: declared}
people:
  Accused: {holds: [Warden], source: declared}
  Keeper:  {holds: [Clerk], source: declared}
contenders:            {people: [Accused], source: declared}
other eligible people: {number: 60, called: a juror, source: declared}
documents:
  the Charge: {asks to remove: Warden, audiences: [Jury], source: declared}
behaviour:
  - voters weigh the status quo
  - there are no alliances
clauses:
  1: Clerk decides who hears the Charge [declared]
  2: Jury dismisses Warden by majority [declared]
  3: Jury is drawn by lot [declared]
events:
  2000-02-01: {what: the Charge is delivered to Clerk, kind: given, source: declared}
outcomes:
  acquitted(X): X sits in Warden [declared]
notes:
  - A known answer, not a case. See README.md.
