namespace Apparat;

/// <summary>What the game makes of rules that come without people. The site asks here before it offers one.</summary>
internal static class PlayedRules
{
    /// <summary>So many invented people compete.</summary>
    public const int Players = 3;

    /// <summary>The body of highest rank that has a seat for each. Without ranks, it is the one with the most powers.</summary>
    public static Organ? MainBody(Charter charter)
    {
        var powers = charter.Influences.ToLookup(i => i.Influence.From);
        return charter
            .Organs.Where(o => !charter.HasCountedMembers(o.Id) && o.PartOf is null && (o.Joins.IsEmpty || charter.HasParts(o.Id)))
            .Where(o => charter.SeatsOf(o.Id).Sum(part => (long)charter[part].Seats) >= Players)
            .MaxBy(o => (o.Rank, powers[o.Id].Count()));
    }

    /// <summary>The office in which the first of them starts; null if that body has no head.</summary>
    public static Organ? OfficeOf(Charter charter, Organ body) => charter.Organs.FirstOrDefault(o => o.OfficeOf == body.Id);

    /// <summary>Whether a game on a drafted scenario plays the ring that is shown, with a player in its office.</summary>
    public static bool GameMatchesRing(ChainAnswer chain, Scenario scenario, CancellationToken cancel)
    {
        if (chain.Years is not { } years || MainBody(scenario.Charter) is not { } body)
            return false;
        var drafted = new DraftedChain(scenario, chain, cancel);
        var seatsHolder =
            years.Holder is null || (OfficeOf(scenario.Charter, body) is { } office && drafted.Find(years.Holder) == office.Id);
        return seatsHolder && drafted.Find(years.Body) == body.Id && drafted.IsTheSame;
    }
}
