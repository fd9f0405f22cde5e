scenario: The Apache Software Foundation
about:    Members elect the board every year, and members, not the board, let new members in. Is there any way for a board to stay?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# Members and turnout are declared; the by-laws have a number of directors only for the start, nine.
bodies:
  Members:     {count: 800..900, turnout: 0.4..0.6, each: Member, meets: yearly, source: declared}
  Board:       {seats: 9, each: Director, meets: monthly, term: until next Members, rank: 2, source: asf}
  Board Chair: {office of: Board, term: at pleasure, source: asf}
  President:   {seats: 1, term: at pleasure, rank: 1, source: asf}
  Secretary:   {seats: 1, term: at pleasure, rank: 1, source: asf}

clauses:
  3.2:          {means: "Board convenes Members, at most 13 months apart", gist: "A meeting is held annually, not more than thirteen months after the last, at which the members elect the board.", source: asf}
  3.3:          {means: 10% of Members call a meeting of Members, gist: "Special meetings are held when directed by chair, president or board, or when asked for in writing by a tenth of the members.", source: asf}
  3.7:          {means: Members of at least 10 days vote, gist: The board may fix a record date not less than ten nor more than sixty days before the meeting., source: asf}
  3.8:          {gist: A complete list of those entitled to vote lies open to every member for ten days before the meeting., aside: "a check on the roll, which 6.2.E gives to the Secretary", source: asf}
  3.9:          {means: Members need one third of Members, gist: "One third of the members entitled to vote, in person or by proxy, is a quorum.", source: asf}
  3.9-election: {means: "Members elect Board by plurality, in secret", gist: Directors are elected by a plurality of the votes of the members present or represented., source: asf}
  3.11:         {means: Members vote by proxy, gist: "Every member may authorise another to act by proxy; no proxy is valid after three years.", source: asf}
  4.1:          {means: "Members admit Members by majority, with 10 days notice", gist: "Nominated by a member, noticed ten days before, and admitted only by a majority vote of the members.", source: asf}
  4.7:          {means: Members expel any Member by two thirds, gist: No membership is ended except by two thirds of the members., source: asf}
  5.1:          {means: Board decides policy by majority, gist: The affairs of the corporation are managed by or under the direction of the board., source: asf}
  5.6:          {means: Members dismiss any Director by majority of all members, gist: "Any director or the whole board may be removed, with or without cause, by a majority of the members entitled to vote.", source: asf}
  5.7:          {means: Board fills vacancies of Board until next Members, gist: A majority of the remaining directors may fill a vacancy; the new director holds office only until the next election., source: asf}
  5.8:          {means: Board needs a majority of Board, gist: A majority of the number of directors is a quorum., source: asf}
  6.1:          {means: [Board elects President by majority, Board elects Secretary by majority, Board dismisses President by majority, Board dismisses Secretary by majority], gist: The officers are elected by the board., source: asf}
  6.1-chair:    {means: [Board elects Board Chair by majority, Board Chair serves at the pleasure of Board], gist: A chair may be elected by the board., source: asf}
  6.2.E:        {means: Secretary keeps the roll of Members, gist: The Secretary has charge of the records of members., source: asf}
  6.3:          {gist: The board may set up project committees with an officer as chair., aside: "projects, whose committers come to be nominated as members in practice", source: asf}

notes:
  - Clauses are those of the by-laws as published by the foundation; how ballots are counted in practice (a ranked method for several seats) is not in them.
