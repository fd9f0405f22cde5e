# The real scenes on which the answer's verdicts rest. They change no run: "explain --save" shows first a run that has the most of them.
# The format is in docs/reference/chronicles.md, and the sources are those of the answer.
search: 20000
scenes:
  the Testament was held back from the congress of 1924:
    until: 1924-12
    never: Party Congress hears the Letter
  Kaganovich led Ukraine for Stalin in December 1925:
    in:      1925-12
    happens: [Kaganovich leads Ukraine, Ukraine backs Stalin]
  Zinoviev's Leningrad opposed Stalin in December 1925:
    in:      1925-12
    happens: [Zinoviev leads Leningrad, Leningrad opposes Stalin]
  no other large region backed the Left in December 1925:
    in: 1925-12
    never:
      [Moscow backs Trotsky, Moscow backs Zinoviev, Moscow backs Kamenev,
       Urals backs Trotsky, Urals backs Zinoviev, Urals backs Kamenev,
       Siberia backs Trotsky, Siberia backs Zinoviev, Siberia backs Kamenev,
       North Caucasus backs Trotsky, North Caucasus backs Zinoviev, North Caucasus backs Kamenev,
       Transcaucasia backs Trotsky, Transcaucasia backs Zinoviev, Transcaucasia backs Kamenev]
  Kirov took over Leningrad after the congress of 1925:
    from:    1926-01
    happens: Kirov leads Leningrad
  Trotsky, Zinoviev and Kamenev fell between the congress of 1925 and the end of 1927:
    from:    1925-12
    until:   1927-12
    happens: [Trotsky leaves Politburo, Zinoviev leaves Politburo, Kamenev leaves Politburo]
  Trotsky was expelled:
    from:    1926-01
    happens: Trotsky is expelled
  Bukharin fell after the grain crisis:
    from:    1928-02
    happens: Bukharin leaves Politburo
  Rykov and Tomsky kept their seats until the grain crisis:
    until: 1928-01
    never: [Rykov leaves Politburo, Tomsky leaves Politburo]
  Stalin kept his job:
    never: [Stalin leaves General Secretary, Stalin leaves Politburo]
# What else the answer or the record says, and a run can contradict. The picture and "tell" name each that the picked run lacks.
details:
  Trotsky kept the army until January 1925:
    from:    1925-01
    until:   1925-06
    happens: Trotsky leaves People's Commissars
  Kaganovich became boss of Ukraine in 1925:
    from:    1925-01
    until:   1925-12
    happens: Kaganovich takes over Ukraine
  Kaganovich stayed Stalin's man:
    from: 1925-12
    never:
      [Kaganovich follows Trotsky, Kaganovich follows Zinoviev, Kaganovich follows Kamenev,
       Kaganovich follows Bukharin, Kaganovich follows Rykov, Kaganovich follows Tomsky]
  Molotov, Voroshilov and Ordzhonikidze never deserted Stalin:
    from: 1924-02
    never:
      [Voroshilov deserts Stalin, Ordzhonikidze deserts Stalin,
       Molotov follows Trotsky, Molotov follows Zinoviev, Molotov follows Kamenev, Molotov follows Bukharin]
  Zinoviev and Kamenev turned against Stalin in 1925:
    from:    1925-01
    until:   1925-12
    happens: [Zinoviev opposes Stalin, Kamenev opposes Stalin]
  Trotsky stood aside in 1925:
    from:  1925-01
    until: 1925-12
    never: [Trotsky allies with Zinoviev, Trotsky allies with Kamenev]
  all large regions but Leningrad backed Stalin:
    in:      1925-12
    happens: [Moscow backs Stalin, Urals backs Stalin, Siberia backs Stalin, North Caucasus backs Stalin, Transcaucasia backs Stalin]
  Kirov took over Leningrad in 1926:
    from:    1926-01
    until:   1926-12
    happens: Kirov takes over Leningrad
  Trotsky joined Zinoviev and Kamenev in 1926:
    from:    1926-01
    until:   1926-12
    happens: [Trotsky allies with Zinoviev, Trotsky allies with Kamenev]
  Bukharin was Stalin's ally until 1928:
    from:  1925-01
    until: 1927-12
    never: Bukharin opposes Stalin
  Trotsky, Zinoviev and Kamenev were expelled in late 1927:
    from:    1927-07
    until:   1927-12
    happens: [Trotsky is expelled, Zinoviev is expelled, Kamenev is expelled]
  Zinoviev and Kamenev were readmitted in 1928:
    from:    1927-07
    until:   1928-12
    happens: [Zinoviev is readmitted, Kamenev is readmitted]
    never:   [Zinoviev is exiled, Kamenev is exiled]
  Trotsky was exiled in 1928:
    from:    1928-01
    until:   1928-12
    happens: Trotsky is exiled
  Syrtsov took over Siberia in 1926:
    from:    1926-01
    until:   1926-12
    happens: Syrtsov takes over Siberia
  Molotov replaced Bukharin's ally Uglanov in Moscow in 1928:
    from:    1928-01
    until:   1928-12
    happens: [Uglanov follows Bukharin, Molotov takes over Moscow]
  Bukharin never allied with the Left:
    from:  1926-01
    never: [Bukharin allies with Zinoviev, Bukharin allies with Kamenev]
  Bukharin fell in November 1929:
    from:    1929-07
    happens: Bukharin leaves Politburo
  Rykov and Tomsky stayed until 1930:
    never: [Rykov leaves Politburo, Tomsky leaves Politburo]
  Bukharin, Rykov and Tomsky recanted, and stayed in the party:
    never: [Bukharin is expelled, Rykov is expelled, Tomsky is expelled]
