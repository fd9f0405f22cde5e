using System.Globalization;
using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>A number with what it measures: a length of time, a sum of money, an age, a grade or a count of things.</summary>
/// <param name="Value">The number.</param>
/// <param name="Unit">The stem of its noun, or one of the constants.</param>
/// <param name="At">Its place among the stems.</param>
internal readonly record struct StatedQuantity(decimal Value, string Unit, int At)
{
    public const string Money = "MONEY";
    public const string Age = "AGE";
    public const string Grade = "GRADE";

    private const int MostAdjectives = 4;
    private const decimal Largest = 1_000_000_000;

    private static readonly string[] Ordinals = ["first", "second", "third", "fourth", "fifth", "sixth"];

    // The fewest and the most hours in each.
    private static readonly Dictionary<string, (int Least, int Most)> Hours = new()
    {
        ["hour"] = (1, 1),
        ["day"] = (24, 24),
        ["working day"] = (24, 72),
        ["week"] = (168, 168),
        ["month"] = (672, 744),
        ["year"] = (8760, 8784),
    };

    /// <summary>Whether it was "a third term", and not "three terms".</summary>
    public bool IsOrdinal { get; init; }

    public bool IsTime => Hours.ContainsKey(Unit);

    public bool IsCount => !IsTime && Unit is not (Money or Age or Grade);

    public bool IsLike(StatedQuantity other) => Unit == other.Unit || (IsTime && other.IsTime) || (IsOfMeetings && other.IsOfMeetings);

    // "It met five times", "it holds six meetings".
    private bool IsOfMeetings => Unit is "tim" or "meet";

    /// <summary>Below 0 if it is the smaller one; null if that depends on the calendar, as with 30 days and a month.</summary>
    public int? ComparedWith(StatedQuantity other)
    {
        if (Unit == other.Unit || !IsTime)
            return Value.CompareTo(other.Value);
        var (mine, theirs) = (Hours[Unit], Hours[other.Unit]);
        var low = (Value * mine.Least).CompareTo(other.Value * theirs.Most);
        return low == (Value * mine.Most).CompareTo(other.Value * theirs.Least) ? low : null;
    }

    public override string ToString() =>
        IsTime || Unit == "term" ? Invariant($"{Value} {(Value == 1 ? Unit : Inflection.Plural(Unit))}") : Invariant($"{Value}");

    /// <summary>The measures in a text. "Two (2) terms" is one, and so is "two one-year terms". "A third term" counts three.</summary>
    public static IEnumerable<StatedQuantity> In(string[] stems)
    {
        string? counted = null;
        for (var at = 0; at < stems.Length; at++)
        {
            if (
                ValueAt(stems, at) is not { } value
                || ValueAt(stems, at + 1) == value
                || (counted == "term" && stems[(at + 1)..] is ["year", "term", ..])
            )
                continue;
            // "She has had two terms and wants a third."
            var isOrdinal = Ordinals.Contains(stems[at]);
            counted =
                stems[at] == "first" ? "term"
                : isOrdinal && counted is not null ? counted
                : UnitAt(stems, at, value);
            if (counted is not null)
                yield return new(value, counted, at) { IsOrdinal = isOrdinal };
        }
    }

    /// <summary>The cues around it in its text. They reach across the sign of a currency.</summary>
    public HashSet<Cue> CuesIn(string[] stems) =>
        Unit == Money && At > 0 && PhraseList.Cues.Lists(Cue.OfMoney, stems[At - 1])
            ? PhraseList.Cues.NamesAround([.. stems[..(At - 1)], .. stems[At..]], At - 1)
            : PhraseList.Cues.NamesAround(stems, At);

    /// <summary>The noun that is counted after a place: "term" in "two consecutive 3-year terms".</summary>
    public static string? NounAfter(string[] stems, int at)
    {
        for (var next = at + 1; next < Math.Min(stems.Length, at + 1 + MostAdjectives); next++)
        {
            if (StemTokenizer.Number(stems[next]) is not null)
                next++;
            else if (stems[next] is "work" or "busines" && stems.ElementAtOrDefault(next + 1) == "day")
                return "working day";
            else if (stems[next] != "+" && !PhraseList.Cues.Lists(Cue.Adjective, stems[next]))
                return PassageSearch.IsTelling(stems[next]) ? stems[next] : null;
        }
        return null;
    }

    private static decimal? ValueAt(string[] stems, int at) =>
        stems.ElementAtOrDefault(at) switch
        {
            "both" => 2,
            "a"
                when Hours.ContainsKey(stems.ElementAtOrDefault(at + 1) ?? "")
                    && !PhraseList.Cues.NamesAround(stems, at).Contains(Cue.Rate) => 1,
            { } word when at > 0 && stems[at - 1] is "a" or "my" or "his" or "her" && Array.IndexOf(Ordinals, word) is > 0 and var place =>
                place + 1,
            "first" when NounAfter(stems, at) == "term" || stems[(at + 1)..] is ["year", "term", ..] => 1,
            var word => decimal.TryParse(word, NumberStyles.Number, CultureInfo.InvariantCulture, out var n) && n < Largest ? n : null,
        };

    private static string? UnitAt(string[] stems, int at, decimal value)
    {
        var (cues, noun) = (PhraseList.Cues.NamesAround(stems, at), NounAfter(stems, at));
        return cues.Contains(Cue.OfMoney) ? Money
            : cues.Contains(Cue.OfGrade) && value.Scale > 0 ? Grade
            : cues.Contains(Cue.OfAge) || (noun is null && cues.Contains(Cue.OfSomebody)) ? Age
            : noun;
    }
}
