claims:
  one:
    claim:   He held it
    kind:    opinion
    assert:  Stalin held General Secretary in 1922
    asserts: Stalin held General Secretary in 1922
