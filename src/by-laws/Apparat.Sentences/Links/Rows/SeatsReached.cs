namespace Apparat.Sentences;

/// <summary>How far a power goes that counts its seats, as in "may nominate seven of the directors".</summary>
internal static class SeatsReached
{
    /// <summary>The rows of a power with that limit. A minority of unknown size gives no link, and so no rows.</summary>
    public static Row[] LimitedBy(this Row[] rows, VerbClause power, StatedSize? size)
    {
        var named = power.Patients.Concat(power.After("for")).Concat(power.Sentence.Mentions.Where(one => one.Has("seat")));
        if (named.FirstOrDefault(seats => IsPart(seats, power)) is not { } part)
            return rows;
        var most = NumberOf(part, power.Sentence, size);
        if (most is null && part.Share!.Amount == SeatCountQualifier.Few)
            return [];
        return Array.ConvertAll(rows, row => row is FreeRow free ? free with { MostSeats = most } : row);
    }

    // A power over "any one director", or over "three each year", reaches them all in time.
    private static bool IsPart(Mention seats, VerbClause power)
    {
        var countsSeats = seats is { Share: not null, Sense: Sense.Name or Sense.Seats or Sense.Pronoun };
        var isWhole = seats is { IsDefinite: true, IsPartOf: false, IsRest: false };
        var removesOneAtATime = power.Act is VerbMeaning.Remove or VerbMeaning.Replace && seats.Share?.Seats == 1;
        var recurs = seats.Has("any") || power.SaysEach || power.Sentence.Words.Has("annually", "annual") || SaysEachYear(power.Sentence);
        return countsSeats && !isWhole && !removesOneAtATime && !recurs;
    }

    private static bool SaysEachYear(LinkSentence sentence) =>
        sentence.Words.Zip(sentence.Words.Skip(1)).Any(two => two is ({ Symbol: "each" or "every" or "per" }, { Symbol: "year" }));

    private static int? NumberOf(Mention part, LinkSentence sentence, StatedSize? size) =>
        part.Share! switch
        {
            { Seats: > 0 and var seats } => seats,
            { Amount: SeatCountQualifier.Most or SeatCountQualifier.Few } when size is not null => ShareOf(part, sentence)?.In(size.Most),
            _ => null,
        };

    private static Quantity? ShareOf(Mention part, LinkSentence sentence) =>
        Array.Find(ParsedText.Of(sentence.Text).Tokens, word => word.End > part.Start) is { Count.Amount.IsShare: true } share
            ? share.Count.Amount
        : part.Share!.Amount == SeatCountQualifier.Most ? Quantity.Majority
        : null;
}
