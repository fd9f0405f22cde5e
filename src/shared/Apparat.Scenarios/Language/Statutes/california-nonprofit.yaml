law:     California Corporations Code
about:   A non-profit public benefit corporation in California
sources: california-nonprofit.bib
text of: 1 January 2026
left out: corporations that are not for public benefit (mutual benefit, religious), amending the by-laws, terms, expulsion, directors whom a class or a designator chooses, and the powers of the courts and the Attorney General
bodies:  {Members: {each: Member}, Board: {each: Director}}
# Section 5151(e) lets by-laws ask for a larger majority than 5222(a)(3) does, but not than 5222(a)(1) and (2).
binding: [5211(c), 5222(a), 5222(a)(1), 5510(e)]
exceptions:
  5222(a)(1): {to: 5222(a), members below: 50}
  5222(a)(3): {to: 5222(a), members below: 1}

clauses:
  5211(a)(1):
    means:  2 Directors call a meeting of Board
    gist:   Two directors can call the board together.
    source: california-corporations-code
  5211(a)(7):
    means:  Board needs a majority of Board
    gist:   The board can decide if directors for more than half of its seats are present.
    source: california-corporations-code
  5211(c):
    means:  Board does not vote by proxy
    gist:   Directors cannot let somebody else vote for them.
    source: california-corporations-code
  5222(a):
    means:  Members dismiss any Director by majority
    gist:   The members can remove directors without giving a reason. With fewer than 50 members, it takes a majority of all of them.
    source: california-corporations-code
  5222(a)(1):
    means:  Members dismiss any Director by majority of all members
    gist:   Where there are fewer than 50 members, a majority of all of them can remove directors without giving a reason.
    source: california-corporations-code
  5222(a)(3):
    means:  Board dismisses any Director by majority of all members
    gist:   Where there are no members, a majority of the directors in office can remove directors without giving a reason.
    source: california-corporations-code
  5224(a):
    means:  Board fills vacancies of Board
    gist:   The board can fill its own vacancies. If a director was removed, the members fill that seat.
    source: california-corporations-code
  5510(e):
    means:  [Board calls special meetings of Members, 5% of Members call a meeting of Members]
    gist:   The board can call a special meeting of the members, and so can 5% of the members.
    source: california-corporations-code
  5512(a):
    means:  Members need one third of Members
    gist:   A members' meeting can decide if a third of the votes are there, counting proxies.
    source: california-corporations-code
  5613(a):
    means:  Members vote by proxy
    gist:   Members can let somebody else vote for them, unless the by-laws limit this.
    source: california-corporations-code
