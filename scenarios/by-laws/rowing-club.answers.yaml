# What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it and add notes.
# An answer counts until its clause changes or a new sentence bears on it. Delete an entry to be asked again.

format: 2

who is who:
  board: Committee
  members: Members
  chair: Chair

answers:
  # Are there voting members besides the board?
  has_members:
    answer: yes
    quote: "Members may vote by proxy."
    checked against: "65f4e2"
    version: "vcdd4dc"
  # How many voting seats has the board?
  board_size:
    answer: 7
    quote: "The Committee consists of seven members."
    checked against: "61c856 7d5821"
    version: "vcdd4dc"
  # Who fills the seats of the board in the ordinary way?
  board_chosen_by:
    answer: members
    quote: "The members shall elect the Committee at the annual general meeting."
    checked against: "75966d 808088"
    version: "vcdd4dc"
  # How long is the term of an ordinary seat on the board?
  board_term:
    answer: 12
    quote: "Committee members serve for a term of one year."
    checked against: "75966d 808088"
    version: "vcdd4dc"
  # Is the number of terms on the board limited?
  term_limit:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # Who may put a candidate for the board forward?
  nominated_by:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # Who chooses the chair?
  chair_chosen_by:
    answer: board
    quote: "The Committee shall elect a Chair, a Secretary and a Treasurer from among its members."
    checked against: "8238e2"
    version: "vcdd4dc"
  # Who fills a vacancy on the board?
  vacancy_filled_by:
    answer: board
    quote: "The Committee may fill any vacancy on the Committee."
    checked against: "fa1fb6"
    version: "vcdd4dc"
  # Can the members remove somebody from the board, and by what vote?
  members_remove:
    answer: silent
    checked against: "31b42a"
    version: "vcdd4dc"
  # Can the board remove one of its own, and by what vote?
  board_removes:
    answer: majority
    quote: "The Committee may remove a Committee member by a majority vote."
    checked against: "31b42a"
    version: "vcdd4dc"
  # Who decides on a new voting member?
  admitted_by:
    answer: automatic
    quote: "Any person may become a member by paying the annual subscription."
    checked against: "8073cb"
    version: "vcdd4dc"
  # Who can expel a member?
  expelled_by:
    answer: board
    quote: "The Committee may expel a member by a majority vote."
    checked against: "ff352b"
    version: "vcdd4dc"
  # To whom can an expelled member appeal?
  appeal_to:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # What is the quorum of a meeting of the members?
  members_quorum:
    answer: 8
    quote: "The quorum at a general meeting is eight members."
    checked against: "ff89e3"
    version: "vcdd4dc"
  # What is the quorum of the board?
  board_quorum:
    answer: 3
    quote: "The quorum of the Committee is three."
    checked against: "253b47 4276a0"
    version: "vcdd4dc"
  # How many members can force a meeting of the members?
  members_call_meeting:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # What is the least notice of the annual meeting of the members?
  notice_days:
    answer: 14
    quote: "Members shall be given at least 14 days' notice of a general meeting."
    checked against: "98447e"
    version: "vcdd4dc"
  # May members vote by proxy?
  proxies:
    answer: yes
    quote: "Members may vote by proxy."
    checked against: "65f4e2"
    version: "vcdd4dc"
  # Do the members vote on changes to these rules, and by what vote?
  members_amend:
    answer: majority
    quote: "These rules may be amended by a majority of the members present at a general meeting."
    checked against: "73d170"
    version: "vcdd4dc"
  # Can the board change these rules without a vote of the members, and by what vote?
  board_amends:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # Who takes over from the chair, or chooses the successor?
  chair_succeeded_by:
    answer: silent
    checked against: "fa1fb6 75966d"
    version: "vcdd4dc"
  # Who can remove the chair?
  chair_removed_by:
    answer: silent
    checked against: "31b42a"
    version: "vcdd4dc"
  # Who may propose a change to these rules?
  amendment_proposed_by:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # Who else must approve a change to these rules?
  amendment_consent:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # What is the least notice of a change to these rules?
  amendment_notice:
    answer: silent
    checked against: ""
    version: "vcdd4dc"
  # Are some changes to these rules forbidden, or harder than others?
  amendment_limits:
    answer: silent
    checked against: "73d170"
    version: "vcdd4dc"

# Marks of the sentences that the document had, by which Apparat knows the new ones.
versions:
  vcdd4dc: "322ed9 ed8756 e69fe8 8073cb ff779d ff352b c5fb06 98447e ff89e3 65f4e2 61c856 7d5821 75966d 808088 fa1fb6 253b47 4276a0 31b42a 8238e2 70f08c 3d085f 22dbb7 34e9e8 73d170 d0c519"

rules:
  automatic admit-free:
    answer: yes
    quote: "Any person may become a member by paying the annual subscription."
    checked against: "8073cb"
    version: "vcdd4dc"
  board expel-free:
    answer: yes
    quote: "The Committee may expel a member by a majority vote."
    checked against: "ff352b"
    version: "vcdd4dc"
  board method:
    answer: majority
    quote: "The members shall elect the Committee at the annual general meeting."
    checked against: "75966d 808088"
    version: "vcdd4dc"
  board remove-free:
    answer: yes
    quote: "The Committee may remove a Committee member by a majority vote."
    checked against: "31b42a"
    version: "vcdd4dc"
  board vacancy-free:
    answer: yes
    quote: "The Committee may fill any vacancy on the Committee."
    checked against: "fa1fb6"
    version: "vcdd4dc"
  members amend-free:
    answer: yes
    quote: "These rules may be amended by a majority of the members present at a general meeting."
    checked against: "73d170"
    version: "vcdd4dc"
  members amend-needs:
    answer: nobody
    quote: "These rules may be amended by a majority of the members present at a general meeting."
    checked against: "73d170"
    version: "vcdd4dc"
  members meets:
    answer: 1 year
    quote: "The annual general meeting shall be held in March of each year."
    checked against: "c5fb06"
    version: "vcdd4dc"
  members wait:
    answer: none
    checked against: "1ad37f"
    version: "vcdd4dc"
  members call-by:
    answer: nobody
    checked against: "1ad37f"
    version: "vcdd4dc"
