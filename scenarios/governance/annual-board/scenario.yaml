scenario: A Delaware corporation whose whole board stands every year
about:    What can the directors do, and by when, to stay against the wish of those who own the company?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# Holders as a roll of a thousand accounts, declared; votes go by shares. The court stands outside: no clause here fills it.
bodies:
  Stockholders:      {count: 1000, turnout: 0.6..0.9, each: Stockholder, meets: yearly, source: declared}
  Board:             {seats: 9, most: 15, each: Director, meets: monthly, term: until next Stockholders, rank: 1, source: [dgcl, declared]}
  Chief Executive:   {seats: 1, term: at pleasure, rank: 1, source: [dgcl, declared]}
  Court of Chancery: {count: 1, source: dgcl}

clauses:
  109(a):         {means: Stockholders amend these by-laws by majority, gist: "Stockholders can always amend the by-laws; the board too, if the certificate of incorporation says so.", source: dgcl}
  141(a):         {means: Board decides policy by majority, gist: The business of the corporation is managed by or under the direction of the board., source: dgcl}
  141(b)-number:  {means: Board enlarges Board by majority, gist: "The number of directors is set as the by-laws say. Here, as usual, the board decides.", source: [dgcl, declared]}
  141(b)-quorum:  {means: Board needs a majority of Board, gist: "A majority of all directors is a quorum, unless certificate or by-laws say otherwise.", source: dgcl}
  141(k):         {means: Stockholders dismiss any Director by majority of all members, gist: "Any director or the whole board may be removed, with or without cause, by the holders of a majority of the shares.", source: dgcl}
  142(b):         {means: [Board appoints Chief Executive, Board dismisses Chief Executive by majority], gist: Officers are chosen as the by-laws or the board prescribe and hold office until replaced., source: dgcl}
  211(b):         {means: Board must convene Stockholders with 10 days notice, gist: A meeting of stockholders is held yearly to elect directors., source: dgcl}
  211(c):         {means: "Court of Chancery convenes Stockholders, if Board does not within 13 months", gist: "If no meeting has been held for thirteen months, the court may order one on the application of any stockholder or director.", source: dgcl}
  211(d):         {gist: Special meetings are called by the board or by whom certificate or by-laws allow., aside: nobody else is allowed here, source: dgcl}
  212(b):         {means: Stockholders vote by proxy, gist: "Each stockholder may authorise another to act by proxy, for three years at most unless it says longer.", source: dgcl}
  212(a):         {means: Stockholders vote by shares, gist: Each stockholder has one vote for each share., source: dgcl}
  216(1):         {means: Stockholders need a majority of Stockholders, gist: "A majority of the shares entitled to vote, present or by proxy, is a quorum.", source: dgcl}
  216(3):         {means: "Stockholders elect Board by plurality, from the nominations, in secret", gist: Directors are elected by a plurality of the votes of the shares present., source: dgcl}
  14a-19:         {means: Board nominates for Board, gist: "The board names its own candidates on a card that must since 2022 also show those of a holder who files in time.", source: [sec14a19, dgcl]}
  by-laws.notice: {means: "1% of Stockholders together nominate for Board, 90 days before Stockholders", gist: A holder who gives notice in time may name candidates., source: [sec14a19, declared]}
  213(a):         {means: Stockholders of at least 10 days vote, gist: "The board fixes a record date, not more than sixty nor less than ten days before the meeting.", source: dgcl}
  223(a):         {means: Board fills vacancies of Board until next Stockholders, gist: Vacancies and newly created seats may be filled by a majority of the directors in office., source: dgcl}
  228:            {gist: "Unless the certificate forbids it, holders may act by written consent without a meeting.", aside: "a shorter way to 141(k) and 216(3) for the same majority", source: dgcl}
  242(b):         {gist: A change of the certificate needs the board's proposal and a majority of the shares outstanding., aside: the by-laws are what is amended here, source: dgcl}

notes:
  - Sections are those of the General Corporation Law; where it leaves a choice, the usual one of a listed company is taken and declared.
  - Seats that the board adds and fills itself last until the next meeting of stockholders, at which the whole board stands.
