claims:
  early:
    claim:   He left early
    asserts: Zinovyev left Politburo in 1926
