answers:
  board_size:
    answer: "7"
    quote: "The Board shall consist of seven directors."
  board_quorum:
    answer: "4"
    quote: "Four directors are a quorum of the Board."
  board_removes:
    answer: majority
    quote: "The Board may remove a director by a majority vote."
  vacancy_filled_by:
    answer: board
    quote: "The Board shall fill any vacancy on the Board."
