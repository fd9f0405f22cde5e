scenario: A council that can act before those who elect it
about:    Twelve signers may change the code at once if nine agree, and nine may also throw out and replace the others. Who controls them?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# Holders of tokens as a roll of delegates, declared; votes go by tokens. The foundation stands outside.
bodies:
  Token Holders:    {count: 20000..60000, turnout: 0.05..0.2, each: Token Holder, meets: half-yearly, source: declared}
  Security Council: {seats: 12, each: Council Member, meets: monthly, term: 12 months, rank: 1, source: arbitrum}
  Foundation:       {count: 1, source: arbitrum}

# The document has sections and no finer numbers; a clause is named by its section and matter.
clauses:
  2.vote:           {means: Token Holders vote by shares, gist: "Votes count by the tokens delegated.", source: arbitrum}
  2.gate:           {gist: A proposal needs an address with a million votable tokens., aside: "a threshold in tokens, which no roll of holders tells", source: arbitrum}
  2.constitutional: {means: Token Holders amend these by-laws by majority, gist: "More in favour than against, and half of the delegated tokens taking part, within a floor and a cap.", source: arbitrum}
  3.emergency:      {means: Security Council decides policy by three quarters of all seats, gist: Nine of twelve may act at once in an emergency., source: arbitrum}
  3.routine:        {gist: "Nine of twelve may also act without an emergency; then the waiting periods of a passed proposal run.", aside: the same nine under a delay, source: arbitrum}
  4.cohorts:        {means: half of Security Council retires at each Token Holders, gist: "Twelve members in two cohorts of six; each election replaces one.", source: arbitrum}
  4.nominee:        {means: "0.1% of Token Holders together nominate for Security Council", gist: A candidate needs the support of a tenth of a percent of the votable tokens., source: arbitrum}
  4.election:       {means: "Token Holders elect Security Council by plurality, from the nominations", gist: "The six with the most votes; a vote weighs less the later it is cast.", source: arbitrum}
  4.compliance:     {gist: The foundation removes candidates who fail its compliance check., aside: "a filter on candidates, which no sentence here can say", source: arbitrum}
  4.entities:       {means: "at most one quarter of Security Council shares an employer", gist: "Not more than three of one entity should be elected: a recommendation.", source: arbitrum}
  4.removal-vote:   {means: "Token Holders dismiss any Council Member by at least 5/6", gist: "A tenth of the votable tokens taking part, and five sixths of the votes in favour.", source: arbitrum}
  4.removal-inside: {means: Security Council dismisses any Council Member by three quarters of all seats, gist: Or nine of the council., source: arbitrum}
  4.replacement:    {means: "Security Council fills vacancies of Security Council for the rest of the term, by three quarters of all seats", gist: "A seat so emptied stays empty until it is next elected, unless nine of the council replace the member.", source: arbitrum}

attributes:
  employer: []

notes:
  - The snapshot is of 2026; the constitution is changed by votes of its holders.
