# The broad version: Rykov and Tomsky are contenders too, and the story runs to the end of 1930, when the last of the rivals left the Politburo.
scenario: The Bolshevik party to the end of 1930, with Rykov and Tomsky among the rivals
based on: scenario.yaml
until:    1930-12-31

bodies:
  Party Congress:
    seats: {1930-06-26: 1268}
    meets: {dates: [1923-04-17, 1924-05-23, 1925-12-18, 1927-12-02, 1930-06-26]}
  Candidate Members:    {seats: {1930-06-26: 67}}
  Control Commission:   {seats: {1930-06-26: 187}}
  Politburo:            {seats: {1930-06-26: 10}}
  Politburo Candidates: {seats: {1930-06-26: 5}}
  Orgburo:              {seats: {1930-06-26: 11}}

# The members of the Politburo of 3 April 1922 and those whom the Letter characterises, the founder aside.
contenders: {people: [Trotsky, Stalin, Zinoviev, Kamenev, Bukharin, Pyatakov, Rykov, Tomsky], source: [letter1922, izvestiia1990]}

question:
  text: How far does Stalin's position as General Secretary explain his defeat of his rivals, 1922-30?
  rivals:
    Bukharin:
    Bukharin, Rykov and Tomsky: [Bukharin, Rykov, Tomsky]
  scope:
    - The story starts with Stalin already in office. It does not explain why he was chosen.
    - This is the broad version. The main scenario ends with 1929 and counts only the six men whom Lenin described in his Letter.

stages:
  the Right: [Bukharin, Rykov, Tomsky]
