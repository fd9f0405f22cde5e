claims:
  early:
    claim:   He held it
    asserts: [Stalin held General Secretary in 1922, Stalin held]
