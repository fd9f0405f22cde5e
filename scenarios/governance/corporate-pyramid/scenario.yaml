scenario: A family at the top of a pyramid of companies
about:    Five relatives hold 51% of one company, which holds others. How many people, and how much capital, command the whole group?
from:     2025-01-01
until:    2034-12-31
step:     month
sources:  sources.bib

# Each company is a meeting of a hundred votes; what nobody below is said to hold is dispersed. All figures are declared.
bodies:
  Family Council:          {count: 5, each: Relative, meets: quarterly, source: declared}
  Family Company:          {count: 100, meets: yearly, source: declared}
  Steel Company:           {count: 100, meets: yearly, source: declared}
  Insurance Company:       {count: 100, meets: yearly, source: declared}
  Banking Company:         {count: 100, meets: yearly, source: declared}
  Family Company Board:    {seats: 7, each: Family Company Director, meets: monthly, term: until next Family Company, rank: 1, source: declared}
  Steel Company Board:     {seats: 7, each: Steel Company Director, meets: monthly, term: until next Steel Company, rank: 1, source: declared}
  Insurance Company Board: {seats: 7, each: Insurance Company Director, meets: monthly, term: until next Insurance Company, rank: 1, source: declared}
  Banking Company Board:   {seats: 9, each: Banking Company Director, meets: monthly, term: until next Banking Company, rank: 1, source: declared}

clauses:
  holding.shares:    {means: Family Council holds 51% of the votes of Family Company, gist: The family votes its shares as one by agreement., source: [bebchuk2000, declared]}
  steel.shares:      {means: Family Company holds 51% of the votes of Steel Company, gist: A second tier., source: [bebchuk2000, declared]}
  insurance.shares:  {means: [Family Company holds 21% of the votes of Insurance Company, Steel Company holds 30% of the votes of Insurance Company], gist: "Two holdings, neither a majority.", source: [bebchuk2000, declared]}
  bank.shares:       {means: [Steel Company holds 15% of the votes of Banking Company, Insurance Company holds 40% of the votes of Banking Company], gist: "The bank is held from below, by companies of the group.", source: [bebchuk2000, declared]}
  insurance.cross:   {means: Banking Company holds one quarter of the votes of Insurance Company, gist: "A cross-holding: the bank holds part of what holds it.", source: [bebchuk2000, declared]}
  holding.elects:    {means: "Family Company elects Family Company Board by plurality, in secret", gist: Directors are elected yearly by the shares., source: declared}
  holding.removes:   {means: Family Company dismisses any Family Company Director by majority of all members, gist: "A majority of all shares may remove a director, with or without cause.", source: declared}
  holding.quorum:    {means: Family Company needs a majority of Family Company, gist: "A majority of the shares is a quorum.", source: declared}
  steel.elects:      {means: "Steel Company elects Steel Company Board by plurality, in secret", gist: Directors are elected yearly by the shares., source: declared}
  steel.removes:     {means: Steel Company dismisses any Steel Company Director by majority of all members, gist: "A majority of all shares may remove a director, with or without cause.", source: declared}
  steel.quorum:      {means: Steel Company needs a majority of Steel Company, gist: "A majority of the shares is a quorum.", source: declared}
  insurance.elects:  {means: "Insurance Company elects Insurance Company Board by plurality, in secret", gist: Directors are elected yearly by the shares., source: declared}
  insurance.removes: {means: Insurance Company dismisses any Insurance Company Director by majority of all members, gist: "A majority of all shares may remove a director, with or without cause.", source: declared}
  insurance.quorum:  {means: Insurance Company needs a majority of Insurance Company, gist: "A majority of the shares is a quorum.", source: declared}
  bank.elects:       {means: "Banking Company elects Banking Company Board by plurality, in secret", gist: Directors are elected yearly by the shares., source: declared}
  bank.removes:      {means: Banking Company dismisses any Banking Company Director by majority of all members, gist: "A majority of all shares may remove a director, with or without cause.", source: declared}
  bank.quorum:       {means: Banking Company needs a majority of Banking Company, gist: "A majority of the shares is a quorum.", source: declared}

notes:
  - A constructed group; the shape, tiers of just over one half and a cross-holding, is that of the literature (bebchuk2000, laporta1999).
  - Agreements among the dispersed holders, dual-class shares and limits of law on cross-holdings are left out.
