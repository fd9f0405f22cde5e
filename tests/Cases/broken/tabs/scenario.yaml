scenario: Indented with a tab
from: 2020-01-01
until: 2020-12-31
organs:
	Board: {seats: 5, source: declared}
