claims:
  why:
    claim:   The machine did it
    kind:    mechanism
    factors: [The power to apoint]
