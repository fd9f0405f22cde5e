law:     German Civil Code (BGB)
about:   A registered association (e.V.) in Germany
sources: germany-ev.bib
text of: 10 May 2012
left out: changes of purpose, appointments by a court, and case law
bodies:  {Members: {each: Member}, Board: {each: Director}}

clauses:
  27(1):
    means:  Members elect Board by majority
    gist:   The members' meeting chooses the board.
    source: bgb-2012
  27(2):
    means:  Members dismiss any Director by majority
    gist:   Members of the board can be removed at any time. The by-laws may require a serious reason.
    source: bgb-2012
  33(1):
    means:  Members amend these by-laws by three quarters
    gist:   Changing the by-laws takes three quarters of the votes cast.
    source: bgb-2012
  37:
    means:  10% of Members call a meeting of Members
    gist:   A tenth of the members can demand a meeting, unless the by-laws name another share. A court can let them call it themselves.
    source: bgb-2012
  38:
    means:  Members do not vote by proxy
    gist:   Members cannot hand their rights to somebody else, unless the by-laws allow it (section 40).
    source: bgb-2012
  41:
    means:  Members dissolve the organisation by three quarters
    gist:   Dissolving the association takes three quarters of the votes cast.
    source: bgb-2012
