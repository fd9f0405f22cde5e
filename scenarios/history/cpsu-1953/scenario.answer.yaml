# The answer in the author's words. Apparat fills in the {figures}, and uses a text only while its conditions hold.
# The format is in docs/reference/answers.md.
opening:
  - says: >-
      Part of the way. The job probably won Khrushchev the committee that saved him in 1957. But he needed allies against Beria, and probably
      against Malenkov. And in 1964 the job did not keep him safe.
    if: [senior secretary, appeal, plot]
  - heading: So how far?
    says: >-
      Our recount of June 1957 shows the job's limit: only two of the Presidium's voters were new. Both backed him, but most of the others did not.
      We still judge that the job mattered most in this deciding clash, because he won without a majority at the top. The army helped, but he could
      soon remove Zhukov too. Yet the job took years to work, and until then he needed allies.
    if: [against him > 50%, new members needed in Presidium = 0, appeal]
  - heading: "1964: the job did not save him"
    says: >-
      His colleagues removed him after all, although {joined under Khrushchev: count} of the {joined under Khrushchev: total} others in the Presidium
      had joined or rejoined it while he led the party. This time the secret police helped his opponents, and the committee went along with them.
      He had split the regional bosses' jobs in two, and required a quarter of the Central Committee to be replaced at each election. The historian
      Orlando Figes thinks that these reforms cost him the bosses, while Torigian doubts that they doomed him.
    if: [joined under Khrushchev > 50%, reforms, plot]

simulation:
  heading: Would he have won without the job?
  says: A simulation plays out the years 1953 to 1958, with the same rules of behaviour as for Stalin.
  key:
    won:    "won: no main rival left in the Presidium"
    seated: still there, with a rival
    lost:   lost his seat
  bars:
    with the job:                    wins from the later day
    if the job never had any powers: wins without the powers
  caveat:
    says: >-
      The simulation assumes that posts buy loyalty. Beria is arrested in every run, and we added quarrels and friendships from hindsight
      until Khrushchev often won. So the bars illustrate the theory, and cannot prove it. The simulation gets 1964 wrong: if it goes on beyond 1958,
      Khrushchev mostly falls years too early.
    if: [wins from the later day > 33%, wins from the later day > wins without the powers]

closing:
  - heading: How sure is this?
    says: >-
      The verdicts are our own. We have no count of how many members of the Central Committee owed Khrushchev their posts, and nothing that shows why they backed him.
      An AI read extracts of the sources. No historian has checked its work.

chiefs:
  tables:  history/party-chiefs
  heading: New colleagues did not save Khrushchev
  says:    When he fell, {joined under Khrushchev} colleagues had joined under him.
  source:  "Soviet and Chinese Politburos. Joined does not mean chosen by him. Source: mainly Wikipedia (CC BY-SA), transcribed by a language model."
  if:      joined under Khrushchev > 50%

story:
  record: [record/events.csv, record/facts.csv]
  steps:
    - on:      1953-03-14
      tab:     The job
      when:    From 1953
      chapter: The job
      heading: He ran the office that gave out posts
      picture: circle
      says: >-
        After Stalin died in 1953, Malenkov became premier, the head of the government. Khrushchev ran the Communist Party's Secretariat, which
        filled most party posts, and got the title of First Secretary. This patronage, or giving of jobs, could form a circle:
        he chose regional bosses, who picked
        the delegates to congresses. These elected the Central Committee, which chose and removed the top leaders:
        the Presidium, as the Politburo was then called. By 1956 he is said to have replaced half of the regional bosses, a count that we could not check.

        Take Leningrad. In 1953 Khrushchev went there to install Kozlov as boss, in place of a supporter of Malenkov. In 1957 Kozlov backed him,
        and was promoted to the Presidium.
      source: "Sources: Siegelbaum; the committee's decree of 1955; Time; Encyclopedia.com; Wikipedia; revision notes for schools"
      if:     senior secretary
      seems:  bosses replaced
      rows:   [stalin-dies, senior secretary, bosses replaced, khrushchev-first, khrushchev-clients, kozlov-installed, kozlov-backs]
    - on:      1953-06-25
      tab:     Beria
      when:    Beria, 1953
      chapter: "Beria, 1953: allies and the army mattered most"
      heading: Allies and the army mattered most
      says: >-
        Beria led the secret police. In June 1953 Khrushchev and Malenkov had him arrested, with help from Zhukov, a senior army officer.
        He was executed in December.
      verdict: Against Beria, we judge that allies mattered most, because he fell by force, before any congress could elect Khrushchev's people.
      source:  "Sources: Wikipedia"
      rows:    [beria-police, beria-plot, beria-executed]
    - on:      1955-01-31
      tab:     Malenkov
      when:    Malenkov, 1955
      chapter: "Malenkov, 1955: allies probably mattered most"
      heading: Allies probably mattered most
      says: >-
        Malenkov wanted more goods for consumers, while Khrushchev defended heavy industry and the army's budget. He also launched his own
        plan for more grain, the Virgin Lands scheme. On the Presidium's proposal,
        the Central Committee found Malenkov unfit as premier. Bulganin became premier, but Malenkov stayed in the Presidium.
      verdict: Against Malenkov, we rank allies first, because the Presidium had no new members yet, and Khrushchev needed his old colleagues' votes.
      source:  "Sources: Siegelbaum; the committee's decree (Wilson Center); GlobalSecurity.org; Wikipedia"
      if:      [senior secretary, premier censured]
      rows:    [heavy-industry, virgin-lands, premier censured, malenkov-resigns]
    - on:      1957-06-18
      tab:     The revolt
      when:    The revolt of 1957
      chapter: "The revolt of 1957: the job probably mattered most"
      heading: The job probably mattered most
      says: >-
        In 1956 Khrushchev denounced Stalin in his "Secret Speech". Then he moved power from the ministries to the regions. Two old leaders, Molotov
        and Kaganovich, joined Malenkov against him, and {against him: count} of the Presidium's {against him: total} members tried to remove him.
        But he appealed to the Central Committee. Regional bosses demanded that it meet, and Zhukov had its members flown to Moscow. It kept Khrushchev, and removed
        those three as the "Anti-Party Group". The historian Joseph Torigian argues that prestige, manoeuvre and force counted for more than patronage.
      verdict: >-
        In 1957, we rank the job first, because the Presidium had turned on him, and he was saved by a committee full of regional bosses,
        many probably his own choices.
      source:  "Sources: Siegelbaum; Spitsyn; Russian Life; Torigian, through reviews; Wikipedia"
      if:      [opponents on 1957-06-18 > 50%, appeal, flown in]
      rows:    [secret-speech, regional-councils, the quarrel, against him, appeal, flown in, group-removed, anti-party-group, khrushchev-clients]
    - on:      1958-03-27
      tab:     Premier
      when:    Zhukov and Bulganin, 1957-58
      chapter: "Zhukov and Bulganin, 1957-58: he became premier too"
      heading: He became premier too
      says: >-
        The losers were not shot: Molotov became ambassador to Mongolia, and Malenkov ran a power station. Khrushchev's supporters packed an enlarged
        Presidium, where {new in 1957: count} of the {new in 1957: total} members were new. In October 1957 he had Zhukov removed, on the charge of seeking power through the army. Bulganin had sided with the rebels, and
        in March 1958 Khrushchev replaced him as premier. He now led both the party and the government.
      source:  "Sources: Russian Life; Time; Wikipedia"
      if:      new in 1957 > 50%
      rows:    [molotov-mongolia, malenkov-station, presidium-filled, new in 1957, zhukov-removed, zhukov-charge, bulganin-rebel, khrushchev-premier]

links:
  appoints:
    who:     Khrushchev's office
    claim:   Did it choose the regional bosses?
    verdict: Not counted
    says:    The Secretariat controlled most appointments. How many were his own choice is not shown here.
    if:      senior secretary
    needs:   dated lists of regional secretaries, with who named each.
  delivers:
    who:     Regional party bosses
    claim:   Did they deliver the delegates?
    verdict: Not counted
    says:    In practice they picked them.
    needs:   records of how each delegation was chosen.
  elects:
    who:     Congress delegates
    claim:   Did they elect whom he wanted?
    verdict: Not counted
    says:    They approved one list, drawn up by the leadership. His own part in that list is not shown here.
    needs:   the drafts of that list.
  votes:
    who:     Central Committee
    claim:   Did it stand by him?
    verdict: Not always
    says:    It did in 1955 and 1957, but not in 1964.
    if:      [premier censured, flown in, plot]
    needs:   the members of each committee, with who promoted them.

parts:
  historians:
    heading: Historians disagree about his fall

historians:
  - who:    Orlando Figes
    says:   His reforms hurt the regional secretaries, and his erratic rule lost him his colleagues.
    source: figes-removal
  - who:    Joseph Torigian
    says:   Unpopular policies did not make it inevitable. The plotters ran a great risk, and he could have acted against them.
    source: torigian2022
