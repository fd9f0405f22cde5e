# The real scenes on which the answer's verdicts rest. They change no run: "explain --save" shows first a run that has the most of them.
# The format is in docs/reference/chronicles.md, and the sources are those of the answer.
search: 20000
# A longer search, among runs with promising draws, found this one. It also has the real order of falls, and loyal old followers.
also: 567960121
scenes:
  the Testament is held back from the congress of 1924:
    until: 1924-12
    never: Party Congress hears the Letter
  Kaganovich leads Ukraine for Stalin in December 1925:
    in:      1925-12
    happens: [Kaganovich leads Ukraine, Ukraine backs Stalin]
  Zinoviev's Leningrad opposes Stalin in December 1925:
    in:      1925-12
    happens: [Zinoviev leads Leningrad, Leningrad opposes Stalin]
  no other large region backs the Left then:
    in: 1925-12
    never:
      [Moscow backs Trotsky, Moscow backs Zinoviev, Moscow backs Kamenev,
       Urals backs Trotsky, Urals backs Zinoviev, Urals backs Kamenev,
       Siberia backs Trotsky, Siberia backs Zinoviev, Siberia backs Kamenev,
       North Caucasus backs Trotsky, North Caucasus backs Zinoviev, North Caucasus backs Kamenev,
       Transcaucasia backs Trotsky, Transcaucasia backs Zinoviev, Transcaucasia backs Kamenev]
  Kirov takes over Leningrad later:
    from:    1926-01
    happens: Kirov leads Leningrad
  Trotsky, Zinoviev and Kamenev fall between that congress and the end of 1927:
    from:    1925-12
    until:   1927-12
    happens: [Trotsky leaves Politburo, Zinoviev leaves Politburo, Kamenev leaves Politburo]
  Trotsky is expelled:
    from:    1926-01
    happens: Trotsky is expelled
  Bukharin falls after the grain crisis:
    from:    1928-02
    happens: Bukharin leaves Politburo
  Rykov and Tomsky stay until that crisis:
    until: 1928-01
    never: [Rykov leaves Politburo, Tomsky leaves Politburo]
  Stalin keeps his job:
    never: [Stalin leaves General Secretary, Stalin leaves Politburo]
