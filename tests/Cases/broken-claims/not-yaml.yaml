claims:
	one: {claim: a tab}
