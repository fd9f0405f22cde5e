claims:
  when:
    claim:   He took it in spring
    asserts: Stalin took General Secretary in Avril 1922
