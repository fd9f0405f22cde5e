# What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it and add notes.
# An answer counts until its clause changes or a new sentence bears on it. Delete an entry to be asked again.

format: 2

who is who:
  board: Board
  members: Members
  chair: President

answers:
  # Are there voting members besides the board?
  has_members:
    answer: yes
    quote: "The Board of Directors admits new members by majority vote."
    checked against: "bcf517"
    version: "v2c4983"
  # How many voting seats has the board?
  board_size:
    answer: 9
    quote: "The Board of Directors (the \"Board\") consists of nine directors."
    checked against: "b5842f 81b87b"
    version: "v2c4983"
  # Who fills the seats of the board in the ordinary way?
  board_chosen_by:
    answer: members
    quote: "The members shall elect the directors from a slate presented by the Nominating Committee."
    checked against: "6e4daa"
    version: "v2c4983"
  # How long is the term of an ordinary seat on the board?
  board_term:
    answer: 36
    quote: "Directors serve for a term of three years."
    checked against: "b5842f 81b87b"
    version: "v2c4983"
  # Is the number of terms on the board limited?
  term_limit:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # Who chooses the chair?
  chair_chosen_by:
    answer: board
    quote: "The Board shall elect the President from among the directors."
    checked against: "7b6bc2 e2404a"
    version: "v2c4983"
  # Who fills a vacancy on the board?
  vacancy_filled_by:
    answer: board
    quote: "The Board shall fill vacancies on the Board."
    checked against: "5f82c5"
    version: "v2c4983"
  # Can the members remove somebody from the board, and by what vote?
  members_remove:
    answer: silent
    checked against: "491a16"
    version: "v2c4983"
  # Can the board remove one of its own, and by what vote?
  board_removes:
    answer: 2/3
    quote: "The Board may remove a director by a two-thirds vote, unless the director is on leave."
    checked against: "491a16"
    version: "v2c4983"
  # Who decides on a new voting member?
  admitted_by:
    answer: board
    quote: "The Board of Directors admits new members by majority vote."
    checked against: "bcf517"
    version: "v2c4983"
  # Who can expel a member?
  expelled_by:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # To whom can an expelled member appeal?
  appeal_to:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # What is the quorum of a meeting of the members?
  members_quorum:
    answer: 10%
    quote: "Ten percent of the members constitute a quorum."
    checked against: "217469 de032a 32b91e"
    version: "v2c4983"
  # What is the quorum of the board?
  board_quorum:
    answer: majority
    quote: "A majority of the directors constitutes a quorum."
    checked against: "6bbcfa b77af2"
    version: "v2c4983"
  # How many members can force a meeting of the members?
  members_call_meeting:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # What is the least notice of the annual meeting of the members?
  notice_days:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # May members vote by proxy?
  proxies:
    answer: no
    quote: "Members may not vote by proxy."
    checked against: "217469 de032a 32b91e"
    version: "v2c4983"
  # Do the members vote on changes to these rules, and by what vote?
  members_amend:
    answer: silent
    checked against: "bb1ecd"
    version: "v2c4983"
  # Can the board change these rules without a vote of the members, and by what vote?
  board_amends:
    answer: majority
    quote: "The Board may amend these bylaws by majority vote."
    checked against: "bb1ecd"
    version: "v2c4983"
  # Who takes over from the chair, or chooses the successor?
  chair_succeeded_by:
    answer: silent
    checked against: "5f82c5"
    version: "v2c4983"
  # Who can remove the chair?
  chair_removed_by:
    answer: silent
    checked against: "491a16"
    version: "v2c4983"
  # Who may propose a change to these rules?
  amendment_proposed_by:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # Who else must approve a change to these rules?
  amendment_consent:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # What is the least notice of a change to these rules?
  amendment_notice:
    answer: silent
    checked against: ""
    version: "v2c4983"
  # Are some changes to these rules forbidden, or harder than others?
  amendment_limits:
    answer: silent
    checked against: ""
    version: "v2c4983"

# Marks of the sentences that the document had, by which Apparat knows the new ones.
versions:
  v2c4983: "e87eee 4cb0fa bcf517 217469 de032a 32b91e b5842f 81b87b 6e4daa 5f82c5 491a16 6bbcfa b77af2 832c97 7b6bc2 e2404a 470ea9 2e5dd0 a4cf8a 4243f0 cdcb25 d43d2c bb1ecd"

weak points:
  "BAL001:Board":
    answer: yes
    quote: "The members shall elect the directors from a slate presented by the Nominating Committee."
    checked against: "6e4daa"
    version: "v2c4983"
  "BAL001:nominators":
    answer: yes
    quote: "The President appoints the Nominating Committee."
    checked against: "4243f0"
    version: "v2c4983"
  "CAP002:Board":
    answer: yes
    quote:
      - "The President appoints the Nominating Committee."
      - "The members shall elect the directors from a slate presented by the Nominating Committee."
    checked against: "4243f0 6e4daa"
    version: "v2c4983"
  "CAP005:appointing":
    answer: no
    quote: "The President appoints the Secretary and the Treasurer."
    checked against: "470ea9"
    version: "v2c4983"
  "CAP006:Board":
    answer: yes
    quote: "The Board shall fill vacancies on the Board."
    checked against: "5f82c5"
    version: "v2c4983"
  "TEN005:blocking":
    answer: no
    quote:
      - "The Board may remove a director by a two-thirds vote, unless the director is on leave."
      - "Ten percent of the members constitute a quorum."
    checked against: "491a16 217469 de032a 32b91e"
    version: "v2c4983"

rules:
  board admit-free:
    answer: yes
    quote: "The Board of Directors admits new members by majority vote."
    checked against: "bcf517"
    version: "v2c4983"
  board amend-free:
    answer: yes
    quote: "The Board may amend these bylaws by majority vote."
    checked against: "bb1ecd"
    version: "v2c4983"
  board amend-needs:
    answer: nobody
    quote: "The Board may amend these bylaws by majority vote."
    checked against: "bb1ecd"
    version: "v2c4983"
  board remove-free:
    answer: yes
    quote: "The Board may remove a director by a two-thirds vote, unless the director is on leave."
    checked against: "491a16"
    version: "v2c4983"
  board vacancy-free:
    answer: yes
    quote: "The Board shall fill vacancies on the Board."
    checked against: "5f82c5"
    version: "v2c4983"
  members nominate-by:
    answer: Nominating Committee
    quote: "The members shall elect the directors from a slate presented by the Nominating Committee."
    checked against: "6e4daa"
    version: "v2c4983"
  nominating-committee seats:
    answer: 3 by the President
    quote: "The President appoints the Nominating Committee."
    checked against: "4243f0"
    version: "v2c4983"
