namespace Apparat.Rulebooks;

/// <summary>What the clauses that decide a chain are about. <c>corpus/chains.md</c> of the trainer defines each.</summary>
internal enum ClauseTopic
{
    /// <summary>Who chooses most of the board.</summary>
    Chooser,

    /// <summary>Who sits on the board.</summary>
    Seats,

    /// <summary>Who in turn chooses that chooser.</summary>
    ChooserBy,

    /// <summary>Who may stand.</summary>
    Candidates,

    /// <summary>Who chooses those who nominate.</summary>
    NominatorBy,

    /// <summary>Who the members are, and who admits them.</summary>
    Members,

    /// <summary>Who can expel them.</summary>
    Expel,
}

/// <summary>The fixed answers on those topics. Labels, menus and <c>--confirm</c> share them.</summary>
internal enum ClauseAnswer
{
    Silent,
    Members,
    Board,
    Chair,
    Other,
    Several,
    Nobody,
    Anyone,
    Approved,
    Directors,
    None,
    Limited,
    Free,
}
