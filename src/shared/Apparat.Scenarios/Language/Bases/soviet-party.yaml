# A ruling party on the Soviet pattern. A case adds its title, days, people, issues, branches and question.
# Stored scenarios name this file, so other bodies, clauses or numbers need another name. The sizes are those of the Soviet party in 1985.
step: month

bodies:
  Regional Secretaries: {seats: 160, leads branches: yes, rank: 0.25, pool: [Regional Secretaries], source: declared}
  Party Congress:       {counted: yes, seats: 5000, meets: every 5 years, source: declared}
  Central Committee:    {seats: 319, starts full: yes, meets: half-yearly, term: until next Party Congress, rank: 0.5, pool: [Committee Candidates, Regional Secretaries, Ministers], closed: yes, source: declared}
  Committee Candidates: {seats: 151, term: until next Party Congress, rank: 0.375, pool: [Regional Secretaries, Ministers], source: declared}
  Politburo:            {seats: 10, term: until next Central Committee, rank: 1, pool: [Central Committee], closed: yes, source: declared}
  Politburo Candidates: {seats: 6, term: until next Central Committee, rank: 0.75, pool: [Central Committee], closed: yes, source: declared}
  Secretariat:          {seats: 9, term: until next Central Committee, rank: 0.75, pool: [Central Committee], closed: yes, source: declared}
  General Secretary:    {office of: Secretariat, term: until next Central Committee, pool: [Secretariat], closed: yes, source: declared}
  Government:           {seats: 4, rank: 0.75, pool: [Politburo, Central Committee], closed: yes, term: at pleasure, source: declared}
  Premier:              {office of: Government, pool: [Government], closed: yes, term: at pleasure, source: declared}
  Ministers:            {seats: 85, rank: 0.375, pool: [Ministers], source: declared}

other eligible people: {number: 900, called: a cadre, source: declared}
branches:              {called: Region, loyalties: 0.2..0.8, source: declared}

# A leader's prestige grows with two columns of the table of people.
traits:
  faction leaders:
    prestige:   {base: 0.05..0.2, plus: {years_in_politburo: 0..0.01, organisations_led: 0..0.1}, low: 0.02, high: 1, source: declared}
    competence: {base: "normal(0, 0.5)", source: declared}
    capacity:   {base: "lognormal(1, 0.4)", source: declared}
  other eligible people:
    prestige:   {base: 0.02..0.15, source: declared}
    competence: {base: "normal(0, 0.5)", source: declared}

clauses:
  delegates:        {means: Regional Secretaries choose Party Congress by delegation, followed: "beta(5, 2)", source: declared}
  committee:        {means: "Party Congress elects Central Committee from the slate of Secretariat, in secret", slate followed: "beta(3, 3)", source: declared}
  candidates:       {means: "Party Congress elects Committee Candidates from the slate of Secretariat, in secret", slate followed: "beta(3, 3)", source: declared}
  step-up:          Committee Candidates step up to Central Committee [declared]
  no-vote:          {means: [Committee Candidates sit in Central Committee without a vote, Committee Candidates may not be held together with Central Committee, Politburo Candidates sit in Politburo without a vote, Politburo Candidates may not be held together with Politburo], source: declared}
  top:              {means: "Central Committee elects Politburo, Politburo Candidates, Secretariat by majority", source: declared}
  first:            {means: "Central Committee elects General Secretary by majority, from Secretariat", source: declared}
  pleasure:         General Secretary serves at the pleasure of Central Committee [declared]
  recall:           {means: "Central Committee dismisses Politburo, Politburo Candidates, Secretariat by majority", source: declared}
  expulsion:        Central Committee expels Central Committee by two thirds [declared]
  committee.recall: Central Committee dismisses Central Committee by two thirds [declared]
  appoint:          {means: Secretariat appoints Regional Secretaries, followed: 0.4..0.9, source: declared}
  dismiss:          Secretariat dismisses Regional Secretaries [declared]
  files:            {means: "Secretariat controls the files of Regional Secretaries, Committee Candidates, Central Committee", source: declared}
  plenum.agenda:    {means: Secretariat sets the agenda of Central Committee, followed: 0.2..0.8, source: declared}
  bureau.agenda:    {means: General Secretary sets the agenda of Politburo, followed: 0.2..0.8, source: declared}
  press:            {means: Secretariat publishes for Regional Secretaries, followed: 0.2..0.8, source: declared}
  policy:           Politburo decides policy by majority [declared]
  government:       Politburo elects Government by majority [declared]
  premier:          {means: "Politburo elects Premier by majority, from Government", source: declared}
  premier.recall:   {means: "Politburo dismisses Government, Premier by majority", source: declared}
  ministers:        {means: Premier appoints Ministers, followed: 0.2..0.8, source: declared}
  ministers.recall: Premier dismisses Ministers [declared]
  factions:         Party Congress forbids factions [declared]
  censure:          Central Committee censures Central Committee [declared]
  deviations:       Central Committee condemns deviations [declared]
  bureau.posts:     {means: "those who leave Politburo also leave Secretariat, Government, Premier", source: declared}
  committee.posts:  {means: "those who leave Central Committee also leave Politburo, Politburo Candidates, Secretariat, Government, Premier", source: declared}
  bureau.first:     Politburo dismisses General Secretary by majority [declared]
  appeal:           Central Committee overturns decisions of Politburo by majority [declared]

behaviour: {as in: ruling-party}

outcomes:
  heads(X):   X sits in General Secretary [declared]
  defeats(X): X sits in Politburo and no other living contender does [declared]
  out(X):     X does not sit in Politburo [declared]

measures:
  - patronage of each contender in Central Committee
  - patronage of each contender in Regional Secretaries
  - patronage of each contender in Politburo

question:
  office:        General Secretary
  decisive body: Central Committee
  prize:         Politburo
  main outcome:  defeats
  fall:          out
