# A check of the simulation: see README.md. soviet-party has the bodies, clauses and traits, which follow cpsu-1953/recorded.yaml.
scenario: The Chinese Communist Party, from the Eleventh Congress to the Twelfth
about:    Hua Guofeng chairs the party, the government and the army. Does he keep his posts?
based on: soviet-party
from:     1977-08-19
until:    1982-12-31
tables:   {people: people.csv}

# An empty value removes what this party does not have.
bodies:
  Regional Secretaries:
  Secretariat:
  General Secretary:
  Provincial Secretaries: {seats: 29, leads branches: yes, rank: 0.25, pool: [Provincial Secretaries], source: declared}
  Party Congress:         {seats: 1510, meets: {dates: [1982-08-19], statute: every 5 years}}
  Central Committee:      {seats: 201, pool: [Committee Candidates, Provincial Secretaries, Ministers, Commanders]}
  Committee Candidates:   {seats: 132, pool: [Provincial Secretaries, Ministers, Commanders]}
  Politburo:              {seats: 23}
  Politburo Candidates:   {seats: 3}
  Standing Committee:     {seats: 5, term: until next Central Committee, rank: 1, pool: [Politburo], closed: yes, source: declared}
  Chairman:               {office of: Standing Committee, term: until next Central Committee, pool: [Standing Committee], closed: yes, source: declared}
  Personnel Office:       {seats: 1, rank: 0.75, pool: [Central Committee], closed: yes, turnover: 0, source: declared}
  Government:             {seats: 7}
  Ministers:              {seats: 37}
  Military Commission:    {seats: 6, rank: 0.75, term: until next Central Committee, pool: [Politburo], closed: yes, source: declared}
  Military Chairman:      {office of: Military Commission, term: until next Central Committee, pool: [Military Commission], closed: yes, source: declared}
  Commanders:             {seats: 30, rank: 0.375, pool: [Commanders], source: declared}

# Three issues, as for Stalin and Khrushchev. Only the first was public in August 1977; on the others all draw from one prior.
issues:
  Mao's line:        {value: 0, down: revise Mao's decisions, up: uphold whatever Mao decided, source: declared}
  Plan or market:    {value: 0, source: declared}
  Centre or regions: {value: 0, source: declared}

contenders: {people: [Hua Guofeng, Ye Jianying, Deng Xiaoping, Li Xiannian, Wang Dongxing], source: declared}
branches:
  number:   29
  called:   Province
  members:  1200000
  leanings: {Hua Guofeng: 0.04..0.16, Ye Jianying: 0.04..0.16, Deng Xiaoping: 0.04..0.16, Li Xiannian: 0.02..0.08, Wang Dongxing: 0.02..0.08}

traits:
  faction leaders:
    Mao's line:        {base: -0.05..0.05, plus: {for_mao_line: 0.7..0.95}, source: declared}
    Plan or market:    {base: "normal(0, 0.4) within -1..1", source: declared}
    Centre or regions: {base: "normal(0, 0.4) within -1..1", source: declared}
  other eligible people:
    Mao's line:        {base: "normal(0, 0.4) within -1..1", source: declared}
    Plan or market:    {base: "normal(0, 0.4) within -1..1", source: declared}
    Centre or regions: {base: "normal(0, 0.4) within -1..1", source: declared}

# Each rests on something done before August 1977, but we picked them knowing the later camps.
loyalties:
  - {from: Wang Dongxing, to: Hua Guofeng, strength: 0.4..0.8, source: declared} # the arrests of October 1976
  - {from: Ye Jianying, to: Hua Guofeng, strength: 0.4..0.8, source: declared} # the same
  - {from: Ji Dengkui, to: Hua Guofeng, strength: 0.4..0.8, source: declared}
  - {from: Wu De, to: Hua Guofeng, strength: 0.4..0.8, source: declared}
  - {from: Chen Xilian, to: Hua Guofeng, strength: 0.4..0.8, source: declared}
  - {from: Guo Yufeng, to: Hua Guofeng, strength: 0.4..0.8, source: declared}
  - {from: Ye Jianying, to: Deng Xiaoping, strength: 0.4..0.8, source: declared} # pressed for his return
  - {from: Liu Bocheng, to: Deng Xiaoping, strength: 0.4..0.8, source: declared} # the Second Field Army
  - {from: Xu Shiyou, to: Deng Xiaoping, strength: 0.4..0.8, source: declared} # pressed for his return
  - {from: Wei Guoqing, to: Deng Xiaoping, strength: 0.4..0.8, source: declared} # the same
  - {from: Hu Yaobang, to: Deng Xiaoping, strength: 0.4..0.8, source: declared} # purged with him in 1976

clauses:
  first:
  bureau.first:
  delegates:         {means: Provincial Secretaries choose Party Congress by delegation, followed: "beta(5, 2)", source: declared}
  committee:         {means: "Party Congress elects Central Committee from the slate of Personnel Office, in secret", slate followed: "beta(3, 3)", source: declared}
  candidates:        {means: "Party Congress elects Committee Candidates from the slate of Personnel Office, in secret", slate followed: "beta(3, 3)", source: declared}
  top:               {means: "Central Committee elects Politburo, Politburo Candidates, Standing Committee, Military Commission by majority", source: declared}
  chairs:            {means: "Central Committee elects Chairman, Military Chairman by majority", source: declared}
  pleasure:          {means: [Chairman serves at the pleasure of Central Committee, Military Chairman serves at the pleasure of Central Committee], source: declared}
  recall:            {means: "Central Committee dismisses Politburo, Politburo Candidates, Standing Committee, Military Commission by majority", source: declared}
  office:            Politburo elects Personnel Office by majority [declared]
  office.recall:     Politburo dismisses Personnel Office by majority [declared]
  appoint:           {means: Personnel Office appoints Provincial Secretaries, followed: 0.4..0.9, source: declared}
  dismiss:           Personnel Office dismisses Provincial Secretaries [declared]
  files:             {means: "Personnel Office controls the files of Provincial Secretaries, Committee Candidates, Central Committee", source: declared}
  plenum.agenda:     {means: Chairman sets the agenda of Central Committee, followed: 0.2..0.8, source: declared}
  bureau.agenda:     {means: Chairman sets the agenda of Politburo, followed: 0.2..0.8, source: declared}
  press:             {means: Chairman publishes for Provincial Secretaries, followed: 0.2..0.8, source: declared}
  commanders:        {means: Military Chairman appoints Commanders, followed: 0.2..0.8, source: declared}
  commanders.recall: Military Chairman dismisses Commanders [declared]
  bureau.posts:      {means: "those who leave Politburo also leave Standing Committee, Government, Premier, Military Commission", source: declared}
  committee.posts:   {means: "those who leave Central Committee also leave Politburo, Politburo Candidates, Standing Committee, Government, Premier, Military Commission, Personnel Office", source: declared}
  bureau.chair:      Politburo dismisses Chairman by majority [declared]

events:
  1977-12-10: {name: Hu Yaobang takes over the personnel office, what: Hu Yaobang takes a seat in Personnel Office, source: declared}

outcomes:
  heads(X):    X sits in Chairman [declared]
  rules(X):    X or a follower of X sits in Chairman [declared]
  governs(X):  X sits in Premier [declared]
  commands(X): X sits in Military Chairman [declared]

measures:
  - patronage of each contender in Central Committee
  - patronage of each contender in Provincial Secretaries
  - patronage of each contender in Politburo

question:
  text:         Does Hua Guofeng keep the chair of the party?
  office:       Chairman
  holder:       Hua Guofeng
  main outcome: heads
  scope:
    - This case is a check of the simulation, which gets it wrong. Its people, sizes and dates come from a language model's memory.
