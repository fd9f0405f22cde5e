law:     Companies Act 2006
about:   A company limited by guarantee in England and Wales
sources: england-guarantee.bib
text of: 6 April 2021
left out: the model articles, which can also fill gaps, and charity law
special resolution: three quarters # section 283
bodies:  {Members: {each: Member}, Board: {each: Director}}
binding: [21, 168, 303, 324]

clauses:
  21:
    means:  Members amend these by-laws by three quarters
    gist:   Changing the articles takes a special resolution, which needs 75% of the votes cast (section 283).
    source: companies-act-2006
  168:
    means:  Members dismiss any Director by majority, with 28 days notice
    gist:   A simple majority at a general meeting can remove a director early. The company must be told 28 days ahead (section 312).
    source: companies-act-2006
  302:
    means:  Board calls special meetings of Members
    gist:   The directors can call the members together.
    source: companies-act-2006
  303:
    means:  5% of Members call a meeting of Members, if Board does not within 21 days
    gist:   Members with 5% of the votes can demand a meeting. If it is not called in 21 days, they can call it (sections 304 and 305).
    source: companies-act-2006
  318:
    means:  Members need 2 Members
    gist:   A general meeting can decide with two people present, unless the articles set another number.
    source: companies-act-2006
  324:
    means:  Members vote by proxy
    gist:   Every member can send somebody else to speak and vote for them.
    source: companies-act-2006
