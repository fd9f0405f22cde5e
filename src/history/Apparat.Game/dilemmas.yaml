# Dilemmas that fit any scenario. They come up when none of a scenario's own does.
dilemmas:
  outside:
    unless: [<player> is at the top, <player> has fallen]
    text:   You have no seat at the top. Those who have one decide who gets the next.
    ask:    How do you get in?
    options:
      rally:
        kind:  fight
        do:    Rally the others against <rival>
        gain:  A seat may come free.
        price: <rival> has every reason to keep you out.
        deeds: opposes <rival>
        also:  [offers <second> an alliance against <rival>, moves against <rival>]
      serve:
        kind:  follow
        do:    Make yourself useful to <rival>
        gain:  You are on the strong side, and can put your people forward.
        price: Your votes make <rival> stronger still.
        deeds: supports <rival>
        also:  places supporters

  cornered:
    if:   [<player> is at the top, <rival> is against <player>]
    text: <rival> has turned against you.
    ask:  Do you fight, or give way?
    options:
      strike:
        kind:  fight
        do:    Strike first
        gain:  If the vote passes, <rival> is weakened.
        price: If it fails, <rival> may hit back at once.
        deeds: [opposes <rival>, moves against <rival>]
      unite:
        kind:  ally
        do:    Ask <second> for help
        gain:  Two followings vote as one.
        price: <second> may refuse, and the quarrel goes on.
        deeds: offers <second> an alliance against <rival>
        also:  offers <third> an alliance against <rival>
      submit:
        kind:  follow
        do:    Give way, and back <rival>
        gain:  You are no longer in the enemy's camp.
        price: Your votes help <rival> against everyone else.
        deeds: supports <rival>
        also:  places supporters

  seats:
    if:   <player> is at the top
    text: Seats come free from time to time. Filling them takes all your time, and so does finding friends.
    ask:  Do you build your own following, or borrow one?
    options:
      unite:
        kind:  ally
        do:    Join <second> against <rival>
        gain:  Two followings vote as one.
        price: You make an enemy of <rival>, and place nobody.
        deeds: offers <second> an alliance against <rival>
      staff:
        kind:  appoint
        do:    Put your own people forward
        gain:  Those who get a seat will owe it to you.
        price: You stand alone, and a growing following draws fire.
        deeds: places supporters
      serve:
        kind:  follow
        do:    Back <rival>
        gain:  You are on the strong side.
        price: Your votes make <rival> stronger still.
        deeds: supports <rival>

  showdown:
    if:   <player> is at the top
    text: Nobody leaves the top unless somebody calls a vote.
    ask:  Is this the moment?
    options:
      strike:
        kind:  fight
        do:    Call a vote against <rival>
        gain:  If it passes, your strongest rival is weakened.
        price: If it fails, <rival> may hit back at once.
        deeds: [opposes <rival>, moves against <rival>]
        also:  offers <second> an alliance against <rival>
      gang:
        kind:  follow
        do:    Join <rival> against <weakest>
        gain:  The strongest may vote with you.
        price: One fewer stands between <rival> and you.
        deeds: [supports <rival>, moves against <weakest>, offers <rival> an alliance against <weakest>]
      bide:
        kind:  wait
        do:    Not yet
        gain:  You make no enemy, and can put your people forward.
        price: Your rivals use the time too.
        also:  places supporters
