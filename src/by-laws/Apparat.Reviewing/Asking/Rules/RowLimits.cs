using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>Gathers all that a rulebook sets against the free use of a row.</summary>
internal static class RowLimits
{
    public static IEnumerable<RowCondition> Of(Row row, Rulebook book) =>
        OwnOf(row).Concat(row is PowerRow power ? Beside(power, book) : []).DistinctBy(limit => limit.Text);

    private static IEnumerable<RowCondition> OwnOf(Row row) =>
        [
            .. row.Conditions,
            .. row.Exceptions.Where(one => !one.IsRefusal).Select(one => new RowCondition(CardSteps.Say(one).TrimEnd('.'), one.Sources)),
            .. row.Qualifiers.Select(words => new RowCondition($"The document adds: “{words}”", [])),
        ];

    private static IEnumerable<RowCondition> Beside(PowerRow power, Rulebook book)
    {
        foreach (var limit in book.Meeting(power.Key.Body).Find(power.Way) is { } majority ? OwnOf(majority) : [])
            yield return limit;
        if (power.IsShared)
            yield return new("It may not be able to act alone", []);
        if (power.Id == RuleIds.Amend && book.Find<EntrenchmentRow>(BodyIds.Members) is { IsEntrenched: true } entrenchment)
            yield return new("Some rules are harder to change", entrenchment.Sources);
        var isOnSeats = power.Id is RuleIds.Remove or RuleIds.Vacancy;
        if (isOnSeats && book.Find<FirstPeriodRow>(BodyIds.Board) is { } first && first.Seats == book.SeatsOf(BodyIds.Board))
            yield return new($"{Writing.Capital(first.Period)}, the seats have a rule of their own", first.Sources);
    }
}
