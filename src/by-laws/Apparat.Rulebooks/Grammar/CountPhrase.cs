namespace Apparat.Rulebooks;

/// <summary>What the words around a figure can say about who is counted.</summary>
internal enum CountSense
{
    /// <summary>"of the members": all of them, unless other words narrow that.</summary>
    People,

    Votes,

    /// <summary>"all", "the whole", "in office".</summary>
    All,

    /// <summary>"present or not".</summary>
    AbsentToo,
    Seats,
    FilledSeatsOnly,
    Others,
    Present,
    Voting,

    /// <summary>"a two-thirds vote of the members" may or may not count the absent.</summary>
    MayBeNarrower,

    /// <summary>"at the meeting" may say who is counted, or only where.</summary>
    AtMeeting,

    /// <summary>"of those", without a noun.</summary>
    Those,

    /// <summary>A number of people who come or vote, on either side.</summary>
    Turnout,

    /// <summary>A model says that the document gives no base.</summary>
    Unstated,
    InPerson,
    WithProxies,
    WithAbstentions,
    WithoutAbstentions,
    InFavour,
    Signing,
    Unanimous,
    Absolute,
    AtLeast,

    /// <summary>"10% or 20" does not say which of the two holds.</summary>
    EitherFigure,
}

/// <summary>A figure with all that its words say. <see cref="CountMeaning"/> makes a quorum, a majority or a request of it.</summary>
/// <param name="Count">The figure, without a base.</param>
/// <param name="Senses">Each with the place of its first word.</param>
internal sealed record CountPhrase(RequiredCount Count, IReadOnlyDictionary<CountSense, int> Senses)
{
    public bool Says(CountSense sense) => Senses.ContainsKey(sense);
}

/// <summary>The count with which some words begin.</summary>
/// <param name="Count">Its base is null if the words give none.</param>
/// <param name="SaysAtLeast">Whether they say so outright.</param>
/// <param name="Unread">The words that are left.</param>
/// <param name="AfterAmount">All words after the bare figure.</param>
internal sealed record LeadingCount(RequiredCount Count, bool SaysAtLeast, string Unread, string AfterAmount);
