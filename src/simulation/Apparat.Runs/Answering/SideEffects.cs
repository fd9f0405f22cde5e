namespace Apparat.Runs;

/// <summary>What a reader would not expect of a change: what goes with it, what stays in spite of it, and what decides its result beforehand.</summary>
internal static class SideEffects
{
    /// <param name="scenario">Without the change.</param>
    /// <param name="said">What the reader has been told of it, which is not repeated.</param>
    /// <returns>A few sentences; empty if there is nothing to say.</returns>
    public static string Of(Scenario scenario, Amendment? change, string said = "")
    {
        if (change is null)
            return "";
        var start = new ChangedStart(scenario, change);
        var changed = start.Scenario;
        string[] sentences =
        [
            start.InWords,
            .. EventsThatStay(scenario, change.Apply(scenario), changed),
            .. PeopleAlreadyGone(scenario, changed),
            .. FoundersWhoLiveOn(scenario, changed, said),
        ];
        return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }

    // Only a recorded start says which event led to which. Any other within a month may well depend on the first, except a new size of a body.
    private static IEnumerable<string> EventsThatStay(Scenario scenario, Scenario asked, Scenario changed) =>
        (
            from removed in scenario.Events
            where asked.Events.All(e => e.Name != removed.Name)
            from next in changed.Events.Intersect(scenario.Events)
            where next.Date >= removed.Date && next.Date <= removed.Date.AddMonths(1)
            where next.Happening is not ISizeChange && !scenario.RecordedStart.Any(episode => episode.Events.Contains(next.Name))
            select $"The event \"{next.Name}\" still happens in {DateText.MonthOf(next.Date)}."
        ).Distinct();

    private static IEnumerable<string> PeopleAlreadyGone(Scenario scenario, Scenario changed) =>
        from added in changed.Events.Except(scenario.Events)
        from death in changed.Events.Where(e => e.Date < added.Date)
        where death.Happening is IStandingChange { IsDeath: true } gone && (added.Happening as IStandingChange)?.Person == gone.Person
        select $"The change to {scenario[((IStandingChange)added.Happening).Person].Name}'s fate does nothing, because of an earlier event: \"{death.Name}\", in {DateText.MonthOf(death.Date)}.";

    private static IEnumerable<string> FoundersWhoLiveOn(Scenario scenario, Scenario changed, string said) =>
        from founder in scenario.Cast.Founders
        let name = scenario[founder].Name
        where scenario.Question is { } question && scenario[founder].Holds.Contains(question.Prize)
        where DeathIn(changed, name) > DeathIn(scenario, name)
        where !(said.Contains("assumes", StringComparison.Ordinal) && said.Contains(name, StringComparison.Ordinal))
        select $"The simulation assumes that the other leaders do not vote each other out while {name} lives.";

    private static DateOnly DeathIn(Scenario scenario, string name) =>
        scenario.Events.FirstOrDefault(e => e.Name == $"{name} dies")?.Date ?? DateOnly.MaxValue;
}
