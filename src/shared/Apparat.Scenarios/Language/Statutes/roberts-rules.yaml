law:     Robert's Rules of Order
about:   A society that has adopted Robert's Rules of Order
sources: roberts-rules.bib
text of: 1915, not the current edition
left out: nominations, the agenda, proxies, vacancies, removal from office and discipline
bodies:  {Members: {each: Member}, Board: {each: Director}}

clauses:
  64:
    means:  [Members need a majority of Members, Board needs a majority of Board]
    gist:   Without a rule of its own, a society or board can decide only if more than half of its members are present.
    source: [robert-1915-64, robert-parliamentary-practice]
  68:
    means:  Members amend these by-laws by two thirds
    gist:   Changing the by-laws takes two thirds of the votes after notice at the meeting before, or else a majority of all members.
    source: robert-1915-68
