# The answer in the author's words. Apparat fills in the {figures}, and uses a text only while its conditions hold.
# The format is in docs/reference/answers.md.
opening:
  - says: Partly. The office probably helped, but Stalin also relied on allies.
    if:   [named by the centre > 20%, named by the centre < 50%, Leningrad against, allies needed in Politburo > 50%]
  - says: >-
      A national party secretary won {secretaries who won} Soviet successions. In {secretaries when Stalin won: date} Stalin was the only secretary with a vote in the
      ruling Politburo. That is no proof: later favourites may have been made secretaries because of his example. And in {joined under Khrushchev: date} Khrushchev was removed,
      although {joined under Khrushchev} colleagues had joined under him.
    if: [secretaries who won = 100%, secretaries when Stalin won = 1, joined under Khrushchev > 50%]
  - says: >-
      From 1922 Stalin ran the staff that appointed and moved local party bosses. They led the delegates who elected the Central Committee. In
      {named by the centre: date}, {named from above} bosses had been appointed from above, {named by the centre: count} of them by Moscow itself.
    if: [Leningrad against, moved > 50%, named from above < 50%]
  - says: >-
      Zinoviev and Kamenev helped him against Trotsky; Bukharin, Rykov and Tomsky against all three. By {new members needed in Politburo: date}
      he had turned on them too. His Politburo majority then rested on men promoted under him, though they had reached the Central Committee before he
      had the post.
    if:
      - allies needed in Politburo against Trotsky > 0
      - allies needed in Politburo against Zinoviev and Kamenev > 0
      - new members needed in Politburo against Bukharin = 100%
      - new members needed in Politburo = 1
      - veterans at the top = 100%
  - says: >-
      How sure is this? No voting lists were found, so most sides in the Central Committee are presumed. Its lists of members are partly reconstructed. And
      no count shows why people backed him.
    if: sides presumed in Central Committee > 50%

chiefs:
  tables:  history/party-chiefs
  heading: Several chiefs renewed half their Politburo sooner than Stalin.
  says:    Colleagues who joined under ten Soviet and Chinese party chiefs, by years in office
  source:  "Joined does not mean chosen by him. Lenin outranked Stalin until 1924. Source: mainly Wikipedia (CC BY-SA), transcribed by a language model."
  if:      [renewed faster than Stalin > 25%, renewed faster than Stalin < 75%]

model limits:
  says: The leaders' views were coded with hindsight. The model promotes too many newcomers to the top, and misses Khrushchev's rise.
  if:   veterans at the top = 100%

links:
  appoints:
    who:     Stalin's office
    claim:   Did it choose the local bosses?
    verdict: Partly
    says:    "From {recalled: date} it withdrew {recalled} from their posts. But in {named from above: date} most had not been formally appointed from above."
    if:      [recalled > 20%, named from above < 50%]
    needs:   dated lists of provincial secretaries for 1924 to 1929, with who named each.
  delivers:
    who:     Local party bosses
    claim:   Did they deliver the delegates?
    verdict: One case shown
    says: >-
      In {Leningrad against: date} Leningrad's delegates followed their leader, Zinoviev. Stalin still won, by {opposition delegates: rest} to
      {opposition delegates: count}. Under new bosses, Leningrad officially changed sides within weeks.
    if:    [Leningrad against, opposition delegates < 50%, new bosses, Leningrad members > 50%]
    needs: the roll call of December 1925, by delegation.
  elects:
    who:   Congress delegates
    claim: Did they elect whom he wanted?
    says:  "Besides those expelled, at least {opponents voted out: count} opponents were not re-elected. Who arranged that is not shown."
    seems: [opponents voted out > others out, opponents voted out < 50%]
    needs: records of who drew up the list of candidates for each congress.
  votes:
    who:   Central Committee
    claim: Were its newcomers more loyal?
    says: >-
      In its clashes below, at least {new members who opposed: share} of newcomers opposed him. So did {old members who opposed without leaders: share} of earlier members,
      rival leaders aside.
    seems: [old members who opposed > new members who opposed, old members who opposed > 4, old members who opposed without leaders < 3]
    needs: the minutes of the committee, with votes by name.

parts:
  happened:
    heading: Of Lenin's six, only Stalin was still at the top by 1930
    says: >-
      Lenin died in January 1924. His Testament had weighed up six men. Five of them fought for control of the Politburo.
      They argued over industry, peasants and world revolution.
    source: Only seats with a vote are shown.
    if: [contenders left = 1, contenders left > 16%, contenders left < 17%]
  office:
    heading: The usual explanation is only partly proved
    says:    "It claims a circle of power: Stalin chose the people who chose the committee that kept him in office."
    if:      [named by the centre > 20%, named by the centre < 50%]
  votes:
    heading: He relied on allies, then on newly promoted men
    says: >-
      Had his allies switched, he would have been outnumbered in {allies needed in Politburo} Politburo line-ups in
      {allies needed in Politburo: date}. Newcomers gained their vote after he became General Secretary.
    source: "Sources: party documents and histories. These are not recorded votes: a language model labelled the sides."
    if: [allies needed in Politburo > 50%, new members needed in Politburo against Bukharin = 100%]
  seats:
    heading: His opponents often lost their seats
    says: >-
      In 1927, {opponents expelled: count} members of the Central Committee were expelled. In 1921, before Stalin's post existed, all three party secretaries
      opposed Lenin on trade unions, and lost their seats.
    source: From 1923 on, members whose side is doubtful are left out.
    if:    secretaries for Trotsky = 100%
    seems: [opponents out > others out, others out < 15%, opponents out before > others out before]
  causes:
    heading: Take one cause out of the model, or ask what if
    says: >-
      The model replays 1922 to 1929 many times, each time without one cause. "The party
      machine" is Stalin's office with its bosses. To win is to be the last of the six in the Politburo.
    if: [wins > 40%, wins without The party machine < 10%]
  model:
    heading: In a computer model, it depends on the start
    says: >-
      The model follows from assumptions, and is no evidence of what happened. Runs from 1924 keep what the office had already gained him.
      To win is to be the last of the six in the Politburo.
    if: [wins without the powers from the later day > 35%, wins without the powers < 15%, wins without the powers if well backed > 35%]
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
