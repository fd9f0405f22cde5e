namespace Apparat.Studies;

/// <summary>What lies outside the question, in the scenario's own words.</summary>
public sealed record ScopeOfTheQuestion : Caution
{
    /// <inheritdoc/>
    public override string Id => "scope";

    /// <inheritdoc/>
    public override int Rank => 4;

    /// <inheritdoc/>
    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        return (answer.Scenario.Question?.Scope ?? []).Select(line => new Warning(
            Id,
            answer.Title,
            line,
            "The answer holds for this question and for no wider one.",
            ""
        ));
    }
}
