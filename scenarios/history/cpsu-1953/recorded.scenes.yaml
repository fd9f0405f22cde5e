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
# Each states one fact, so that all of its name is news where a run lacks it.
details:
  Zhukov, who is not simulated, helped to arrest Beria:
    in:      1953-06
    happens: something that is not simulated
  the Presidium got no new members until July 1955:
    until: 1955-06
    never: a newcomer sits in Presidium
  Kozlov became boss of Leningrad in 1953:
    until:   1953-12
    happens: Kozlov takes over Leningrad
  Malenkov stayed premier until February 1955:
    in:      1955-02
    happens: Malenkov leaves Premier
  Voroshilov kept his seat:
    never: Voroshilov leaves Presidium
  Mikoyan kept his seat:
    never: Mikoyan leaves Presidium
  the party approved the regional reform in February 1957:
    in:      1957-02
    happens: policy turns to power for the regions
  the revolt came only in June 1957:
    until: 1957-05
    never: Presidium votes to remove Khrushchev
  Bulganin was one of 7 rebels:
    from:  1957-01
    until: 1957-12
    never: Bulganin votes to keep Khrushchev
  Malenkov was a rebel:
    from:  1957-01
    until: 1957-12
    never: Malenkov votes to keep Khrushchev
  Molotov was a rebel:
    from:  1957-01
    until: 1957-12
    never: Molotov votes to keep Khrushchev
  Kaganovich was a rebel:
    from:  1957-01
    until: 1957-12
    never: Kaganovich votes to keep Khrushchev
  Voroshilov was a rebel:
    from:  1957-01
    until: 1957-12
    never: Voroshilov votes to keep Khrushchev
  Pervukhin was a rebel:
    from:  1957-01
    until: 1957-12
    never: Pervukhin votes to keep Khrushchev
  Saburov was a rebel:
    from:  1957-01
    until: 1957-12
    never: Saburov votes to keep Khrushchev
  Mikoyan backed Khrushchev:
    from:  1957-01
    until: 1957-12
    never: Mikoyan votes to remove Khrushchev
  no newcomer voted against Khrushchev:
    from:  1957-01
    until: 1957-12
    never: a newcomer to Presidium votes to remove Khrushchev
  Zhukov had the committee's members flown in:
    in:      1957-06
    happens: something that is not simulated
  Malenkov fell in June 1957:
    in:      1957-06
    happens: Malenkov leaves Presidium
  Molotov fell in June 1957:
    in:      1957-06
    happens: Molotov leaves Presidium
  Kaganovich fell in June 1957:
    in:      1957-06
    happens: Kaganovich leaves Presidium
  Kozlov backed Khrushchev in 1957:
    in:      1957-06
    happens: Kozlov follows Khrushchev
  Kozlov joined the Presidium in June 1957:
    in:      1957-06
    happens: Kozlov enters Presidium
  Khrushchev had Zhukov removed in October 1957:
    in:      1957-10
    happens: something that is not simulated
  Malenkov was not expelled in the 1950s:
    never: Malenkov is expelled
  Molotov was not expelled in the 1950s:
    never: Molotov is expelled
  Kaganovich was not expelled in the 1950s:
    never: Kaganovich is expelled
  Bulganin was not expelled in the 1950s:
    never: Bulganin is expelled
  Bulganin stayed premier until March 1958:
    in:      1958-03
    happens: Bulganin leaves Premier
  Khrushchev became premier in March 1958:
    in:      1958-03
    happens: Khrushchev enters Premier
