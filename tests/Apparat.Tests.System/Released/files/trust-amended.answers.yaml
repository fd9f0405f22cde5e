# What you have confirmed with "apparat rules". Keep this file beside the document; you may edit it and add notes.
# An answer counts until its clause changes or a new sentence bears on it. Delete an entry to be asked again.

format: 2

# As a language model read it. Nobody has confirmed this. Delete it all to do without.
language model:
  version: "v1666a4"
  rulebook:
    - "BODY members = members [2]"
    - "BODY board = Board [1]"
    - "seats: 5 [1]"
    - "filled: 3 by founder [2]"
    - "filled: 2 by members [2]"
    - "BODY founder = Founder [2]"
    - "seats: 1 [2]"
    - "DECISION remove = remove a trustee"
    - "by: board [3]"
    - "free: no [3]"
    - "note: only for misconduct [3]"
    - "DECISION amend = amend these rules"
    - "by: members [4]"
    - "vote: 2/3 of cast [4]"
    - "note: by secret ballot [4]"
    - "free: yes [4]"

# Marks of the sentences that the document had, by which Apparat knows the new ones.
versions:
  v1666a4: "7435e8 3e8b03 47433e 93a0a8"
