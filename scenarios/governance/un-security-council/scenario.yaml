scenario: The Security Council of the United Nations
about:    Five members that nobody elects, ten that everybody else elects, and a judge and an officer that both must choose. Who can be kept out, and by whom?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# A member is a state; who speaks for it is its own affair. The regions are those of resolution 1991 A (XVIII).
attributes:
  region:      []
  nationality: []

bodies:
  General Assembly:  {count: 193, closed: yes, turnout: 0.95..1, each: Member State, meets: yearly, source: [charter, declared]}
  Permanent Members: {count: 5, each: Permanent Member, source: charter}
  Elected Members:   {seats: 10, each: Elected Member, term: 24 months, rank: 2, source: charter}
  Security Council:  {of: [Permanent Members, Elected Members], meets: monthly, source: charter}
  Secretary-General: {seats: 1, term: 60 months, rank: 3, source: [charter, ga11]}
  Court:             {seats: 15, each: Judge, meets: monthly, term: 108 months, rank: 1, source: statute}

clauses:
  4(2):          {means: "General Assembly admits General Assembly by two thirds, unless Security Council objects", gist: The admission of a state is effected by a decision of the Assembly upon the recommendation of the Council., source: charter}
  6:             {means: General Assembly expels any Member State by two thirds, gist: "A member that has persistently violated the principles may be expelled by the Assembly, upon the recommendation of the Council, which is left out here.", source: charter}
  18(2):         {means: General Assembly needs a majority of General Assembly, gist: "Important questions, elections to the Council among them, take two thirds of those present and voting; a majority of the members must be there for a decision (rule 67).", source: [charter, garules]}
  23(1):         {means: "General Assembly elects Elected Members by two thirds, in secret", gist: "The Assembly elects ten other members; by secret ballot and without nominations (rule 92).", source: [charter, garules]}
  23(1)-regions: {means: "at most half of Elected Members share a region, fewest votes gives way", gist: "Due regard is paid to equitable geographical distribution: five from African and Asian states, one from Eastern Europe, two from Latin America, two from Western Europe and others.", source: [charter, ga1991]}
  23(2):         {means: [half of Elected Members retire at each General Assembly, "each Elected Member serves at most 1 consecutive terms, then waits 1 year"], gist: "Elected for two years, five each year; a retiring member is not eligible for immediate re-election.", source: charter}
  24(1):         {means: Security Council decides policy by three fifths of all members, gist: "The members confer on the Council primary responsibility for peace; decisions on procedure are made by nine of fifteen votes (27(2)).", source: charter}
  27(3):         {means: Permanent Members veto decisions of Security Council, gist: "On all other matters the nine must include the concurring votes of the permanent members. One of them is enough to stop it.", source: charter}
  28(1):         {gist: The Council is so organized as to be able to function continuously; each member has a representative at the seat of the organization., aside: "no quorum: nine votes are needed however many attend", source: charter}
  30:            {gist: "The Council adopts its own rules, including the method of selecting its President; the presidency passes each month in English alphabetical order (rule 18).", aside: "a chair that comes round to everyone; no clause can take it", source: [charter, scrules]}
  97:            {means: "General Assembly elects Secretary-General by majority, from the slate of Security Council", slate followed: 0.9..1, gist: "Appointed by the Assembly upon the recommendation of the Council, which sends one name.", source: [charter, ga11, declared]}
  97-agenda:     {means: Secretary-General sets the agenda of Security Council, followed: 0..0.2, gist: "The provisional agenda is drawn up by the Secretary-General and approved by the President (rule 7). The Secretary-General may bring any threat to peace before the Council (99).", source: [charter, scrules, declared]}
  108:           {means: "General Assembly amends these by-laws by two thirds of all members, until Permanent Members confirm", gist: "Amendments are adopted by two thirds of the members and come into force when ratified by two thirds of them, all permanent members included.", source: charter}
  ICJ.3:         {means: "at most 1/15 of Court shares a nationality, fewest votes gives way", gist: No two of the fifteen may be nationals of the same state., source: statute}
  ICJ.4:         {means: "General Assembly elects Court by majority of all members, from the slate of Security Council", slate followed: 0.4..0.6, gist: "Judges are elected by Assembly and Council, each voting by itself; who has an absolute majority in both is elected (8, 10).", source: [statute, declared]}
  ICJ.13:        {means: one third of Court retires at each General Assembly, gist: "For nine years; the terms of five of the fifteen end every three years.", source: [statute, declared]}
  ICJ.18:        {means: "Court expels any Judge by at least 14/15 of all members, for cause", gist: "No member of the Court can be dismissed unless, in the unanimous opinion of the others, that member has ceased to fulfil the conditions.", source: statute}

notes:
  - The veto of each single permanent member is modelled as a veto of the five; the game games/un-security-council models it exactly.
  - A double election of the Court is modelled as an election by the Assembly, half of it on the Council's list.
