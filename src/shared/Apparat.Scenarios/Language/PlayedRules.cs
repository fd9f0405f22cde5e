namespace Apparat.Scenarios;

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
}
