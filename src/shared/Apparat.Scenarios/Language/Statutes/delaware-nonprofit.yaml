law:     Delaware General Corporation Law
about:   A non-profit (nonstock) corporation in Delaware
sources: delaware-nonprofit.bib
text of: 2010 or later (undated copies)
left out: the board's quorum, the removal of directors and vacancies (sections 141 and 223), and the certificate of incorporation
bodies:  {Members: {each: Member}, Board: {each: Director}}

clauses:
  109(a):
    means:  Members amend these by-laws by majority of those present
    gist:   The voting members can change the by-laws. A majority of those present decides (section 215).
    source: [dgcl-109, dgcl-215]
  215(b):
    means:  Members vote by proxy
    gist:   Members can let somebody else vote for them.
    source: dgcl-215
  215(c)(1):
    means:  Members need one third of Members
    gist:   A members' meeting can decide if a third of the members take part.
    source: dgcl-215
  215(c)(3):
    means:  Members elect Board by plurality
    gist:   The candidates with the most votes are elected to the governing body.
    source: dgcl-215
