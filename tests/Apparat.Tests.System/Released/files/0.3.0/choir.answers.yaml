# What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it.
# An answer counts as long as its clause is unchanged. Delete an entry to be asked again.

who is who:
  chair: President

answers:
  # How many voting seats has the board?
  board_size:
    answer: 5-9
    quote: "The Board of Directors shall consist of five to nine directors."
    checked against: "09fc4f"
  # Who fills the seats of the board in the ordinary way?
  board_chosen_by:
    answer: members
    quote: "The members shall elect the Board of Directors at the annual meeting."
    checked against: "c26515"
  # Who can expel a member?
  expelled_by:
    answer: board
    quote: "The Board of Directors may expel a member by a majority vote."
    checked against: "3b3d7c"
  # Can the board change these rules without a vote of the members, and by what vote?
  board_amends:
    answer: silent
    checked against: ""
