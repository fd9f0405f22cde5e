namespace Apparat.Runs;

/// <summary>The scenario gives the office no power at all, so that striking its powers changes nothing.</summary>
internal sealed record OfficeWithoutPowers : Caution
{
    public override string Id => "office-without-powers";

    public override int Rank => 1;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (answer.Scenario.Question is not { } question || !OfficePowers.Of(answer.Scenario).IsEmpty)
            yield break;
        yield return new(
            Id,
            answer.Scenario.Charter[question.Office].Name,
            "The rules give no power to this office or to the body it heads.",
            "Removing its powers then changes nothing, whatever the office really did.",
            "Check the rules: a clause may not say who acts."
        );
    }
}
