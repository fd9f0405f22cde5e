namespace Apparat.Sentences;

/// <summary>What the words of <c>link-signs.txt</c> show.</summary>
internal enum Sign
{
    /// <summary>A power needs no reason.</summary>
    AtWill,

    /// <summary>A power needs a stated ground.</summary>
    Cause,

    /// <summary>Beside the stated grounds, any other will do.</summary>
    CatchAll,

    /// <summary>A seat is filled only between elections.</summary>
    Stopgap,

    /// <summary>A seat is empty because its term is over, so to fill it is the ordinary election.</summary>
    TermEnd,

    /// <summary>Seats come up in turn.</summary>
    Turns,

    /// <summary>It was so only at first.</summary>
    Former,

    /// <summary>What follows is only believed, asked or proposed.</summary>
    Hearsay,

    /// <summary>It holds only as far as the board or an officer allows.</summary>
    ByLeave,
    NoVote,
    FirstPeriod,
    Afterwards,
    ForLife,

    /// <summary>Nobody chooses the one who is spoken of.</summary>
    Unchosen,

    /// <summary>The words are about candidates.</summary>
    Standing,

    /// <summary>There is no other way.</summary>
    Sole,

    /// <summary>The same in words that leave little doubt.</summary>
    Exclusive,

    /// <summary>A further way onto the ballot, which a <see cref="Denial"/> closes.</summary>
    OpenBallot,
    Denial,

    /// <summary>A candidate must only be a member, or old enough.</summary>
    Eligibility,
    Joining,

    /// <summary>Nobody can be refused as a member.</summary>
    OpenDoor,
    Expelling,
    Membership,

    /// <summary>Ordinary members vote, or make a quorum.</summary>
    Franchise,

    /// <summary>Somebody has more votes than the others.</summary>
    Outvoting,
    Refilling,
    Appeal,
    NoMembers,
    Election,

    /// <summary>The board or the officers are elected, by whomever.</summary>
    BoardElection,

    /// <summary>Those who leave say who follows them.</summary>
    OwnSuccessor,

    /// <summary>The ordinary members meet or vote.</summary>
    Voters,
}
