scenario: A bomb of aliases
from: 2020-01-01
until: 2020-12-31
a: &a [one, one, one, one, one, one, one, one]
b: &b [*a, *a, *a, *a, *a, *a, *a, *a]
