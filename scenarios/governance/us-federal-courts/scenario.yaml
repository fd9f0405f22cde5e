scenario: The federal courts of the United States
about:    One person names the judges, one body consents, and judges serve for life. How fast can a president change the courts?
from:     2025-01-20
until:    2065-01-19
step:     month
sources:  sources.bib

bodies:
  Voters:            {count: 155000000, turnout: 0.6..0.67, each: Voter, meets: every 4 years, source: declared}
  President:         {seats: 1, term: until next Voters, rank: 2, source: constitution}
  Vice President:    {seats: 1, term: until next Voters, rank: 1, source: constitution}
  State Executives:  {count: 50, source: constitution}
  Senate:            {seats: 100, each: Senator, meets: monthly, term: 72 months, rank: 1, source: constitution}
  House:             {seats: 435, each: Representative, meets: monthly, term: 24 months, rank: 1, source: [constitution, usc]}
  Supreme Court:     {seats: 9, each: Justice, meets: monthly, term: for life, rank: 1, turnover: "0.003..0.007 [declared]", source: [constitution, usc]}
  Courts of Appeals: {seats: 179, each: Circuit Judge, meets: monthly, term: for life, rank: 0.5, turnover: "0.003..0.007 [declared]", source: [constitution, usc]}
  District Courts:   {seats: 677, each: District Judge, meets: monthly, term: for life, rank: 0.25, turnover: "0.003..0.007 [declared]", source: [constitution, usc]}

clauses:
  I.2.1:           {means: Voters elect House by plurality, gist: Members are chosen every second year by the people of the states., source: constitution}
  I.2.4:           {means: Voters fill vacancies of House for the rest of the term, gist: Writs of election are issued to fill vacancies., source: constitution}
  I.2.5:           {gist: The House has the sole power of impeachment., aside: "the accusation; the Senate's two thirds are what removes", source: constitution}
  I.3.6:           {means: "Senate dismisses any Justice, any Circuit Judge, any District Judge by two thirds, for cause", gist: The Senate tries impeachments; nobody is convicted without two thirds of the members present., source: constitution}
  I.3.6-president: {means: "Senate dismisses President, Vice President by two thirds, for cause", gist: "The same holds for President and Vice President; when the President is tried the Chief Justice presides.", source: constitution}
  I.3.2:           {means: one third of Senate retires at each Voters, gist: One third is chosen every second year., source: constitution}
  I.3.4:           {means: Vice President only breaks ties in Senate, gist: "The Vice President presides over the Senate, with no vote unless it is equally divided.", source: constitution}
  I.5.2:           {means: [Senate expels any Senator by two thirds, House expels any Representative by two thirds], gist: "Each house may, with two thirds, expel a member.", source: constitution}
  I.5.1:           {means: [Senate needs a majority of Senate, House needs a majority of House], gist: A majority of each is a quorum., source: constitution}
  II.1:            {means: "Voters elect President, Vice President by plurality", gist: "Electors chosen in the states elect for four years; the count by electors is games/us-electoral-college.", source: constitution}
  II.2.2:          {means: "President appoints Supreme Court, Courts of Appeals, District Courts with the consent of Senate", gist: "He shall nominate, and by and with the advice and consent of the Senate appoint, judges of the Supreme Court and all other officers of the United States.", source: constitution}
  II.2.3:          {gist: "The President may fill vacancies that happen during a recess, until the end of the next session.", aside: "since 2014 only in long recesses; no recess is told here", source: constitution}
  III.1:           {gist: Judges hold their offices during good behaviour., aside: "the term, stated under organs", source: constitution}
  28.371:          {gist: "At sixty-five with fifteen years of service, down to seventy with ten, a judge may retire or take senior status, which empties the seat.", aside: told as turnover, source: usc}
  28.44:           {gist: Congress fixes the number of judges., aside: "the number of seats, stated under organs", source: usc}
  XVII:            {means: Voters elect Senate by plurality, gist: Two from each state elected by its people for six years., source: constitution}
  XVII.2:          {means: State Executives fill vacancies of Senate until next Voters, gist: "The legislature of a state may empower its executive to appoint until the people fill the vacancy.", source: constitution}
  XXV.1:           {means: Vice President steps up to President, gist: "If the President is removed, dies or resigns, the Vice President becomes President.", source: constitution}
  XXII.1:          {means: President serves at most 2 terms in all, gist: No person is elected more than twice., source: constitution}

notes:
  - No office here is filled by those it names, so there is no selection loop. The courts change only as fast as seats fall vacant (data/).
