namespace Apparat.Runs;

/// <summary>
/// Sizes, dates or deeds that a modelled actor decided are kept as recorded in runs from the first day.
/// </summary>
internal sealed record RecordedFactsHeld : Caution
{
    public override string Id => "recorded-facts-held";

    public override int Rank => 2;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.IsForward || !answer.MeasuresAnEffect)
            yield break;
        var recorded = answer.Scenario.Events.Where(e => e.Kind == FactKind.Recorded).OrderBy(e => e.Date).ToArray();
        var meetings = answer.Scenario.Charter.Organs.Where(o => !o.Meets.Dates.IsDefaultOrEmpty).Select(o => o.Name).ToArray();
        if (recorded.Length == 0 && meetings.Length == 0)
            yield break;
        var held = new List<string>();
        if (recorded.Length > 0)
            held.Add(Writing.Count(recorded.Length, "event"));
        if (meetings.Length > 0)
            held.Add($"the meeting dates of {string.Join(", ", meetings.Select(InText.The))}");
        yield return new(
            Id,
            "runs from the first day",
            $"Kept as they really happened in every run: {string.Join(" and ", held)}.",
            "People decided these things, and under other rules they might have decided otherwise. The real effect may be larger.",
            recorded.Any(e => e.Happening is ISizeChange) ? "Compare with the answer in which bodies keep their first size." : ""
        )
        {
            Details = [.. recorded.Select(e => $"{e.Date:yyyy-MM-dd} {e.Name}")],
        };
    }
}
