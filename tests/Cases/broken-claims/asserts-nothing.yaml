claims:
  nothing:
    claim: He was great
