# Drafted by "apparat import" from "choir.md". Each sentence of the document is one clause.
# Check each "means" against its "says". A clause with neither "means" nor "aside" is still open.
# "assumed" lists what the document does not say: put in the real value and take it off the list.

scenario: Rules of the Harbour Choir
from:     2026-12-27
until:    2036-12-26
under:    {law: roberts-rules, as: {Members: Members, Board: Board of Directors}}

# A finding that rests on anything else is only a question. To confirm more, run "apparat rules" and import again.
checks:
  board:   Board of Directors
  members: Members
  chair:   President
  sure:
    admitted_by:           silent
    amendment_consent:     silent
    amendment_limits:      silent
    amendment_notice:      silent
    amendment_proposed_by: silent
    appeal_to:             silent
    board_quorum:          silent
    board_removes:         silent
    chair_removed_by:      silent
    has_members:           yes
    members_amend:         2/3
    members_call_meeting:  silent
    members_quorum:        silent
    members_remove:        silent
    nominated_by:          silent
    notice_days:           silent
    proxies:               silent
    term_limit:            silent
  confirmed:
    board_amends:    silent
    board_chosen_by: members
    board_size:      5-9
    expelled_by:     board
  loopholes:
    expelling: [4]

bodies:
  Members:
    count:       64
    turnout:     0.1..0.3
    meets:       yearly
    each:        Member
    also called: [Annual Meeting, Member]
    assumed:     [turnout, meets]
    source:      declared
  Board of Directors:
    seats:       7
    least:       5
    most:        9
    meets:       monthly
    each:        Director
    also called: [Directors, Director]
    assumed:     [seats, meets]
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
    means:
      - President fills vacancies of Board of Directors
      - Board of Directors fills vacancies of Board of Directors
  6:
    number: 6
    says:   "A director who sings flat shall be shown the door by the President."
    aside:  not about power
  7:
    number: 7
    says:   "These rules may be amended by a two-thirds vote of the members."
    means:  Members amend these by-laws by two thirds
