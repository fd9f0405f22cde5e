namespace Apparat.Linting.Reviews;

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
}

/// <summary>A likely point or a question, as it is put to somebody who is to accept or dismiss it.</summary>
internal sealed record Doubtful(string Key, Severity Severity, string Text, ImmutableArray<QuotedClause> Clauses);
