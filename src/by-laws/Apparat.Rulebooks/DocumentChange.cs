namespace Apparat.Rulebooks;

/// <summary>How a document differs from the version for which its rules were saved. Those that it touches have lapsed, until a person says that they still hold.</summary>
/// <param name="Lines">One for each sentence that is new, reworded or struck out.</param>
public sealed record DocumentChange(string[] Lines)
{
    /// <summary>What to confirm if the saved rules still hold.</summary>
    public const string Id = "changes";

    /// <summary>What people are told until then.</summary>
    public const string Mark = "The document has changed since its rules were saved.";

    /// <summary>How to answer.</summary>
    public const string Repair = $"Correct any rule that this changes. If the others still hold: apparat rules DOCUMENT --confirm {Id}";

    private const int MostInBrief = 10;

    /// <summary>For answers that cannot show whether anything has changed.</summary>
    internal static DocumentChange Unknown { get; } =
        new(["An earlier version of Apparat saved some answers, and they cannot show whether clauses were added."])
        {
            Notice = "The document may have changed since its rules were saved.",
        };

    /// <summary>The <see cref="Mark"/>, or a weaker sentence if no change is known.</summary>
    public string Notice { get; init; } = Mark;

    /// <summary>The first lines, and how many more there are.</summary>
    public string[] InBrief() =>
        Lines.Length <= MostInBrief
            ? Lines
            :
            [
                .. Lines[..MostInBrief],
                $"And {Writing.Count(Lines.Length - MostInBrief, "other")}, which \"apparat meeting --json\" lists.",
            ];

    /// <summary>The mark, the first lines and how to answer.</summary>
    public override string ToString() => string.Join(' ', [Notice, .. InBrief(), Repair]);
}
