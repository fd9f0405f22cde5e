namespace Apparat.History;

/// <summary>What the cards show, for pupils to say in their own words.</summary>
internal static class ShortAnswer
{
    private const double HardlyEver = 0.05;

    /// <summary>The card that the question asks about: the one with the most powers of the office, or else the costliest.</summary>
    private static CardEffect Asked(CardResultsWording t) => t.ByCost.MaxBy(e => PowersIn(t, e))!;

    public static IEnumerable<string> Of(CardResultsWording t)
    {
        if (t.Table[t.Table.AllOn]?[0] is not { } all || t.Table.Effects.IsEmpty)
            yield break;
        var (asked, holder) = (Asked(t), InText.Person(t.Holder));
        var effect = asked.Off[0].Difference;
        var isNeeded = CardResultsWording.Without(asked).High < Math.Min(HardlyEver, all.Low);
        var fallsShort = effect.Low > 0 && CardResultsWording.Second(asked).High < 0.5;
        if (effect.Low > 0 && t.Cards[asked.Card].Worked is { Length: > 0 } worked)
            yield return worked;
        var wins =
            !CardResultsWording.IsClear(effect) ? "does not clearly win more or less often"
            : effect.Value < 0 ? "wins more often"
            : isNeeded ? "hardly ever wins"
            : "wins less often";
        yield return Invariant(
            $"When a computer model replays the years from {t.Table.Scenario.Calendar.From.Year} without {Named(asked)}, {holder} {wins}."
        );
        if (fallsShort)
            yield return "But that cause alone is usually not enough.";
        if (t.ByCost.FirstOrDefault(e => e != asked && e.Off[0].Difference.Low > 0) is { } next)
            yield return $"Of the others, {Named(next)} helps most.";
        if (all.High < 0.9)
            yield return $"Even with every cause at work, {(all.High < 0.5 ? "most" : "many")} replays end differently.";
        if (PowersIn(t, asked) > 0 && StartWording.UntestedSupport(t.Table.Scenario) is { Length: > 0 } assumed)
            yield return assumed;

        string Named(CardEffect e) => $"\"{t.Cards[e.Card].Name}\"";
    }

    private static int PowersIn(CardResultsWording t, CardEffect card)
    {
        var scenario = t.Table.Scenario;
        var powers = scenario.Factors.Where(f => f.OfOffice).SelectMany(f => Struck(f.References[0].Change));
        return Struck(t.Cards[card.Card].Change).Intersect(powers).Count();

        IEnumerable<string> Struck(Amendment change) => change.Apply(scenario).Strikes.Keys;
    }
}
