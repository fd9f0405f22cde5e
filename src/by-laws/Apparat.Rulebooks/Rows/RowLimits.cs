using Apparat.English;

namespace Apparat.Rulebooks;

/// <summary>All that a rulebook sets against the free use of a row. Every command asks here whether a power is limited.</summary>
internal static class RowLimits
{
    public static Leeway LeewayOf(this Rulebook book, Row row) =>
        FreeRowOf(row, book) switch
        {
            { IsFree: true } => Leeway.Free,
            { IsFree: false } => Leeway.Bound,
            _ when row.LeewayAsRead < Leeway.ForCause && row.Conditions.Any(one => one.Kind == ConditionKind.Grounds) => Leeway.ForCause,
            _ => row.LeewayAsRead,
        };

    public static bool IsFree(this Rulebook book, Row row) => book.LeewayOf(row) == Leeway.Free;

    public static bool IsLimited(this Rulebook book, Row row) => book.LeewayOf(row) >= Leeway.ForCause;

    /// <summary>Whether it is known to hold without any condition. To confirm who has a power is not to confirm that it is free.</summary>
    public static bool IsUnconditional(this Rulebook book, Row row)
    {
        var areLimitsRead = row is PowerRow ? FreeRowOf(row, book) is { IsGiven: true } : row.IsGiven && book.IsReadByModel;
        return (areLimitsRead || row.StandsAlone) && !Of(row, book).Any();
    }

    /// <summary>Whether a power cannot be turned against the voters or those whom they chose.</summary>
    public static bool IsHarmless(this Rulebook book, Row row) => book.LeewayOf(row) == Leeway.Routine || book.IsRuledOut(row);

    /// <summary>The same by other rows, whatever the built-in reader makes of its sentence.</summary>
    public static bool IsRuledOut(this Rulebook book, Row row) =>
        row is PowerRow power && (book.LeewayOf(row) == Leeway.Bound || NeedsVoters(power, book) || SparesElected(power, book));

    /// <summary>Its own conditions in words.</summary>
    public static IEnumerable<RowCondition> ConditionsOf(this Rulebook book, Row row) =>
        (row, book.LeewayOf(row)) switch
        {
            ({ Conditions: [] }, Leeway.ForCause) => [RowCondition.Grounds(row.Sources)],
            ({ Conditions: [], Id: RuleIds.Expel or RuleIds.Remove }, Leeway.Routine) =>
            [
                new("Only in the case that its clause names", row.Sources, ConditionKind.Limit),
            ],
            _ => row.Conditions,
        };

    /// <summary>The same with its exceptions, and with the limits in other rows.</summary>
    public static IEnumerable<RowCondition> Of(Row row, Rulebook book) =>
        OwnOf(row, book).Concat(row is PowerRow power ? Beside(power, book) : []).DistinctBy(limit => limit.Text);

    private static FreeRow? FreeRowOf(Row row, Rulebook book) => row is PowerRow power ? book.Find<FreeRow>(power) : null;

    private static bool NeedsVoters(PowerRow power, Rulebook book) =>
        power.Conditions.Any(one => one is { Kind: ConditionKind.Consent, Case: "", Bodies: [_, ..] } && one.Bodies.All(book.IsElectorate));

    private static bool SparesElected(PowerRow power, Rulebook book) =>
        book.Find<ScopeRow>(power) is { Choosers: [_, ..] reached, Certainty: not Certainty.PleaseCheck }
        && !reached.Any(book.IsElectorate)
        && book.SeatsOf(BodyIds.Board)?.Choosers.Any(by => !reached.Contains(by.Id)) == true;

    private static IEnumerable<RowCondition> OwnOf(Row row, Rulebook book) =>
        [
            .. book.ConditionsOf(row),
            .. row.Exceptions.Where(one => !one.IsRefusal).Select(one => new RowCondition(CardSteps.Say(one).TrimEnd('.'), one.Sources)),
            .. row.Qualifiers.Select(words => new RowCondition($"The document adds: “{words}”", [])),
        ];

    private static IEnumerable<RowCondition> Beside(PowerRow power, Rulebook book)
    {
        foreach (var limit in book.Meeting(power.Key.Body).Find(power.Way) is { } majority ? OwnOf(majority, book) : [])
            yield return limit;
        var steps = book.Procedures.FirstOrDefault(one => one.Key == power.Key);
        var mayNeedOthers =
            steps is not null && (steps.AlsoMeets is not null || steps.Demands.Any(demand => demand.Kind == StepKind.Consent));
        if (power.IsShared || mayNeedOthers)
            yield return new("It may not be able to act alone", []);
        if (power.Id == RuleIds.Amend && book.Find<EntrenchmentRow>(BodyIds.Members) is { IsEntrenched: true } entrenchment)
            yield return new("Some rules are harder to change", entrenchment.Sources);
        var isOnSeats = power.Id is RuleIds.Remove or RuleIds.Vacancy;
        if (isOnSeats && book.FirstPeriodOf(BodyIds.Board) is { } first)
            yield return new($"{Writing.Capital(first.Period)}, the seats have a rule of their own", first.Sources);
    }
}
