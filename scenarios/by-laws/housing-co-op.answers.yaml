# What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it and add notes.
# An answer counts until its clause changes or a new sentence bears on it. Delete an entry to be asked again.

format: 2

who is who:
  board: Board
  members: Members
  chair: Chair

answers:
  # Are there voting members besides the board?
  has_members:
    answer: yes
    quote: "The members may expel a member by a two-thirds vote at a general meeting."
    checked against: "5887a8"
    version: "veb8e02"
  # How many voting seats has the board?
  board_size:
    answer: 5
    quote: "The Board consists of five directors."
    checked against: "c2139e"
    version: "veb8e02"
  # Who fills the seats of the board in the ordinary way?
  board_chosen_by:
    answer: members
    quote: "The members shall elect the directors by secret ballot."
    checked against: "428374"
    version: "veb8e02"
  # How long is the term of an ordinary seat on the board?
  board_term:
    answer: 24
    quote: "Directors serve for a term of two years."
    checked against: "84f183 37f43a"
    version: "veb8e02"
  # Is the number of terms on the board limited?
  term_limit:
    answer: silent
    checked against: ""
    version: "veb8e02"
  # Who may put a candidate for the board forward?
  nominated_by:
    answer: silent
    checked against: ""
    version: "veb8e02"
  # Who chooses the chair?
  chair_chosen_by:
    answer: board
    quote: "The Board shall elect the Chair from among the directors."
    checked against: "f2e05f"
    version: "veb8e02"
  # Who fills a vacancy on the board?
  vacancy_filled_by:
    answer: chair
    quote: "The Chair shall fill vacancies on the Board."
    checked against: "1afa4c"
    version: "veb8e02"
  # Can the members remove somebody from the board, and by what vote?
  members_remove:
    answer: silent
    checked against: ""
    version: "veb8e02"
  # Can the board remove one of its own, and by what vote?
  board_removes:
    answer: silent
    checked against: ""
    version: "veb8e02"
  # Who decides on a new voting member?
  admitted_by:
    answer: board
    quote: "The Board admits new members."
    checked against: "061a92"
    version: "veb8e02"
  # Who can expel a member?
  expelled_by:
    answer: members
    quote: "The members may expel a member by a two-thirds vote at a general meeting."
    checked against: "5887a8"
    version: "veb8e02"
  # To whom can an expelled member appeal?
  appeal_to:
    answer: silent
    checked against: "5887a8"
    version: "veb8e02"
  # What is the quorum of a meeting of the members?
  members_quorum:
    answer: 1/2
    quote: "The quorum at a general meeting is one half of the members."
    checked against: "ee34f1"
    version: "veb8e02"
  # What is the quorum of the board?
  board_quorum:
    answer: 3
    quote: "The quorum of the Board is three directors."
    checked against: "23f947 e9d19a"
    version: "veb8e02"
  # How many members can force a meeting of the members?
  members_call_meeting:
    answer: silent
    checked against: "4225db"
    version: "veb8e02"
  # What is the least notice of the annual meeting of the members?
  notice_days:
    answer: 21
    quote: "Members shall be given at least 21 days' notice of a general meeting."
    checked against: "d97f99"
    version: "veb8e02"
  # May members vote by proxy?
  proxies:
    answer: no
    quote: "Members may not vote by proxy."
    checked against: "32b91e"
    version: "veb8e02"
  # Do the members vote on changes to these rules, and by what vote?
  members_amend:
    answer: 3/4
    quote: "The members may amend these rules by a three-quarters vote, with the consent of the Board."
    checked against: "6ca22c"
    version: "veb8e02"
  # Can the board change these rules without a vote of the members, and by what vote?
  board_amends:
    answer: silent
    checked against: ""
    version: "veb8e02"
  # Who takes over from the chair, or chooses the successor?
  chair_succeeded_by:
    answer: silent
    checked against: "f2e05f"
    version: "veb8e02"
  # Who can remove the chair?
  chair_removed_by:
    answer: silent
    checked against: "5887a8"
    version: "veb8e02"
  # Who may propose a change to these rules?
  amendment_proposed_by:
    answer: silent
    checked against: "6ca22c"
    version: "veb8e02"
  # Who else must approve a change to these rules?
  amendment_consent:
    answer: board
    quote: "The members may amend these rules by a three-quarters vote, with the consent of the Board."
    checked against: "6ca22c"
    version: "veb8e02"
  # What is the least notice of a change to these rules?
  amendment_notice:
    answer: silent
    checked against: "d97f99"
    version: "veb8e02"
  # Are some changes to these rules forbidden, or harder than others?
  amendment_limits:
    answer: silent
    checked against: ""
    version: "veb8e02"

# Marks of the sentences that the document had, by which Apparat knows the new ones.
versions:
  veb8e02: "6e7269 59eda1 061a92 5887a8 d50bfa 4225db d97f99 ee34f1 32b91e c2139e 428374 84f183 37f43a 1afa4c 23f947 e9d19a f2e05f 07b1e4 3becb8 b08460 21c2da 6ca22c"

rules:
  board admit-free:
    answer: yes
    quote: "The Board admits new members."
    checked against: "061a92"
    version: "veb8e02"
  board method:
    answer: majority
    quote: "The members shall elect the directors by secret ballot."
    checked against: "428374"
    version: "veb8e02"
  chair vacancy-free:
    answer: yes
    quote: "The Chair shall fill vacancies on the Board."
    checked against: "1afa4c"
    version: "veb8e02"
  members amend-free:
    answer: yes
    quote: "The members may amend these rules by a three-quarters vote, with the consent of the Board."
    checked against: "6ca22c"
    version: "veb8e02"
  members call-by:
    answer: chair
    quote: "The Chair may call a special general meeting."
    checked against: "4225db"
    version: "veb8e02"
  members expel-free:
    answer: yes
    quote: "The members may expel a member by a two-thirds vote at a general meeting."
    checked against: "5887a8"
    version: "veb8e02"
  members meets:
    answer: 1 year
    quote: "The annual general meeting shall be held in October."
    checked against: "d50bfa"
    version: "veb8e02"
