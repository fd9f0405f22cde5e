# Drafted by "apparat import" from "choir.md". Each sentence of the document is one clause.
# Check each "means" against its "says". A clause with neither "means" nor "aside" is still open.
# "assumed" lists what the document does not say: put in the real value and take it off the list.

scenario: Rules of the Harbour Choir
from:     2026-12-25
until:    2036-12-24
under:    {law: roberts-rules, as: {Members: Members, Board: Board of Directors}}
people:
  Ines: {holds: [Board of Directors, President], source: declared}

bodies:
  Members:
    count:       64
    turnout:     0.4
    meets:       yearly
    each:        Member
    also called: [Annual Meeting, Member]
    assumed:     [meets]
    source:      declared
  Board of Directors:
    seats:       6
    least:       5
    most:        9
    meets:       monthly
    each:        Director
    also called: [Directors, Director]
    assumed:     [meets]
    source:      declared
  President:
    office of: Board of Directors
    source:    declared

clauses:
  1:
    number:    1
    says:      "The Board of Directors shall consist of five to nine directors."
    aside:     read under bodies
    describes: [Board of Directors]
  2:
    number: 2
    says:   "The members shall elect the Board of Directors at the annual meeting."
    means:  Members elect Board of Directors
  3:
    number: 3
    says:   "The Board of Directors shall elect a President."
    means:  Board of Directors elects President
  4:
    number: 4
    says:   "The Board of Directors may expel a member by a majority vote."
    means:  Board of Directors expels any Member by majority
  5:
    number: 5
    says:   "The President may fill any vacancy on the Board of Directors."
    means:  President fills vacancies of Board of Directors
  6:
    number: 6
    says:   "A director who sings flat shall be shown the door by the President."
    means:  President dismisses any Director
  7:
    number: 7
    says:   "These rules may be amended by a two-thirds vote of the members."
    means:  Members amend these by-laws by two thirds
