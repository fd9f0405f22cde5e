# The real scenes on which the answer's verdicts rest. They change no run: "explain --save" shows first a run that has the most of them.
# The format is in docs/reference/chronicles.md, and the sources are those of the answer.
search: 20000
# A longer search, among runs with promising draws, found this one. None of the first runs has the revolt of 1957 with all the rest.
also: 10234127
scenes:
  Kozlov leads Leningrad for Khrushchev at the congress of 1956:
    in:      1956-02
    happens: [Kozlov leads Leningrad, Leningrad backs Khrushchev]
  Malenkov loses the premiership in 1954 or 1955:
    from:    1954-01
    until:   1955-12
    happens: Malenkov leaves Premier
  Bulganin is premier in 1956:
    in:      1956-02
    happens: Bulganin sits in Premier
  the Presidium votes to remove Khrushchev in 1957:
    from:    1957-01
    until:   1957-12
    happens: Presidium votes to remove Khrushchev
  Malenkov, Molotov and Kaganovich fall in 1957:
    from:    1957-01
    until:   1957-12
    happens: [Malenkov leaves Presidium, Molotov leaves Presidium, Kaganovich leaves Presidium]
  Bulganin falls in 1958:
    from:    1958-01
    happens: Bulganin leaves Presidium
  Khrushchev ends as premier:
    in:      1958-12
    happens: Khrushchev sits in Premier
  Khrushchev keeps his job:
    never: [Khrushchev leaves First Secretary, Khrushchev leaves Presidium]
