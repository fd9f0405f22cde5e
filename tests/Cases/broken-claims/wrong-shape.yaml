claims:
  - He was premier
