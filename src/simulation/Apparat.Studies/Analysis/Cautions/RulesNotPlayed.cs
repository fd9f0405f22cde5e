namespace Apparat.Studies;

/// <summary>Some rules are linted but not simulated, so no answer can depend on them.</summary>
public sealed record RulesNotPlayed : Caution
{
    /// <inheritdoc/>
    public override string Id => "not-played";

    /// <inheritdoc/>
    public override int Rank => 3;

    /// <inheritdoc/>
    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        if (NotPlayed.In(answer.Scenario) is { IsEmpty: false } all)
            yield return new(
                Id,
                "the rules",
                $"The simulation leaves out some clauses. {string.Join(". ", all.Select(n => n.Text))}.",
                "What is left out has no effect on the answer.",
                "See what they allow with: apparat lint"
            );
    }
}
