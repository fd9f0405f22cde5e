namespace Apparat.Reviewing;

/// <summary>A weak point that may be there. It rests on a reading or a silence that is neither sure nor confirmed.</summary>
/// <param name="Key">The key that its weak point would have.</param>
/// <param name="Severity">How bad that would be.</param>
/// <param name="Text">What may be wrong, and the one question that would settle it.</param>
/// <param name="Clauses">What to read in order to answer it.</param>
/// <param name="Findings">The findings of the linter behind it, the main one first.</param>
public sealed record OpenQuestion(
    string Key,
    Severity Severity,
    string Text,
    ImmutableArray<QuotedClause> Clauses,
    ImmutableArray<Finding> Findings
)
{
    /// <summary>The ids of the unsure answers on the page of rules that it turns on. If there are none, a yes or no settles it.</summary>
    public ImmutableArray<string> TurnsOn { get; init; } = [];

    /// <summary>The chance that the weak point is there.</summary>
    public double Probability { get; init; }

    /// <summary>How often such a weak point is the worst of its document.</summary>
    internal double Gravity { get; init; }

    /// <summary>The id of the answer on the page that its text asks about; null if it asks about the weak point itself.</summary>
    internal string? Asked { get; init; }
}
