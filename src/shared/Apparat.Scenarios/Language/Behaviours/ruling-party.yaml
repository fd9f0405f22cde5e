# The behaviour of every shipped succession. Stored scenarios name this file, so other sentences or numbers need another name.
sentences:
  - voters weigh the seats promised to them
  - service earns esteem
  - those kept in place grow loyal
  - positions give way to those of the esteemed
  - the beaten submit
  - a failed revolt forfeits the seat
  - the office of a client serves the patron
  - people die of age
  - the old are pensioned off

priors:
  # Four times the usual pace of quarrels, tuned so that the struggle ends in time. Without "the beaten submit", leaders then fall too early.
  nu:        "lognormal(1, 0.3) [declared]"
  restraint: "beta(2, 2) [declared]"
  learning:  "lognormal(0.02, 0.7) [declared]"
  # Talk softens views, but does not merge two wings.
  susceptibility: "beta(2, 6) within 0..0.3 [declared]"
