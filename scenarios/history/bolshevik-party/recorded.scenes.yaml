# The real scenes on which the answer's verdicts rest. They change no run: "explain --save" shows first a run that has the most of them.
# The format is in docs/reference/chronicles.md, and the sources are those of the answer.
search: 20000
# A longer search, among runs with promising draws, found this one. It also has the real order of falls.
also: 567960121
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
  Molotov never deserted Stalin:
    never: Molotov deserts Stalin
# What else the answer or the record says, and a run can contradict. The picture and "tell" name each that the picked run lacks.
# Each states one fact, so that all of its name is news where a run lacks it.
details:
  Trotsky lost the army in January 1925:
    in:      1925-01
    happens: Trotsky leaves People's Commissars
  Kaganovich got Ukraine in April 1925:
    in:      1925-04
    happens: Kaganovich takes over Ukraine
  Kaganovich stayed Stalin's man:
    from:  1925-04
    never: [Kaganovich follows Trotsky, Kaganovich follows Zinoviev, Kaganovich follows Kamenev,
            Kaganovich follows Bukharin, Kaganovich follows Rykov, Kaganovich follows Tomsky]
  Molotov was Stalin's man:
    never: [Molotov follows Trotsky, Molotov follows Zinoviev, Molotov follows Kamenev,
            Molotov follows Bukharin, Molotov follows Rykov, Molotov follows Tomsky]
  Kirov was Stalin's friend:
    never: [Kirov follows Trotsky, Kirov follows Zinoviev, Kirov follows Kamenev,
            Kirov follows Bukharin, Kirov follows Rykov, Kirov follows Tomsky]
  Zinoviev turned against Stalin in 1925:
    from:    1925-01
    until:   1925-12
    happens: Zinoviev opposes Stalin
  Kamenev turned against Stalin in 1925:
    from:    1925-01
    until:   1925-12
    happens: Kamenev opposes Stalin
  Trotsky stood aside in 1925:
    from:  1925-02
    until: 1925-12
    never: [Trotsky allies with Zinoviev, Trotsky allies with Kamenev, Trotsky allies with Stalin,
            Trotsky votes on Zinoviev, Trotsky votes on Kamenev, Trotsky votes on Stalin]
  Moscow backed Stalin in 1925:
    in:      1925-12
    happens: Moscow backs Stalin
  the Urals backed Stalin in 1925:
    in:      1925-12
    happens: Urals backs Stalin
  Siberia backed Stalin in 1925:
    in:      1925-12
    happens: Siberia backs Stalin
  the North Caucasus backed Stalin in 1925:
    in:      1925-12
    happens: North Caucasus backs Stalin
  Transcaucasia backed Stalin in 1925:
    in:      1925-12
    happens: Transcaucasia backs Stalin
  Kirov got Leningrad in 1926:
    from:    1926-01
    until:   1926-12
    happens: Kirov takes over Leningrad
  Kirov followed Zinoviev directly:
    until: 1926-12
    never: neither Zinoviev nor Kirov leads Leningrad
  Trotsky joined Zinoviev in 1926:
    from:    1926-01
    until:   1926-12
    happens: Trotsky allies with Zinoviev
  Trotsky joined Kamenev in 1926:
    from:    1926-01
    until:   1926-12
    happens: Trotsky allies with Kamenev
  Trotsky fell in 1926:
    from:    1926-01
    until:   1926-12
    happens: Trotsky leaves Politburo
  Zinoviev fell in 1926:
    from:    1926-01
    until:   1926-12
    happens: Zinoviev leaves Politburo
  Kamenev was demoted in January 1926:
    from:    1925-12
    until:   1926-01
    happens: Kamenev leaves Politburo
  Bukharin was Stalin's ally until 1928:
    from:  1925-01
    until: 1927-12
    never: Bukharin opposes Stalin
  Trotsky was expelled in late 1927:
    from:    1927-07
    until:   1927-12
    happens: Trotsky is expelled
  Zinoviev was expelled in late 1927:
    from:    1927-07
    until:   1927-12
    happens: Zinoviev is expelled
  Kamenev was expelled in late 1927:
    from:    1927-07
    until:   1927-12
    happens: Kamenev is expelled
  Zinoviev gave in:
    never: Zinoviev is exiled
  Kamenev gave in:
    never: Kamenev is exiled
  Zinoviev was readmitted in 1928:
    from:    1928-01
    until:   1928-12
    happens: Zinoviev is readmitted
  Kamenev was readmitted in 1928:
    from:    1928-01
    until:   1928-12
    happens: Kamenev is readmitted
  Trotsky was exiled in 1928:
    from:    1928-01
    until:   1928-12
    happens: Trotsky is exiled
  Trotsky was never readmitted:
    never: Trotsky is readmitted
  Syrtsov got Siberia in 1926:
    from:    1926-01
    until:   1926-12
    happens: Syrtsov takes over Siberia
  Uglanov led Moscow until 1928:
    from:    1928-01
    until:   1928-12
    happens: Uglanov loses Moscow
  Uglanov backed Bukharin in 1928:
    from:    1928-01
    until:   1928-12
    happens: Uglanov follows Bukharin
  Molotov got Moscow in 1928:
    from:    1928-01
    until:   1928-12
    happens: Molotov takes over Moscow
  Bukharin never allied with the Left:
    from:  1926-01
    never: [Bukharin allies with Trotsky, Bukharin allies with Zinoviev, Bukharin allies with Kamenev]
  Stalin had the Politburo's majority against Bukharin:
    from:  1928-01
    never: Stalin lacks a majority of Politburo
  Bukharin fell in November 1929:
    in:      1929-11
    happens: Bukharin leaves Politburo
  Rykov left the Politburo in 1930:
    never: Rykov leaves Politburo
  Tomsky left the Politburo in 1930:
    never: Tomsky leaves Politburo
  Bukharin stayed in the party:
    never: Bukharin is expelled
  Rykov stayed in the party:
    never: Rykov is expelled
  Tomsky stayed in the party:
    never: Tomsky is expelled
