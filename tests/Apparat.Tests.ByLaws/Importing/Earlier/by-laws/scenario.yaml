# Drafted by "apparat import" from "by-laws.txt". Each sentence of the document is one clause.
# Check each "means" against its "says". A clause with neither "means" nor "aside" is still open.
# "assumed" lists what the document does not say: put in the real value and take it off the list.

scenario: by-laws
from:     2026-12-25
until:    2036-12-24
factors:
  Recall: {kind: rules, strike: B}

bodies:
  Members:
    count:       100
    turnout:     0.1..0.3
    meets:       yearly
    each:        Member
    also called: [Member]
    assumed:     [count, turnout, meets]
    source:      declared
  Board:
    seats:       7
    meets:       monthly
    each:        Director
    also called: [Directors, Director]
    assumed:     [seats, meets]
    source:      declared

clauses:
  1:
    number: 1
    says:   "Members"
    aside:  not about power
  A:
    heading: Rights
    says:    "Expulsion: The Board may expel a member."
    # means: Board expels any Member
    # means: Members expel any Member
  2:
    heading: Rights
    says:    "Board"
    aside:   not about power
  A-2:
    number:  A
    heading: Seats
    says:    "Election: The members shall elect the Board."
    # means: Members elect Board
    # means: Board coopts Board
  B:
    heading: Office
    says:    "Removal: The members may remove a director."
    means:   Members dismiss any Director by two thirds
