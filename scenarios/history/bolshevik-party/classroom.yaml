# The edition in which the game "Who will be left?" is played. It is made for teaching: it is not fitted, and no published figure uses it.
# What the leaders do is in classroom.dilemmas.yaml. Links to games depend on both files, so a change of play needs a new edition.
scenario: The Bolshevik party after Lenin, classroom edition
based on: scenario.yaml

# These belong to the study of the scenario.
factors:
cards:
lesson:
facts:
phrasebook:
notes:

bodies:
  Central Committee: {meets: monthly, turnover: 0}
  # Lenin's seat waits for Bukharin.
  Politburo: {seats: {1924-01-22: 6, 1924-06-01: 7}, turnover: 0}

traits:
  faction leaders:
    capacity: {base: 1}

branches:
  leanings:  {Lenin: 0.1, Trotsky: 0.08..0.12, Stalin: 0.1..0.16, Zinoviev: 0.12..0.16, Kamenev: 0.05..0.08, Bukharin: 0.06..0.1, Pyatakov: 0, Rykov: 0.04..0.06, Tomsky: 0.04..0.06}
  loyalties: 0.16..0.22

# Members of the Central Committee of 1923 or 1924 whom the scenario leaves without a name.
people:
  Yevdokimov: {source: party-rosters}
  Zalutsky:   {source: party-rosters}
  Kharitonov: {source: party-rosters}
  Lashevich:  {source: party-rosters}
  Uglanov:    {source: party-rosters}
  Ukhanov:    {source: party-rosters}
  Tsyurupa:   {source: party-rosters}
  Kviring:    {source: party-rosters}
  Kaganovich: {source: party-rosters}

# The sides that these people took in the 1920s. Model-labelled, with hindsight.
loyalties:
  - {from: Radek, to: Trotsky, strength: 1, source: declared}
  - {from: Rakovsky, to: Trotsky, strength: 1, source: declared}
  - {from: I. Smirnov, to: Trotsky, strength: 1, source: declared}
  - {from: Sapronov, to: Trotsky, strength: 1, source: declared}
  - {from: Smilga, to: Trotsky, strength: 1, source: declared}
  - {from: Yevdokimov, to: Zinoviev, strength: 1, source: declared}
  - {from: Zalutsky, to: Zinoviev, strength: 1, source: declared}
  - {from: Kharitonov, to: Zinoviev, strength: 1, source: declared}
  - {from: Lashevich, to: Zinoviev, strength: 1, source: declared}
  - {from: Safarov, to: Zinoviev, strength: 1, source: declared}
  - {from: Sokolnikov, to: Kamenev, strength: 1, source: declared}
  - {from: Molotov, to: Stalin, strength: 1, source: declared}
  - {from: Voroshilov, to: Stalin, strength: 1, source: declared}
  - {from: Ordzhonikidze, to: Stalin, strength: 1, source: declared}
  - {from: Kirov, to: Stalin, strength: 1, source: declared}
  - {from: Mikoyan, to: Stalin, strength: 1, source: declared}
  - {from: Andreyev, to: Stalin, strength: 1, source: declared}
  - {from: Rudzutak, to: Stalin, strength: 1, source: declared}
  - {from: Kuibyshev, to: Stalin, strength: 1, source: declared}
  - {from: Kaganovich, to: Stalin, strength: 1, source: declared}
  - {from: Dzerzhinsky, to: Stalin, strength: 1, source: declared}
  - {from: Yaroslavsky, to: Stalin, strength: 1, source: declared}
  - {from: Uglanov, to: Bukharin, strength: 1, source: declared}
  - {from: A. Smirnov, to: Rykov, strength: 1, source: declared}
  - {from: Tsyurupa, to: Rykov, strength: 1, source: declared}
  - {from: Mikhailov, to: Tomsky, strength: 1, source: declared}
  - {from: Schmidt, to: Tomsky, strength: 1, source: declared}
  - {from: Radek, to: Stalin, strength: -0.6, source: declared}
  - {from: Rakovsky, to: Stalin, strength: -0.6, source: declared}
  - {from: I. Smirnov, to: Stalin, strength: -0.6, source: declared}
  - {from: Sapronov, to: Stalin, strength: -0.6, source: declared}
  - {from: Smilga, to: Stalin, strength: -0.6, source: declared}
  # Looser ties, which a new patron can outweigh.
  - {from: Kalinin, to: Rykov, strength: 0.3..0.5, source: declared}
  - {from: Petrovsky, to: Stalin, strength: 0.3..0.5, source: declared}
  - {from: Chubar, to: Stalin, strength: 0.3..0.5, source: declared}
  - {from: Kviring, to: Stalin, strength: 0.3..0.5, source: declared}
  - {from: Frunze, to: Zinoviev, strength: 0.3..0.5, source: declared}
  - {from: Komarov, to: Zinoviev, strength: 0.3..0.5, source: declared}
  - {from: Zelensky, to: Kamenev, strength: 0.3..0.5, source: declared}
  - {from: Ukhanov, to: Bukharin, strength: 0.3..0.5, source: declared}
  # The leaders.
  - {from: Kamenev, to: Zinoviev, strength: 0.6, source: declared}
  - {from: Zinoviev, to: Kamenev, strength: 0.6, source: declared}
  - {from: Pyatakov, to: Trotsky, strength: 0.6, source: declared}
  - {from: Trotsky, to: Pyatakov, strength: 0.6, source: declared}
  - {from: Rykov, to: Bukharin, strength: 0.6, source: declared}
  - {from: Tomsky, to: Bukharin, strength: 0.6, source: declared}
  - {from: Trotsky, to: Stalin, strength: -0.6, source: declared}
  - {from: Stalin, to: Trotsky, strength: -0.6, source: declared}

# Somebody has to move Stalin's removal: the Testament forces no vote.
documents:
  the Letter:
    harms:     {Stalin: 0.5..0.8}
    audiences: [Central Committee, Party Congress]
    asks to remove:
    against holder:

# The office writes the whole list for the Central Committee, and shares it with the other leaders by their delegates.
# Every vote is taken by majority, in the body that the board shows, and in the month for which it is called.
clauses:
  C1:  {followed: 0.9}
  C2:  {slate followed: 1}
  C3:  {slate followed: 0}
  C8:  {followed: 0.8}
  C12: {followed: 0}
  C13: Central Committee dismisses Politburo, Politburo Candidates by majority [declared]
  C14: Central Committee dismisses Central Committee by majority [declared]
  C15: Central Committee expels Central Committee by majority [declared]
  C17: Central Committee decides policy by majority [declared]
  C42: {means: Central Committee readmits those who recant, source: declared}

events:
  1923-01-04:
  1924-06-01: Rakovsky takes a seat in Central Committee [party-rosters]
  1924-06-02: Bukharin takes a seat in Politburo [izvestiia1990]
  # They really entered on 1 January. The model would have filled the two new seats by then.
  1925-12-30: Molotov takes a seat in Politburo [declared]
  1925-12-31: Voroshilov takes a seat in Politburo [declared]

deeds:
  - Zinoviev allies with Stalin against Trotsky in 1924-01 [siegelbaum]
  - Kamenev allies with Stalin against Trotsky in 1924-01 [siegelbaum]
  - Radek votes to publish the Letter [declared]
  - Rakovsky votes to publish the Letter [declared]

behaviour:
  without: [voters favour the clients of those they follow]
  also:
    - there are no alliances
    - service earns esteem
    - positions give way to those of the esteemed

priors:
  # Nobody calls a vote, takes a side or leaks the Testament by chance.
  nu:    "0 [declared]"
  camps: "0 [declared]"
  leak:  "0 [declared]"
  # Votes follow patronage, not a count of offences, and loyalty lasts.
  b_step:  "0 [declared]"
  b_loy:   "14 [declared]"
  b_pres:  "0.5 [declared]"
  b_org:   "0.5 [declared]"
  b_fear:  "3 [declared]"
  stake:   "0.8 [declared]"
  lam:     "0 [declared]"
  l0:      "0.7 [declared]"
  renewal: "0.25 [declared]"
  xi:      "0 [declared]"
  tau:     "0.1 [declared]"
  # Seats bring loyalty only to those who appoint or draw up the list.
  kappa:        "0.012 [declared]"
  delta:        "0.01 [declared]"
  credit_list:  "1 [declared]"
  credit_votes: "0 [declared]"
