claims:
  gensec-1922:
    claim:   He was appointed in 1922
    asserts: Stalin took General Secretary in 1922
