law:     Associations Incorporation Act 2009 (NSW)
about:   An incorporated association in New South Wales, Australia
sources: australia-nsw.bib
text of: 1 September 2016, with the model constitution of 2022
left out: what the model constitution says on elections, removal, vacancies, expulsion and proxies
special resolution: three quarters # section 39
bodies:  {Members: {each: Member}, Board: {each: Director}}
binding: [10]

# Under section 25, the model constitution applies to required matters that an association's own leaves out.
clauses:
  10:
    means:  Members amend these by-laws by three quarters, with 21 days notice
    gist:   Changing the constitution takes three quarters of the votes cast, after 21 days' notice (section 39).
    source: nsw-act-2009
  25-model-23:
    means:  Board needs 3 Directors
    gist:   Under clause 23 of the model constitution, the committee can decide with three of its members present.
    source: nsw-model-2022
  25-model-29:
    means:  [Board calls special meetings of Members, "5% of Members call a meeting of Members, if Board does not within 1 month"]
    gist:   Under clause 29 of the model constitution, the committee can call a special meeting, and 5% of the members can force one.
    source: nsw-model-2022
  25-model-31:
    means:  [Members need 5 Members, "when adjourned, Members need 3 Members"]
    gist:   Under clause 31 of the model constitution, a general meeting can decide with five members, or with three at a second attempt.
    source: nsw-model-2022
