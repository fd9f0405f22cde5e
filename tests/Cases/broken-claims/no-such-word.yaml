claims:
  poor:
    claim:   He was envied
    asserts: Stalin envied Trotsky
