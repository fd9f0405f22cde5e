# The real scenes on which the answer's verdicts rest. They change no run: "explain --save" shows first a run that has the most of them.
# The format is in docs/reference/chronicles.md, and the sources are those of the answer.
search: 20000
# A longer search, among runs with promising draws, found this one. None of the first runs has the revolt of 1957 with all the rest.
also: 10234127
scenes:
  Kozlov led Leningrad for Khrushchev at the congress of 1956:
    in:      1956-02
    happens: [Kozlov leads Leningrad, Leningrad backs Khrushchev]
  Malenkov lost the premiership in 1954 or 1955:
    from:    1954-01
    until:   1955-12
    happens: Malenkov leaves Premier
  Bulganin was premier in 1956:
    in:      1956-02
    happens: Bulganin sits in Premier
  the Presidium voted to remove Khrushchev in 1957:
    from:    1957-01
    until:   1957-12
    happens: Presidium votes to remove Khrushchev
  Malenkov, Molotov and Kaganovich fell in 1957:
    from:    1957-01
    until:   1957-12
    happens: [Malenkov leaves Presidium, Molotov leaves Presidium, Kaganovich leaves Presidium]
  Bulganin fell in 1958:
    from:    1958-01
    happens: Bulganin leaves Presidium
  Khrushchev became premier in 1958:
    in:      1958-12
    happens: Khrushchev sits in Premier
  Khrushchev kept his job until 1964:
    never: [Khrushchev leaves First Secretary, Khrushchev leaves Presidium]
# What else the answer or the record says, and a run can contradict. The picture and "tell" name each that the picked run lacks.
details:
  Kozlov became boss of Leningrad in 1953:
    until:   1953-12
    happens: Kozlov takes over Leningrad
  Malenkov stayed premier until February 1955:
    from:    1955-01
    until:   1955-04
    happens: Malenkov leaves Premier
  the Presidium had no new members when Malenkov lost the premiership:
    until: 1955-02
    never: a newcomer to Presidium votes to remove Malenkov
  Voroshilov and Mikoyan kept their seats:
    never: [Voroshilov leaves Presidium, Mikoyan leaves Presidium]
  Bulganin sided with the rebels, who had 7 of the Presidium's 11 votes:
    from:  1957-01
    until: 1957-06
    happens:
      [Malenkov votes to remove Khrushchev, Molotov votes to remove Khrushchev, Kaganovich votes to remove Khrushchev,
       Bulganin votes to remove Khrushchev, Voroshilov votes to remove Khrushchev, Pervukhin votes to remove Khrushchev,
       Saburov votes to remove Khrushchev]
  both of the Presidium's newcomers backed Khrushchev:
    from:  1957-01
    until: 1957-12
    never: a newcomer to Presidium votes to remove Khrushchev
  Malenkov, Molotov and Kaganovich revolted and fell together in June 1957:
    in: 1957-06
    happens:
      [Presidium votes to remove Khrushchev, Malenkov leaves Presidium, Molotov leaves Presidium, Kaganovich leaves Presidium]
  Kozlov backed Khrushchev, and joined the Presidium in 1957:
    from:    1957-01
    until:   1957-12
    happens: [Kozlov follows Khrushchev, Kozlov sits in Presidium]
  the losers stayed in the party until the 1960s:
    never: [Malenkov is expelled, Molotov is expelled, Kaganovich is expelled, Bulganin is expelled]
  Bulganin stayed premier until March 1958:
    from:    1958-01
    until:   1958-06
    happens: Bulganin leaves Premier
