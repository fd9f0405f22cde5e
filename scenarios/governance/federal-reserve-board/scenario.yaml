scenario: The Board of Governors of the Federal Reserve
about:    Seven governors for fourteen years, one term ending every second January. When does a president have four of them?
from:     2025-02-01
until:    2045-01-31
step:     month
sources:  sources.bib

# President and Senate stand outside: no clause of this act fills them.
bodies:
  President:             {count: 1, source: fra}
  Senate:                {count: 100, meets: monthly, each: Senator, source: fra}
  Governors:             {seats: 7, each: Governor, meets: monthly, term: 168 months, rank: 1, turnover: "0.008..0.02 [declared]", source: fra}
  Chair:                 {office of: Governors, term: 48 months, source: fra}
  Bank Boards:           {count: 72, each: Bank Director, source: fra}
  Bank Presidents:       {seats: 5, each: Bank President, term: 60 months, rank: 0.5, source: fra}
  Open Market Committee: {of: [Governors, Bank Presidents], meets: every 2 months, source: fra}

clauses:
  10.1:           {means: President appoints Governors with the consent of Senate, gist: Seven members appointed by the President with the advice and consent of the Senate., source: fra}
  10.1-districts: {gist: Not more than one member from any one district., aside: a district for each governor; no trait of persons is told here, source: fra}
  10.2:           {gist: "Terms of fourteen years, one ending every second year; a successor to an unexpired term serves only the rest of it.", aside: "the term, stated under organs", source: fra}
  10.2-cause:     {means: "President dismisses any Governor for cause", gist: A member may be removed for cause by the President., source: fra}
  10.2-chair:     {means: "President appoints Chair with the consent of Senate, from Governors", gist: "One of the members is designated as chair for four years, with the consent of the Senate.", source: fra}
  12A(a):         {gist: "The committee is the governors and five presidents of reserve banks, New York's always, the others in turn.", aside: "who sits in the committee, stated under organs", source: fra}
  4.4:            {means: Bank Boards appoint Bank Presidents with the consent of Governors, gist: "Each bank's president is appointed by its directors of classes B and C, with the approval of the Board of Governors, for five years.", source: fra}
  12A(b):         {means: Open Market Committee decides policy by majority, gist: The committee decides on open market operations., source: fra}
  11(f):          {means: Governors dismiss any Bank President by majority, gist: The board may suspend or remove any officer or director of a reserve bank., source: fra}

notes:
  - The governors approve the five other members of the committee, so those five are not independent of them.
