scenario: The nominating committee of ICANN
about:    A committee that names half of a board also names part of those who send its own delegates. How strong is that selection loop?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# Outside stand the regional user organisations, the managers of country domains, the constituencies of the generic names, the regional address
# registries, the engineers, and the five who together are the Empowered Community.
bodies:
  At-Large Organizations:  {count: 5, source: icann}
  Country Code Managers:   {count: 170..180, closed: yes, turnout: 0.4..0.8, each: Country Code Manager, meets: yearly, source: declared}
  Constituencies:          {count: 7, source: icann}
  Address Registries:      {count: 5, source: icann}
  Engineers:               {count: 1, source: icann}
  Empowered Community:     {count: 5, each: Decisional Participant, meets: yearly, source: icann}
  Regional Users:          {seats: 10, each: Regional User, term: 24 months, source: icann}
  Named Users:             {seats: 5, each: Named User, term: 24 months, source: icann}
  At-Large Committee:      {of: [Regional Users, Named Users], meets: monthly, source: icann}
  Elected Country Council: {seats: 15, term: 36 months, source: icann}
  Named Country Council:   {seats: 3, term: 36 months, source: icann}
  Country Council:         {of: [Elected Country Council, Named Country Council], meets: monthly, source: icann}
  Sent Names Council:      {seats: 18, term: 24 months, source: icann}
  Named Names Council:     {seats: 2, term: 24 months, source: icann}
  Names Council:           {of: [Sent Names Council, Named Names Council], meets: monthly, source: icann}
  Address Council:         {seats: 15, meets: monthly, term: 36 months, source: [icann, declared]}
  At-Large Delegates:      {seats: 5, each: At-Large Delegate, term: 12 months, source: icann}
  Constituency Delegates:  {seats: 7, each: Constituency Delegate, term: 12 months, source: icann}
  Country Delegate:        {seats: 1, term: 12 months, source: icann}
  Address Delegate:        {seats: 1, term: 12 months, source: icann}
  Engineering Delegate:    {seats: 1, term: 12 months, source: icann}
  Nominating Committee:    {of: [At-Large Delegates, Constituency Delegates, Country Delegate, Address Delegate, Engineering Delegate], meets: quarterly, source: icann}
  Nominating Chair:        {seats: 1, term: 12 months, source: icann}
  Nominated Directors:     {seats: 8, each: Nominated Director, term: 36 months, rank: 2, source: icann}
  Address Directors:       {seats: 2, each: Address Director, term: 36 months, rank: 2, source: icann}
  Country Directors:       {seats: 2, each: Country Director, term: 36 months, rank: 2, source: icann}
  Names Directors:         {seats: 2, each: Names Director, term: 36 months, rank: 2, source: icann}
  At-Large Director:       {seats: 1, term: 36 months, rank: 2, source: icann}
  President:               {seats: 1, term: 12 months, rank: 2, source: icann}
  Board:                   {of: [Nominated Directors, Address Directors, Country Directors, Names Directors, At-Large Director, President], meets: monthly, source: icann}

clauses:
  6.1:            {gist: "The Empowered Community acts through five Decisional Participants: the address, country-code and generic names organisations, the At-Large and the Governmental Advisory Committee.", aside: "who they are, stated under organs; how each decides is its own affair", source: icann}
  7.2(a)(i):      {means: Nominating Committee elects Nominated Directors by majority, gist: "Eight directors, in Seats 1 to 8, are nominated by the Nominating Committee.", source: icann}
  7.2(a)(ii):     {means: Address Council elects Address Directors by majority, gist: "Two, in Seats 9 and 10, by the Address Supporting Organization.", source: icann}
  7.2(a)(iii):    {means: Country Council elects Country Directors by majority, gist: "Two, in Seats 11 and 12, by the Country Code Names Supporting Organization.", source: [icann, declared]}
  7.2(a)(iv):     {means: Names Council elects Names Directors by three fifths of all members, gist: "Two, in Seats 13 and 14, by the Generic Names Supporting Organization, one by each house of its council.", source: [icann, declared]}
  7.2(a)(v):      {means: At-Large Committee elects At-Large Director by majority, gist: "One, in Seat 15, by the At-Large community.", source: [icann, declared]}
  7.2(a)(vi):     {means: Board elects President by majority, gist: "The President is a director ex officio; officers are elected by the Board every year (15.2).", source: icann}
  7.8:            {means: [each Nominated Director serves at most 3 consecutive terms, each Address Director serves at most 3 consecutive terms, each Country Director serves at most 3 consecutive terms, each Names Director serves at most 3 consecutive terms], gist: "Terms of three years begin in different years for different seats; nobody serves more than three in a row.", source: icann}
  7.9:            {gist: Four liaisons of advisory bodies and engineers sit with the Board without a vote., aside: "voices, not votes", source: icann}
  7.11(a):        {means: [Empowered Community dismisses any Nominated Director by three fifths of all members, Address Council dismisses any Address Director by three quarters of all seats, Country Council dismisses any Country Director by three quarters of all seats, Names Council dismisses any Names Director by three quarters of all seats, At-Large Committee dismisses At-Large Director by three quarters of all seats], gist: "A director of the Nominating Committee is removed by the Empowered Community, if three participants support it and no more than one objects; any other by those who nominated them (Annex D).", source: icann}
  7.11(a)-all:    {gist: "The whole Board but the President is recalled if four participants support it and no more than one objects (Annex D).", aside: "a harder way to the same end as 7.11(a)", source: icann}
  7.11(b):        {means: "Board dismisses any Nominated Director by three quarters of all seats, for cause", gist: "The Board itself may remove a director by three fourths of all directors, for grounds that are listed; told for the eight.", source: icann}
  7.12:           {gist: "The body that nominated a director also fills that seat if it falls vacant, for the rest of the term.", aside: "the same electors as for the seat", source: icann}
  7.17:           {means: Board needs a majority of Board, gist: A majority of all directors then in office is a quorum., source: icann}
  8.1:            {means: Board appoints Nominating Chair, gist: "The Board appoints the chair and a chair-elect of the committee, who do not vote.", source: icann}
  8.1-agenda:     {means: Nominating Chair sets the agenda of Nominating Committee, followed: 0.3..0.7, gist: The chair leads its work., source: [icann, declared]}
  8.2(e):         {means: At-Large Committee elects At-Large Delegates by majority, gist: Five voting delegates are selected by the At-Large Advisory Committee., source: icann}
  8.2(f):         {means: Constituencies appoint Constituency Delegates, gist: "Seven voting delegates are sent by the generic names: registries, registrars, large and small business, intellectual property, service providers and the non-commercial, one each.", source: icann}
  8.2(g):         {means: [Country Council elects Country Delegate by majority, Address Council elects Address Delegate by majority, Engineers appoint Engineering Delegate], gist: "One voting delegate each comes from the council of the country codes, that of the addresses, and the Internet Engineering Task Force.", source: icann}
  8.3:            {means: each At-Large Delegate serves at most 2 consecutive terms, gist: "Voting delegates serve for a year, and at most two years in a row.", source: icann}
  8.8:            {means: [Nominated Directors may not be held together with At-Large Delegates, Nominated Directors may not be held together with Constituency Delegates], gist: Nobody who serves on the committee may be selected by it., source: icann}
  9.2:            {means: Address Registries appoint Address Council, gist: The Address Council is made up as the regional registries have agreed., source: icann}
  10.3:           {means: [Country Code Managers elect Elected Country Council by plurality, Nominating Committee elects Named Country Council by majority], gist: "Three members of the council are elected in each of five regions, three are selected by the Nominating Committee.", source: icann}
  11.3:           {means: [Constituencies appoint Sent Names Council, Nominating Committee elects Named Names Council by majority], gist: "Each house of the council has representatives of its stakeholder groups and one voting appointee of the Nominating Committee.", source: icann}
  12.2(d)-region: {means: At-Large Organizations appoint Regional Users, gist: Two members of the At-Large Advisory Committee are selected by each of the five regional organisations., source: icann}
  12.2(d)-named:  {means: Nominating Committee elects Named Users by majority, gist: "Five are selected by the Nominating Committee, one from each region.", source: icann}
  15.3:           {means: Board dismisses President by two thirds of all seats, gist: "Any officer may be removed, with or without cause, by two thirds of all members of the Board.", source: icann}
  25.1:           {means: "Board amends these by-laws by two thirds of all seats, unless Empowered Community objects within 28 days", gist: "Two thirds of all directors amend a standard by-law, unless the Empowered Community rejects it.", source: icann}
  25.2:           {gist: "Fundamental by-laws, those on the Empowered Community, on removal and on amendment among them, need three fourths of all directors and the approval of the Empowered Community.", aside: "a second, harder way of amending; the one told is that of the by-laws on the committee", source: icann}

notes:
  - Clauses are those of the by-laws as amended on 1 October 2016; later amendments of single numbers are left out.
  - The two houses of the generic names council are modelled as one body, and the Empowered Community as one meeting of its five participants.
