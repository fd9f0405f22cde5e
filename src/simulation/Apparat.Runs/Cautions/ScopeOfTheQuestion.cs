namespace Apparat.Runs;

/// <summary>What lies outside the question, in the scenario's own words.</summary>
internal sealed record ScopeOfTheQuestion : Caution
{
    public override string Id => "scope";

    public override int Rank => 4;

    public override IEnumerable<Warning> Meet(IAnswer answer) =>
        (answer.Scenario.Question?.Scope ?? []).Select(line => new Warning(
            Id,
            answer.Title,
            line,
            "The answer holds for this question and for no wider one.",
            ""
        ));
}
