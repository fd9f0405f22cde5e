scenario: A registered association under the German Civil Code, with two articles of its own
about:    What do rules look like under which no insider can take over, and what do they still leave open?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# A membership of ordinary size, declared; the law has none. The court stands outside: no clause here fills it.
bodies:
  Members:     {count: 80..200, turnout: 0.2..0.4, each: Member, meets: yearly, source: declared}
  Board:       {seats: 5, each: Director, meets: monthly, term: until next Members, rank: 1, turnover: "0.005..0.02 [declared]", source: [bgb, declared]}
  Local Court: {count: 1, source: bgb}

clauses:
  26(1):           {gist: The association must have a board; it represents the association in and out of court., aside: "that there is a board, stated under organs", source: bgb}
  27(1):           {means: Members elect Board by majority, gist: The board is appointed by a resolution of the meeting of members., source: bgb}
  27(2):           {means: Members dismiss any Director by majority, gist: "The appointment may be revoked at any time; the articles may require a serious reason.", source: bgb}
  28:              {means: Board decides policy by majority, gist: A board with several members votes by the same rules as a meeting of members., source: bgb}
  29:              {means: Local Court fills vacancies of Board until next Members, gist: "If board members are missing and it is urgent, any interested person can ask the local court to appoint some until the gap is filled.", source: bgb}
  32(1):           {means: Members decide policy by majority, gist: What is not the board's business is settled by resolution in a meeting of the members; the majority of the votes cast decides., source: bgb}
  33(1):           {means: Members amend these by-laws by three quarters, gist: A resolution that changes the articles needs three quarters of the votes cast., source: bgb}
  33(1)-purpose:   {gist: To change the purpose of the association all members must agree., aside: "the purpose, which no clause here speaks of", source: bgb}
  36:              {means: Board must convene Members, gist: A meeting is to be called in the cases the articles lay down and when the interest of the association requires it., source: bgb}
  37(1):           {means: 10% of Members call a meeting of Members, gist: "A meeting is to be called when the part of the members named in the articles, or lacking that a tenth, asks for it in writing with purpose and reasons.", source: bgb}
  37(2):           {gist: "If the request is not met, the local court may empower the members who made it to call the meeting.", aside: the means by which 37(1) is enforced, source: bgb}
  38:              {gist: "Membership cannot be transferred or inherited; its rights cannot be left to another to exercise.", aside: no proxies and no trade in votes, source: bgb}
  39(1):           {gist: Members may leave., aside: not a power over others, source: bgb}
  58:              {gist: "The articles shall provide for entry and exit, dues, how the board is formed, and when and how the meeting is called.", aside: left to each association; two such articles follow, source: bgb}
  articles.vote:   {means: Members of at least 90 days vote, source: declared}
  articles.quorum: {means: Board needs a majority of Board, source: declared}

notes:
  - Sizes, turnout and the two articles are declared; all other clauses are the law's own defaults, most of which articles may replace (section 40).
