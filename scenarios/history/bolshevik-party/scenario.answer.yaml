# The answer in the author's words. Apparat fills in the {figures}, and uses a text only while its conditions hold.
# The format is in docs/reference/answers.md.
opening:
  - says: >-
      Part of the way. The job was the main cause, but only narrowly. Among the top leaders he needed allies. The job probably won him
      the party's congresses, and helped him take over his rivals' strongholds, so his victories lasted.
    if: [local control, moved > 50%, Leningrad against, allies needed in Politburo > 50%]
  - heading: So how far?
    says: >-
      The job comes first in only one clash of four, and our recount weakens its claim. In all
      {old members enough in Central Committee: total} votes that we checked, Stalin would probably have won the Central Committee without
      those who joined after he got the job. He needed the congresses because they could have replaced that committee: winning them left
      his rivals no appeal. In the Politburo he mostly needed allies, and clearly needed newcomers only against Bukharin.
      We still rank the job first, narrowly, because it best explains why Stalin outlasted his allies. Zinoviev and Bukharin were on winning sides too,
      but once they broke with him, his Secretariat helped oust their men in Leningrad and Moscow. Ideas cannot explain that: he won both for and
      against the NEP. Yet the job needed years, which his rivals spent fighting each other.
    if:    [local control, Leningrad elections, Moscow inquiry, new members needed in Politburo against Bukharin = 100%, new members needed in Politburo = 1]
    seems: old members enough in Central Committee = 100%

simulation:
  heading: Would he have won without the job?
  says: A simulation plays out the years to 1929 many times.
  key:
    won:    "won: no main rival left in the Politburo"
    seated: still there, with a rival
    lost:   lost his seat
  bars:
    with the job:                    wins from the later day
    if the job never had any powers: wins without the powers
  caveat:
    says: It assumes that posts buy loyalty, and was adjusted until he mostly wins. So it illustrates the theory, and cannot prove it.
    if:
      - wins from the later day > 50%
      - wins from the later day > wins without the powers
      - support at the start = 12%
  more:
    - heading: Would he have won without allies, or if the job had lost its powers later?
      bars:
        with the job and allies:            wins from the later day
        if he joined no alliance:           wins if Stalin stays out of alliances
        if the job lost its powers in 1924: wins without the powers from the later day
    - heading: When could his rivals have stopped him?
      says: >-
        Seven unite against him: Trotsky, Zinoviev, Kamenev, Bukharin, Rykov, Tomsky and Trotsky's ally Pyatakov. We chose them after seeing
        results. The five are the seven without Rykov and Tomsky. How often does he lose his Politburo seat?
      bars:
        seven, from May 1924:      losses if seven unite in May 1924
        seven, from January 1925:  losses if seven unite in January 1925
        seven, from December 1925: losses if seven unite in December 1925
        seven, from January 1927:  losses if seven unite in January 1927
        five, from May 1924:       losses if five unite in May 1924
        five, from January 1925:   losses if five unite in January 1925
        five, from December 1925:  losses if five unite in December 1925
        five, from January 1927:   losses if five unite in January 1927
    - heading: Nobody knows how many party members backed him in 1922. It matters when the seven unite in December 1925
      bars:
        if 5% backed him:              losses if seven unite in December 1925 and 5% backed Stalin in 1922
        if about 12% did, as assumed:  losses if seven unite in December 1925
        if 20% did:                    losses if seven unite in December 1925 and 20% backed Stalin in 1922
  # Programs read these four rows. The last makes him safest only because his rivals cannot unite either.
  table:
    with the job and allies:            wins from the later day
    if the job lost its powers in 1924: wins without the powers from the later day
    if the job never had any powers:    wins without the powers
    if nobody could form an alliance:   wins without Alliances and tactics

closing:
  - heading: How sure is this?
    says: >-
      The verdicts are our own. The recount presumes most sides, uses unchecked lists, and cannot show whether old members feared for their posts.
      An AI read extracts of the sources. No historian has checked its work.

story:
  record: [record/facts.csv, record/events.csv]
  people:
    Lenin:      {role: heads the government, look: [bald, moustache, goatee]}
    Stalin:     {role: runs the party's staff}
    Trotsky:    {role: runs the army}
    Zinoviev:   {role: boss of Petrograd}
    Kamenev:    {role: based in Moscow}
    Rykov:      {role: Lenin's deputy, look: [parted hair, moustache, goatee]}
    Tomsky:     {role: trade unionist, look: [short hair, moustache]}
    Molotov:    {look: [parted hair, glasses, moustache]}
    Voroshilov: {look: [short hair, small moustache]}
    Kalinin:    {look: [parted hair, glasses, moustache, goatee]}
    Rudzutak:   {look: [swept hair, glasses]}
    Kuibyshev:  {look: [thin hair]}
  steps:
    - on:      1922-04-03
      tab:     The job
      when:    From 1922
      chapter: The job
      heading: He ran the office that gave out posts
      says: >-
        From 1922 Stalin was General Secretary of the ruling Communist Party. He ran the Secretariat, which appointed officials:
        {officials posted: count} in his first year alone. This patronage
        could form a circle: he chose many local bosses, who picked the delegates to congresses. These elected the Central Committee, which chose and
        removed the top leaders, the Politburo. The historians Heller and Nekrich call appointments his most effective weapon.
      aside: >-
        In late 1923, {named from above} local bosses had been appointed from above. The historian Pavlyuchenkov, who gives that count, concludes
        that by moving officials the Secretariat controlled nearly all local party offices.
      if:     [own side on 1922-04-03 = 1, named from above < 50%, local control, officials posted]
      source: "Sources: Pavlyuchenkov; Heller and Nekrich; Bazhanov; Lenin's works; Wikipedia"
      rows:   [one-party, stalin-gensec, stalin-secretariat, assignment, circular-flow-argument, delegates-picked, named from above, local control, moved, officials posted, officials posted later, party-structure, politburo-role, politburo-1922, kamenev-base, appointments-weapon]
    - on:      1922-04-03
      tab:     The circle
      when:    The circle at work, and failing
      heading: From one appointment to votes
      picture: circle
      says: >-
        In April 1925 the Secretariat made its own man, Kaganovich, boss of Ukraine. In December Ukraine's delegates backed Stalin, though they might
        have anyway. Loyalty could also fail: Syrtsov rose from Stalin's staff to run Siberia, yet turned against him in 1930.
      aside: >-
        Ukraine's earlier boss was said to have joined talks about removing Stalin, but its other leaders may have backed Stalin already.
      source: "Sources: Borisenok; memoirs of Kaganovich and Khrushchev; russia.rin.ru; Wikipedia"
      rows:   [kviring-talks, kaganovich-sent, kaganovich-tours, ukraine-delegates, kaganovich-promoted, ukraine-leaders, syrtsov-rises, syrtsov-turns]
      figures:
        appoints: {heading: April 1925, says: sends Kaganovich to Ukraine}
        delivers: {heading: Kaganovich, says: tours Ukraine before its elections}
        elects:   {heading: December 1925, says: those of Ukraine back Stalin}
        votes:    {heading: July 1926, says: promotes Kaganovich}
    - on:      1925-01-17
      tab:     Trotsky
      when:    Trotsky, 1923-25
      chapter: "Trotsky, 1923-25: allies mattered most"
      heading: Allies mattered most
      says: >-
        Stalin, Zinoviev and Kamenev formed an alliance, the triumvirate, because they feared Trotsky, the army's leader. The other two
        underestimated Stalin. Trotsky seemed arrogant, and missed his chance to attack Stalin in April 1923. When he later demanded party democracy, Stalin's staff helped to defeat him. Lenin, the party's founder, died in
        January 1924. Stalin skilfully used Lenin's cult, appearing as his faithful follower. Critics said that a mass recruitment, the Lenin Enrolment,
        sought obedient members. But in May the leaders heard Lenin's Testament, which advised removing Stalin. He kept his job, and in January 1925
        Trotsky lost the army.
      verdict: Against Trotsky, we judge that allies mattered most, because the Testament put Stalin's job at risk, and Zinoviev and Kamenev defended him.
      if:     [opponents on 1925-01-17 = 1, allies on 1925-01-17 > 50%]
      seems:  conference delegates < 10%
      source: "Sources: Khlevniuk; Figes; Rogovin; Hatch; Corin; Wikipedia. A few historians doubt that the Testament is Lenin's"
      rows:   [triumvirate, troika-target, trotsky-feared, stalin-underrated, trotsky-factor, trotsky-writer, trotsky-silent, trotsky-democracy, packed-conference, conference delegates, Moscow workers, Irkutsk, lenin-dies, lenin-cult, stalin-oath, lenin-levy, levy-critics, levy-disputed, testament-rude, testament-postscript, testament-plenum, stalin-vulnerable, zinoviev-saves, trotsky-war-out]
    - on:      1925-12-23
      tab:     Zinoviev
      when:    Zinoviev and Kamenev, 1925-26
      chapter: "Zinoviev and Kamenev, 1925-26: the job probably mattered most"
      heading: The job probably mattered most
      says: >-
        They now attacked Stalin's power, and the New Economic Policy (NEP), which let peasants sell grain. Bukharin, Rykov and Tomsky defended it, and
        gave Stalin a Politburo majority. Trotsky stood aside. At the congress of 1925 only Zinoviev's Leningrad backed the two, who lost by
        {opposition delegates: rest} votes to {opposition delegates: count}. Stalin's friend Kirov then took the city over. The historian James Harris
        doubts that the job won these votes, arguing that bosses feared the opposition's calls for democracy.
      verdict: Against Zinoviev and Kamenev, we rank the job first, because the congress sealed their defeat, and Stalin could move the bosses who probably picked its delegates.
      if:     [opponents on 1925-12-23 = 2, allies needed in Politburo against Zinoviev and Kamenev > 0, Leningrad against, new bosses, Leningrad elections]
      source: "Sources: Bazhanov; Rogovin; Voitikov; Halfin; Harris, through a review; Wikipedia"
      rows:   [kamenev-one-man, opposition-1925, nep-tax, stalin-nep, bukharin-nep, trotsky-aloof, congress-awaited, delegates-picked, leningrad-alone, congress-14-moscow, opposition delegates, leningrad-secretariat, kirov-azerbaijan, Leningrad members, Leningrad elections, harris-bosses]
    - on:      1926-07-23
      tab:     All three
      when:    The United Opposition, 1926-27
      chapter: "The United Opposition, 1926-27: votes already won mattered most"
      heading: Votes already won mattered most
      says: >-
        Only now did Trotsky, Zinoviev and Kamenev join forces, demanding faster industrialisation. Trotsky said that socialism needed revolutions abroad;
        Stalin's "socialism in one country" promised success without them. Under Lenin's ban on factions (organised groups) the three lost their Politburo seats.
        The secret police raided their printers, and in late 1927 the party expelled them. Zinoviev and Kamenev gave in, and were readmitted.
        Trotsky refused, was exiled to Kazakhstan, and in 1929 was deported.
      verdict: "We judge that the United Opposition came too late, because most of the committee, old members included, already backed Stalin and Bukharin."
      if:     [own side on 1926-07-23 = 4, opponents on 1926-07-23 = 2]
      source: "Sources: Stalin's letters; Nikonov; party resolutions; Gorlizki and Khlevniuk; Wikipedia"
      rows:   [united-opposition-forms, opposition-demands, permanent-revolution, one-country-meaning, committee-majority, pb-1926, former secretaries, ban-on-factions, faction-removals, committee-demotes-kamenev, committee-removes-zinoviev, committee-removes-trotsky, printing-raid, stalin-police-ties, party-expulsion, mass-expulsion, left-submits, readmitted, alma-ata-year, only-trotsky]
    - on:      1929-04-23
      tab:     Bukharin
      when:    Bukharin, 1928-29
      chapter: "Bukharin, 1928-29: the job helped, but was not enough"
      heading: The job helped, but was not enough
      says: >-
        When grain ran short, Stalin had it seized and turned against the NEP. His men took the newspaper Pravda and the trade unions. Moscow's boss,
        Uglanov, whom Zinoviev and Kamenev may have chosen, deserted Stalin for Bukharin; Stalin's aide Molotov replaced him. Bukharin mostly resisted behind closed
        doors, and his secret talk with Kamenev was condemned as factional. In November 1929 he lost his Politburo seat, and recanted with Rykov and
        Tomsky. No rival was killed before 1936.
      verdict: Against Bukharin, we judge that the job was not enough, because other leaders reportedly wavered in 1928, and Stalin needed their votes.
      if:     [own side on 1929-04-23 = 6, opponents on 1929-04-23 = 3, Moscow inquiry]
      source: "Sources: Cohen; Kotkin; Nikonov; Rogovin; Gorlizki and Khlevniuk; party resolutions; Wikipedia"
      rows:   [grain-crisis, ural-siberian, great-turn, right-opposition, pravda-editors, Moscow inquiry, uglanov-won, uglanov-replaced, molotov-loyal, unions-taken, right-closed-doors, bukharin-kamenev, talk-used, waverers-1928, committee-unsure, allies-dissent, joint-session-right, committee-removes-bukharin, right-statement, rivals-killed]

chiefs:
  tables:  history/party-chiefs
  heading: Party office did not guarantee safety
  says: >-
    In 1921 {secretaries for Trotsky} party secretaries opposed Lenin on the trade unions, and lost their posts. Later, secretaries won {secretaries who won} Soviet
    successions, but others lost, and favourites may have been given the post. Khrushchev was removed although {joined under Khrushchev} colleagues had joined under him.
  source: "Soviet and Chinese Politburos. Joined does not mean chosen by him. Source: mainly Wikipedia (CC BY-SA), transcribed by a language model."
  if:     [secretaries for Trotsky = 100%, secretaries who won = 100%, joined under Khrushchev > 50%]

model limits:
  says: The leaders' views were coded with hindsight, and the simulation was adjusted until he mostly wins. It promotes too many newcomers to the top.
  if:   veterans at the top = 100%

links:
  appoints:
    who:     Stalin's office
    role:    the party's staff
    claim:   Did it choose the bosses?
    verdict: Partly
    says: >-
      In {named from above: date} most had not been formally appointed from above. But from {recalled: date} it withdrew {recalled} from their posts.
      Pavlyuchenkov, who gives both counts, concludes that it controlled nearly all local party offices.
    if:      [recalled > 20%, named from above < 50%, local control]
    needs:   dated lists of provincial secretaries for 1924 to 1929, with who named each.
  delivers:
    who:     Local bosses
    role:    run the party in the provinces
    claim:   Did they pick the delegates?
    verdict: Probably
    says: >-
      Stalin's former aide Bazhanov wrote that they did, and a Soviet source accuses Zinoviev of it. In {Leningrad against: date} Leningrad's delegates followed their leader, Zinoviev. Stalin still won, by {opposition delegates: rest} to
      {opposition delegates: count}. Under new bosses, Leningrad officially changed sides within weeks.
    if:    [Leningrad against, opposition delegates < 50%, new bosses, Leningrad members > 50%]
    needs: the roll call of December 1925, by delegation.
  elects:
    who:   Delegates
    role:  meet as the party congress
    claim: Did they elect whom he wanted?
    says:  "Besides those expelled, at least {opponents voted out: count} opponents were not re-elected. Who arranged that is not shown."
    seems: [opponents voted out > others out, opponents voted out < 50%]
    needs: records of who drew up the list of candidates for each congress.
  votes:
    who:   Central Committee
    role:  elects him, and can remove leaders
    also elects: Politburo
    claim: Were its new men more loyal to him?
    says: >-
      In its clashes, at least {new members who opposed: share} of newcomers opposed him. So did {old members who opposed without leaders: share} of earlier members,
      rival leaders aside.
    seems: [old members who opposed > new members who opposed, old members who opposed > 4, old members who opposed without leaders < 3]
    needs: the minutes of the committee, with votes by name.

parts:
  causes:
    heading: Take one cause out of the simulation, or ask what if
    says: >-
      The simulation keeps the real seats until 1924, and plays the rest many times, each time without one cause. "The party
      machine" is most of Stalin's office, together with the bosses' hold on the delegates. To win is to be the last of six contenders in the Politburo.
  supporters:
    heading: In the simulation, he gains the bosses first and the Politburo last
    says: >-
      This shows the theory and proves nothing: the simulation assumes that appointments buy loyalty.
    if:
      - years with a majority in Provincial Secretaries > years with a majority in Central Committee
      - years with a majority in Central Committee > years with a majority in Politburo
      - years with a majority in Politburo > 0
  historians:
    heading: Historians disagree about the office
  after:
    heading: Millions died under his rule

historians:
  - who:    Heller and Nekrich
    says:   The power to appoint was his most effective weapon. He did not invent it, but he perfected it.
    source: heller1986
  - who:    James Harris
    says:   The office was too blunt to pack the party. Local bosses backed him because his rivals' call for democracy threatened them.
    source: blitstein-review
  - who:    Gorlizki and Khlevniuk
    says:   As late as 1927 his colleagues were fairly free. Only Molotov backed him without conditions.
    source: gorlizki2006
