scenario: The Python steering council (PEP 13)
about:    A core team elects five people every year and lets new voters in itself. Can the five change who votes, and who can get rid of them?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

attributes:
  employer: []

# The roll of the elections for 2019 to 2026: 82 to 106 voters, of whom 0.70 to 0.81 voted (data/python_council_elections.csv).
bodies:
  Core Team:        {count: 82..106, turnout: 0.7..0.81, each: Core Developer, meets: yearly, source: elections}
  Steering Council: {seats: 5, each: Council Member, meets: monthly, term: until next Core Team, rank: 1, source: pep13}
  Returns Officer:  {seats: 1, term: until next Core Team, source: pep13}

# The document has headings and no numbers; a clause is named by its heading.
clauses:
  Powers:            {means: Steering Council decides policy by majority, gist: "Broad authority over the project; a strict majority of those not abstaining passes.", source: pep13}
  Powers.delegation: {gist: They may delegate parts of their authority to other groups., aside: "to no body in particular", source: pep13}
  Powers.limits:     {gist: "They cannot change this document or the core team, except as written here.", aside: "a reminder of Membership, Ejecting and Changing", source: pep13}
  Electing.1:        {means: 1 Core Team together nominates for Steering Council, gist: A candidate is nominated by a member of the core team; anyone may nominate himself., source: pep13}
  Electing.2:        {means: "Core Team elects Steering Council by approval, from the nominations, in secret, ties by lot", gist: "Each member votes for any number of candidates, anonymously; ties are settled among the candidates or at random.", source: pep13}
  Electing.3:        {means: [Steering Council appoints Returns Officer, Returns Officer counts the votes for Steering Council], gist: A returns officer nominated by the outgoing council manages the election., source: pep13}
  Term:              {gist: "A new council is elected after each feature release, about once a year; there are no term limits.", aside: "the term, stated under organs", source: pep13}
  Vacancies.1:       {means: Steering Council fills vacancies of Steering Council for the rest of the term, gist: The council may appoint a replacement for the rest of the term., source: pep13}
  Vacancies.2:       {gist: A member who cannot be reached for a month may be replaced by the others., aside: only for those who have gone silent, source: pep13}
  Conflicts:         {means: "at most 40% of Steering Council shares an employer, fewest votes gives way", gist: "At most two of the five may work for one employer; of three elected, the lowest gives way.", source: pep13}
  Ejecting:          {means: Steering Council expels any Core Developer by two thirds, gist: "In exceptional circumstances the council may remove someone from the core team by two thirds, four of five; not while a vote of no confidence is under way.", source: pep13}
  No-confidence:     {means: "Core Team votes within 3 weeks to remove any Council Member by two thirds, on petition of 2 Core Developers", gist: "One member calls for the vote, another seconds within a week; it lasts two weeks. Two thirds of the voters remove one member or the whole council.", source: pep13}
  Membership.1:      {means: "Core Team admits Core Team by two thirds, unless Steering Council objects", gist: "Two thirds in a vote of the core team, open for a week and not vetoed by the council.", source: pep13}
  Membership.2:      {gist: "Who has contributed nothing for two years may be asked to become inactive, and loses the vote until active again.", aside: "a matter of each member, not of a vote", source: pep13}
  Changing:          {means: Core Team amends these by-laws by two thirds, gist: "Two thirds of the votes cast, in a vote of the core team open for two weeks.", source: pep13}

notes:
  - Clauses are those of December 2024. For the term of 2026 the count became a bloc method with scores; the seats and the rest stayed.
