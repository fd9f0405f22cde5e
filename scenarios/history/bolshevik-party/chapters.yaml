# Five chapters in which the player holds Stalin's office. The format is in docs/reference/chapters.md.
format: 1
title: Is that how Stalin won?
you: Stalin
note: >-
  These were real people, and all helped to run a dictatorship. Stalin later had his rivals killed, and millions died under his rule.
  You take his seat to see how it worked, and winning is nothing to celebrate.
invented: The people are real. The dots, the rules and the prices are invented.

leaders: [Trotsky, Zinoviev, Bukharin]
rooms: {congress: Party Congress, committee: Central Committee, top table: Politburo}
regions:
  Ukraine:         {dots: 4, boss: Kviring}
  Moscow:          {dots: 4, boss: Zelensky}
  Leningrad:       {dots: 3, boss: Zinoviev}
  Urals:           {dots: 2, boss: Zalutsky}
  Siberia:         {dots: 2, boss: Kosior}
  North Caucasus:  {dots: 2}
  Transcaucasia:   {dots: 1, boss: Ordzhonikidze}
  Small provinces: {dots: 13, seats: 5, boss: Small bosses, crowd: yes}
  Elsewhere:       {dots: 2, seats: 0, boss: Trotsky, crowd: yes}
old members: [Stalin, Stalin, Trotsky, Zinoviev, Zinoviev, Bukharin, Bukharin, nobody, nobody]
top table: [Stalin, Molotov, Voroshilov, Kalinin, Bukharin, Rykov, Tomsky]
open seats: [Zinoviev's old seat, Trotsky's old seat]

people:
  Stalin:
    look:    [swept hair, big moustache]
    source:  Kotkin, Stalin, vol. 1; Figes, The Left Opposition
  Trotsky:
    look:    [bushy hair, glasses, moustache, goatee]
    source:  Figes, The Left Opposition; Wikipedia, Left Opposition
  Zinoviev:
    look:    [bushy hair]
    assumed: That his ally Kamenev counts with him.
    source:  "Wikipedia, Grigory Zinoviev; Service, Stalin: A Biography"
  Bukharin:
    look:    [thin hair, moustache, goatee]
    source:  Encyclopedia.com, Right Opposition; Kotkin, Stalin, vol. 1
  Rykov:
    follows: Bukharin
    look:    [parted hair, moustache, goatee]
    source:  Encyclopedia.com, Right Opposition; Wikipedia, Alexei Rykov
  Tomsky:
    follows: Bukharin
    look:    [short hair, moustache]
    source:  Encyclopedia.com, Right Opposition; Wikipedia, Mikhail Tomsky
  Newcomer:
    assumed: Nobody real. He takes a seat that you left open, and has no side.
  Local boss:
    assumed: Nobody real. He stands for the bosses of the Urals after Zalutsky.
  Small bosses:
    assumed: That they had no side before 1925, and kept the one that they then took.
  Kviring:
    look:    [parted hair]
    assumed: That he would have backed Zinoviev in 1925, and that he led Ukraine from the start. He came in 1923.
    source:  German Wikipedia, Emmanuel Quiring; Borisenok, Stalin's Proconsul Lazar Kaganovich (in Russian)
  Zelensky:
    follows: Zinoviev
    look:    [short hair]
    assumed: That he followed Kamenev, who counts with Zinoviev.
    source:  Wikipedia, Isaak Zelensky
  Zalutsky:
    follows: Zinoviev
    look:    [parted hair, moustache]
    assumed: That he ran the Urals until 1925. The sources disagree, and one names Kharitonov.
    source:  Wikipedia, Pyotr Zalutsky; Vorobyov, The Urals Party Leader Kharitonov (in Russian)
  Kosior:
    look:    [bald]
    assumed: That he followed nobody, and stayed in Siberia. He left it by 1926.
    source:  Great Soviet Encyclopedia, Kosior; Wikipedia, Stanislaw Kosior
  Ordzhonikidze:
    follows: Stalin
    look:    [bushy hair, big moustache]
    assumed: That he stayed in Transcaucasia. He left it in 1926.
    source:  Wikipedia, Sergo Ordzhonikidze; Gorlizki and Khlevniuk, in The Cambridge History of Russia, vol. 3
  Kalinin:
    follows: Stalin
    friend:  Bukharin
    look:    [parted hair, glasses, moustache, goatee]
    assumed: That his doubts in 1928 meant a vote for Bukharin.
    source:  Wikipedia, Mikhail Kalinin; Kotkin, Stalin, vol. 1; Felshtinsky, Conversations with Bukharin (in Russian)
  Voroshilov:
    follows: Stalin
    friend:  Bukharin
    look:    [short hair, small moustache]
    assumed: That his doubts in 1928 meant a vote for Bukharin.
    source:  Wikipedia, Kliment Voroshilov; Kotkin, Stalin, vol. 1; Felshtinsky, Conversations with Bukharin (in Russian)
  Smirnov:
    friend:  Trotsky
    past:    A Red Army leader in the civil war. He is close to Trotsky.
    look:    [short hair, glasses, moustache]
    source:  Wikipedia, Ivan Smirnov (politician)
  Mikoyan:
    past:    A young organiser. He is from the Caucasus, like you.
    look:    [swept hair, moustache]
    source:  An unsigned life of Mikoyan on contour-polska.pl (in Polish); Catalan Wikipedia, Anastas Mikoian
  Lashevich:
    friend:  Zinoviev
    past:    A tough soldier. He helped Zinoviev to run his city.
    look:    [bald]
    source:  "Service, Stalin: A Biography; Khronos, Lashevich (in Russian)"
  Kaganovich:
    past:    He has run a department of your office.
    look:    [short hair, moustache]
    assumed: That he keeps the region that you give him. He left Ukraine in 1928.
    source:  Wikipedia, Lazar Kaganovich
  Yevdokimov:
    friend:  Zinoviev
    past:    A union leader who rose in Zinoviev's Leningrad.
    look:    [parted hair]
    source:  "Wikipedia, Grigory Yevdokimov; Service, Stalin: A Biography"
  Uglanov:
    friend:  Bukharin
    past:    Like Bukharin, he wants the peasants left in peace.
    look:    [short hair, small moustache]
    assumed: That Stalin chose him, and that his view showed in 1924.
    source:  Wikipedia, Nikolai Uglanov; Encyclopedia.com, Right Opposition
  Rakovsky:
    friend:  Trotsky
    past:    He once governed Ukraine. An old friend of Trotsky.
    look:    [thin hair]
    source:  Wikipedia, Christian Rakovsky
  Schmidt:
    friend:  Bukharin
    past:    A union man, like Bukharin's ally Tomsky.
    look:    [parted hair, moustache]
    assumed: That he would have sided with Bukharin.
    source:  Wikipedia, Vasily Schmidt
  Kirov:
    past:    Your friend. He has run Azerbaijan since 1921.
    look:    [swept hair]
    source:  Wikipedia, Sergei Kirov
  Rudzutak:
    past:    He runs the railways, and mostly backs you.
    look:    [parted hair, glasses]
    source:  Wikipedia, Janis Rudzutaks; Gorlizki and Khlevniuk, in The Cambridge History of Russia, vol. 3
  Kuibyshev:
    past:    He worked beside you, then enforced party discipline.
    look:    [bushy hair]
    source:  Encyclopedia.com, Kuybyshev; German Wikipedia, Walerian Kuibyschew
  Molotov:
    follows: Stalin
    past:    He backs you on everything.
    look:    [parted hair, glasses, small moustache]
    source:  Gorlizki and Khlevniuk, in The Cambridge History of Russia, vol. 3

chapters:
  - when:    1922-23
    heading: The filing cabinet
    says: >-
      You are Stalin. Lenin, the party's leader, is ill. Trotsky has the army. You have the filing cabinet: as General Secretary,
      you hand out the party's jobs. The North Caucasus needs a boss.
    quarrel: Trotsky wants more planning of industry, and soon attacks the rule of officials.
    news:    Only your people and Trotsky's are counted today.
    moves:   1
    cards:   [Smirnov, Mikoyan, Lashevich]
    open:    [North Caucasus]
    against: [Trotsky]
    head count: yes
    congress:   yes
    votes:
      - {room: Party Congress, goal: Bring more delegates than Trotsky.}
    outcome: You are ahead
    hint:    Read each man's past. Who owes nothing to Trotsky?
    lesson:  You have helped to choose the people who choose you.
    real:
      moves:    [appoint Mikoyan to North Caucasus]
      says: >-
        Stalin recommended Mikoyan for the post. In one year his staff assigned 10,351 people to jobs, 4,738 of them as officials.
        The congress of 1923 enlarged the committee, which kept Stalin.
      invented: No such count was held. The other two men were not candidates, as far as we know. Leningrad was still called Petrograd.
    source: "Kotkin, Stalin, vol. 1; Wikipedia, Left Opposition; a life of Mikoyan on contour-polska.pl (in Polish); for the number, Pavlyuchenkov, The Order of Sword-Bearers (in Russian)"

  - when:    May 1924
    heading: A letter from the dead
    says: >-
      Lenin has died, and left a letter: you are too rude, and should be removed. The Central Committee, which the last congress elected,
      will decide. Trotsky is your enemy. Zinoviev will drop you, unless he has a reason not to.
    quarrel: Trotsky demands more democracy in the party. The others fear that he wants to rule it.
    moves:   1
    cards:   [Kaganovich]
    open:    [Ukraine, Moscow, Leningrad, Urals, Siberia]
    deals:
      Bukharin: {says: A popular thinker. His people back you.}
      Zinoviev: {says: He and his ally Kamenev back you., hands off: [Leningrad], lasts: 2}
    against:  [Trotsky, Zinoviev]
    congress: yes
    votes:
      - {room: Central Committee, goal: "Keep your job: win the committee."}
    outcome: You keep your job
    hint:    A new boss gets no seat until the next congress. Who has enough seats today?
    lesson:  Your office was too slow to save you. An ally did.
    real:
      moves:    [deal Zinoviev]
      says:     Zinoviev and Kamenev defended Stalin, and he kept his job. He later said that even Trotsky had agreed.
      invented: The count and the price. We do not know that Zinoviev would have dropped him.
    source: "Figes, The Left Opposition; Kotkin, Stalin, vol. 1; Service, Trotsky"

  - when:    December 1925
    heading: Your ally turns
    says: >-
      Trotsky has lost the army, and sits this one out. Now Zinoviev attacks you. This time the congress decides, and you have a year to prepare.
    quarrel: Zinoviev says that the party is too soft on rich peasants. You and Bukharin want to let them trade.
    news:
      - Zinoviev's man Zalutsky has gone to Leningrad, so the Urals have a new boss.
      - Ukraine's boss is said to have joined Zinoviev's talks about replacing you.
    new holders: {Urals: Local boss}
    turns:       {Kviring: Zinoviev}
    moves: 2
    cards: [Yevdokimov, Kaganovich, Rakovsky, Uglanov]
    open:  [Ukraine, Moscow, Leningrad, Urals, Siberia, North Caucasus]
    deals:
      Trotsky: {says: His people back you., hands off: [Ukraine, Moscow]}
    with:     [Bukharin]
    against:  [Zinoviev]
    sit out:  [Trotsky]
    congress: yes
    votes:
      - {room: Party Congress, goal: Win the congress.}
    outcome: The congress is yours
    hint:    "A region taken from Zinoviev counts twice: he loses it, and you gain it. But whom can you trust with it?"
    lesson:  By this game's rules, you settled the vote before anyone spoke, when you chose the bosses.
    real:
      moves: [appoint Uglanov to Moscow, appoint Kaganovich to Ukraine]
      says: >-
        Kaganovich had got Ukraine, and Uglanov Moscow, perhaps as Zinoviev's choice. Stalin's side won by 559 votes to 65, and only Leningrad's
        delegation opposed it. Both regions might have backed him anyway.
      invented: We chose the dots so that the real moves give a result like the real one. So the likeness proves nothing.
    source: "Cliff, Trotsky, vol. 3; Rayfield, Stalin and His Hangmen; Wikipedia, Lev Kamenev; for the count, Rogovin, Was There an Alternative? (in Russian)"

  - when:    1926-27
    heading: Your enemies unite
    says: >-
      Trotsky and Zinoviev join forces at last, and lose their seats in the Politburo, the party's top table. You can put up two people for them.
      Those seats do not count today, but they will in your next fight.
    quarrel: They want faster industry, and revolution abroad. You promise "socialism in one country".
    news:
      - The small provinces voted for you in 1925, and have stayed with you. Trotsky's scattered people are now too few to count.
    new holders: {Elsewhere: nobody}
    turns:       {Small bosses: Stalin}
    moves:    3
    cards:    [Schmidt, Kirov, Rudzutak, Kuibyshev]
    open:     [Ukraine, Moscow, Leningrad, Urals, Siberia, North Caucasus, Zinoviev's old seat, Trotsky's old seat]
    with:     [Bukharin]
    against:  [Trotsky, Zinoviev]
    congress: yes
    votes:
      - {room: Central Committee, needs: two thirds, goal: Win two thirds of the committee.}
      - {room: Party Congress, needs: none against, goal: Leave them no region.}
    outcome: They are expelled
    hint:    The committee was yours already. But a rival with a region can come back.
    lesson:  The committee was elected in 1925, so they united too late. Your moves took away their way back, and set up your next fight.
    real:
      moves: [appoint Kirov to Leningrad, appoint Rudzutak to Zinoviev's old seat, appoint Kuibyshev to Trotsky's old seat]
      says: >-
        Kirov took Leningrad before they united. The secret police raided their printers, and they were expelled from the party.
        The committee elected Rudzutak and Kuibyshev to the Politburo.
      invented: "The count: we found no real one. Stalin could not simply appoint to the Politburo."
    source: "Service, The Penguin History of Modern Russia; Cliff, Trotsky, vol. 3; Wikipedia, United Opposition"

  - when:    1928-29
    heading: Your own people waver
    says: >-
      Grain is short, and you have it seized from the peasants. Bukharin objects. This fight is in the Politburo, where your office can sack nobody.
      Each vote that you ask for has a price.
    quarrel: Bukharin wants to pay the peasants more. You now want fast industry, at their cost.
    new holders: {Zinoviev's old seat: Newcomer, Trotsky's old seat: Newcomer}
    moves: 3
    cards: [Schmidt, Molotov]
    open:  [Ukraine, Moscow, Leningrad, Urals, Siberia, North Caucasus]
    deals:
      Rykov:      {name: Win over Rykov, says: The premier., hands off: [Moscow]}
      Kalinin:    {name: Win over Kalinin, says: The head of state., hands off: [Ukraine, Siberia]}
      Voroshilov: {name: Win over Voroshilov, says: He runs the army., hands off: [Leningrad, Urals]}
    against: [Bukharin]
    votes:
      - {room: Politburo, goal: Win the Politburo.}
      - {room: Party Congress, needs: none against, goal: Leave Bukharin no region.}
    outcome: Nobody is left to stop you
    hint:    You can replace a boss, but you must persuade a member of the Politburo. Whose price leaves you free to do both?
    lesson:  The job helped, but it was not enough. You had to ask other leaders for their votes.
    cost: >-
      Peasant families had their grain taken by force, and many then sowed less. Stalin went on to force them into collective farms, and to deport those who resisted.
    real:
      moves: [deal Kalinin, deal Voroshilov, appoint Molotov to Moscow]
      says: >-
        Kalinin and Voroshilov reportedly wavered, then backed Stalin, who eased the seizures for a few months. Uglanov sided with Bukharin,
        and Molotov replaced him in Moscow.
      invented: The prices, Rykov's offer and the count. We know of no such vote, and only list who took which side.
    source: "Kotkin, Stalin, vol. 1; Encyclopedia.com, Right Opposition; Siegelbaum, Collectivization"

ending:
  what if:
    Regions elect their own bosses:           {without: appointments}
    Bosses get no seats in the committee:     {without: bosses' seats}
    Trotsky and Zinoviev unite in May 1924:   {unite: [Trotsky, Zinoviev], from: May 1924}
    They unite in December 1925:              {unite: [Trotsky, Zinoviev], from: December 1925}
  doubt:
    chapter: December 1925
    says: >-
      We built this game to assume that posts buy votes, so winning it proves nothing. The historian James Harris thinks that the bosses
      backed Stalin anyway, because they feared his rivals' calls for democracy. Here is 1925 with no appointments at all.
    lesson: So appointments can explain his victory, and so can Harris. The real vote cannot tell us which is right.
  heading: They were not dots
  fates:
    Zinoviev: Shot in 1936, with Kamenev.
    Bukharin: Shot in 1938, with Rykov.
    Trotsky:  Deported in 1929, and murdered in 1940.
  afterwards: >-
    Stalin's collective farms and seizures of grain brought the famine of 1932-33, in which between five and seven million people died.
    In his Great Terror of 1936-38, about 700,000 people were shot.
  question: How far does Stalin's job explain his defeat of his rivals?
  our verdict: >-
    Part of the way. The job was the main cause, but only narrowly. In 1924 and 1928 he needed other leaders' votes. The job probably won him
    the congress of 1925, and his rivals' regions, so his victories lasted.
    The game was built to fit this verdict, and no historian has checked either.
  source: "Blitstein, review of Stalin: A New History; Kotkin, Stalin, vol. 2; Wikipedia, Great Purge"
