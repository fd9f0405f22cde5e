namespace Apparat.Sentences;

internal enum TenureKind
{
    /// <summary>A seat is held for so many months.</summary>
    Term,
    Life,

    /// <summary>Seats are filled every so many months.</summary>
    Interval,

    /// <summary>They are filled at a yearly meeting, which need not mean that all are.</summary>
    Occasion,
    Staggered,
    Together,

    /// <summary>Nobody may serve more than so many terms.</summary>
    MostTerms,

    /// <summary>The same in months.</summary>
    MostMonths,
}

/// <summary>One thing that a sentence says of the time for which the seats of a body are held.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Value">Its number, if it has one.</param>
/// <param name="Body">The id of the body or office.</param>
internal sealed record TenureFigure(TenureKind Kind, int Value, string Body, LinkSentence Sentence)
{
    /// <summary>For an interval, how many seats come up each time, if that is said.</summary>
    public Quantity? Turn { get; init; }

    /// <summary>Whether that is the number that somebody chooses, as in "the Chair appoints three directors each year".</summary>
    public bool IsTurnChosen { get; init; }

    /// <summary>The id of the chooser whose seats it is about, where the body has several.</summary>
    public string? Chooser { get; init; }
}
