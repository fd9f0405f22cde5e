scenario: The Council of the European Union and those around it
about:    Twenty-seven governments, a commission that alone may propose, a parliament that alone may censure. Who depends on whom?
from:     2024-12-01
until:    2034-11-30
step:     month
sources:  sources.bib

# Governments and citizens stand outside: no clause of the treaties fills a government.
bodies:
  National Governments: {count: 27, source: teu}
  Citizens:             {count: 360000000, turnout: 0.42..0.51, each: Citizen, meets: every 5 years, source: [epelections, declared]}
  Council:              {seats: 27, each: Minister, meets: monthly, term: at pleasure, rank: 2, source: teu}
  European Council:     {seats: 27, each: Head of Government, meets: quarterly, term: at pleasure, rank: 3, source: teu}
  President of the European Council: {seats: 1, each: President, term: 30 months, rank: 2, source: teu}
  Commission:           {seats: 27, each: Commissioner, meets: monthly, term: 60 months, rank: 2, source: [teu, commission2013]}
  Commission President: {office of: Commission, term: 60 months, source: teu}
  Parliament:           {seats: 720, each: Member of Parliament, meets: monthly, term: until next Citizens, rank: 1, source: [teu, parliament2023]}

clauses:
  TEU.14(3):           {means: "Citizens elect Parliament by single transferable vote, in secret", gist: "Members are elected for five years by direct universal suffrage in a free and secret ballot; the electoral act asks for proportional representation by list or single transferable vote.", source: [teu, electoralact]}
  TEU.15(2):           {means: [National Governments appoint European Council, National Governments dismiss any Head of Government], gist: "It consists of the heads of state or government, with its President and the President of the Commission.", source: teu}
  TEU.15(2)-voice:     {means: [President of the European Council sits in European Council without a vote, Commission President sits in European Council without a vote], gist: Its President and that of the Commission do not take part in votes., source: [teu, tfeu]}
  TEU.15(5):           {means: [European Council elects President of the European Council by at least 55% of all members, European Council dismisses any President by at least 55% of all members], gist: "By qualified majority, for two and a half years; for an impediment or serious misconduct it may end the term by the same procedure.", source: teu}
  TEU.15(5)-once:      {means: each President serves at most 2 consecutive terms, gist: The term is renewable once., source: teu}
  TEU.15(6):           {means: President of the European Council sets the agenda of European Council, followed: 0.5..0.9, gist: The President chairs it and drives forward its work., source: [teu, declared]}
  TEU.16(2):           {means: [National Governments appoint Council, National Governments dismiss any Minister], gist: A representative of each member state at ministerial level., source: teu}
  TEU.16(4):           {means: Council decides policy by at least 55% of all members, gist: "At least 55% of the members, fifteen at least, with at least 65% of the population; a blocking minority must have four.", source: teu}
  TEU.16(9):           {gist: "The presidency of the Council rotates among the member states, by trios for eighteen months.", aside: "a chair that comes round to everyone; no clause can take it", source: [teu, presidency2009]}
  TEU.17(2):           {means: Commission sets the agenda of Council, gist: "Acts may be adopted only on the basis of a Commission proposal, except where the treaties provide otherwise.", source: teu}
  TEU.17(5):           {gist: "From 2014 two thirds of the states in rotation, unless the European Council decides otherwise; it did, and each state has one.", aside: "the number of seats, stated under organs", source: [teu, commission2013]}
  TEU.17(6):           {means: Commission President dismisses any Commissioner, gist: A member of the Commission resigns if the President so requests., source: teu}
  TEU.17(7)-president: {means: "Parliament elects Commission President by majority of all members, from the slate of European Council", gist: "The European Council, by qualified majority and in the light of the elections, proposes one candidate; Parliament elects by a majority of its members.", source: teu}
  TEU.17(7)-members:   {means: European Council appoints Commission with the consent of Parliament, gist: "On the list agreed between Council and President-elect, and after the consent of Parliament, the European Council appoints by qualified majority.", source: teu}
  TEU.17(8):           {means: Parliament dismisses any Commissioner by two thirds, gist: "A motion of censure is carried by two thirds of the votes cast, representing a majority of the members; the Commission then resigns as a body.", source: [teu, tfeu]}
  TEU.48(4):           {means: National Governments amend these by-laws by unanimity of all members, gist: "A conference of the governments decides by common accord; all member states must ratify.", source: teu}
  TFEU.20(1):          {means: National Governments admit Citizens, gist: Every national of a member state is a citizen of the Union., source: tfeu}
  TFEU.231:            {means: Parliament decides policy by majority, gist: Save as otherwise provided Parliament acts by a majority of the votes cast., source: tfeu}
  TFEU.231-quorum:     {means: Parliament needs one third of Parliament, gist: "Its rules lay down the quorum, a third of the members.", source: [tfeu, eprules]}
  TFEU.238(1):         {gist: "Where a simple majority is asked for, it is a majority of the component members.", aside: "procedure only; the qualified majority is the rule", source: tfeu}
  TFEU.241:            {gist: The Council may ask the Commission by simple majority to submit a proposal., aside: "a request, which the Commission may refuse with reasons", source: tfeu}
  TFEU.246:            {means: European Council fills vacancies of Commission for the rest of the term, gist: "A member who leaves is replaced for the rest of the term by the Council, in agreement with the President, after consulting Parliament.", source: tfeu}

notes:
  - The second half of the double majority, 65% of the population, has no clause here; the game games/eu-council counts it, and apparat power reads it.
  - What the governments of the states do at home, and who chooses them, is outside.
