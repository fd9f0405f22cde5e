namespace Apparat.Runs;

/// <summary>Some rules are linted but not simulated, so no answer can depend on them.</summary>
internal sealed record RulesNotPlayed : Caution
{
    public override string Id => "not-played";

    public override int Rank => 3;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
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
