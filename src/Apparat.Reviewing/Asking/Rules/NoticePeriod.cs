using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>A length of time as it was written.</summary>
internal readonly record struct Span(int Count, DayKind Kind)
{
    private const int Week = 7;
    private const int WorkingWeek = 5;

    /// <summary>The fewest and the most days that it can take from the day of sending to the day of the meeting.</summary>
    public (int Least, int Most) Days =>
        Kind switch
        {
            DayKind.Plain => (Count, Count),
            DayKind.Clear => (Count + 1, Count + 1),
            DayKind.Months => ((30 * Count) - 2, 31 * Count),
            DayKind.Working => (Count + (2 * ((Count - 1) / WorkingWeek)), Count + (2 * ((Count + WorkingWeek - 1) / WorkingWeek))),
            _ => (Count, int.MaxValue),
        };

    public override string ToString() =>
        Writing.Count(
            Count,
            Kind switch
            {
                DayKind.Clear => "clear day",
                DayKind.Working => "working day",
                DayKind.Own => "school day",
                DayKind.Months => "month",
                _ => "day",
            }
        );

    /// <summary>The period in a token and the words after it; null if there is none.</summary>
    public static Span? In(Token[] tokens, int at)
    {
        var token = tokens[at];
        if (token.Symbol == Token.Number && tokens.At(at + 1) is "school" or "class" or "academic" && tokens.At(at + 2) == "day")
            return new(token.Value, DayKind.Own);
        if (token.Symbol is "week" or "month" or "fortnight" && token.Article?.Symbol == "a")
            return token.Symbol == "month" ? new(1, DayKind.Months) : new(token.Symbol == "week" ? Week : 2 * Week, DayKind.Plain);
        if (token.Symbol != Token.Length || token.Unit == Numbers.Year)
            return null;
        var kind =
            token.Has("working", "business") ? DayKind.Working
            : token.Has("clear", "full") || tokens.At(at - 1) == "clear" ? DayKind.Clear
            : token.Has("academic") ? DayKind.Own
            : DayKind.Plain;
        return token.Unit == Numbers.Month ? new(token.Value, DayKind.Months) : new(token.Value * token.Unit, kind);
    }

    public DateOnly Before(DateOnly day) => DayCount.Before(day, Count, Kind);

    public DateOnly SafelyBefore(DateOnly day) => DayCount.SafelyBefore(day, Count, Kind);
}

/// <summary>How long before a meeting or a vote something must be sent.</summary>
/// <param name="Source">The sentence.</param>
/// <param name="Least">The shortest period.</param>
/// <param name="Most">The longest, if there is a limit.</param>
internal sealed record NoticePeriod(Provision Source, Span Least, Span? Most) : StatedFigure(Source)
{
    private const int Longest = 1000;

    public override Answer AsAnswer => Answer.Of(Least.Count * (Least.Kind == DayKind.Months ? Numbers.Month : 1));

    /// <summary>Whether it is the time to hand something in, and not the time to tell everybody.</summary>
    public bool IsHandedIn { get; init; }

    public string InWords => Most is { } most ? $"at least {Least} and at most {most}" : $"at least {Least}";

    public static IEnumerable<NoticePeriod> In(Provision provision)
    {
        var (text, tokens) = (provision.Text, Provision.Tokens(provision.Text));
        var spans = new List<(Span Span, bool IsMost, int At, bool IsHandedIn)>();
        for (var at = 0; at < tokens.Length; at++)
        {
            if ((Span.In(tokens, at) ?? Borrowed(tokens, at)) is not { Count: < Longest } span)
                continue;
            string[] marked = [.. Stemming.Split(text[..tokens[at].Start]), "@", .. Stemming.Split(text[tokens[at].End..])];
            var cues = PhraseList.Cues.NamesIn(marked);
            var isRange = spans is [.., var last] && !last.IsMost && at - last.At <= 3 && tokens.At(at - 1) is "to" or "and";
            if (cues.Contains("period-before") && !cues.Overlaps(["period-other", "period-within"]))
                spans.Add((span, isRange || cues.Contains("period-most"), at, cues.Contains("handed-in") && !cues.Contains("sent-out")));
        }
        foreach (var (least, _, place, isHandedIn) in spans.Where(s => !s.IsMost))
        {
            var limits = spans.Where(s => s.IsMost && Math.Abs(s.At - place) <= 10 && s.Span.Days.Least > least.Days.Least);
            var others = spans.Where(s => !s.IsMost).Select(s => (int?)s.At).ToList();
            var (earlier, later) = (others.FindLast(at => at < place), others.Find(at => at > place));
            yield return new(provision, least, limits.Select(s => (Span?)s.Span).FirstOrDefault())
            {
                Leaning = LeaningOf(provision),
                IsHandedIn = isHandedIn,
                Place = place,
                Nearby = PassageSearch.KeysIn(Stemming.Split(text[Cut(earlier, place)..Cut(place, later)])),
            };
        }

        // The words between two periods belong to the first, up to the last "or" or the like.
        int Cut(int? first, int? second) =>
            (first, second) switch
            {
                ({ } from, { } to) => (
                    tokens[from..to].LastOrDefault(t => t.Symbol is "or" or "and" or "unless" or ";") ?? tokens[to]
                ).Start,
                (null, _) => 0,
                _ => text.Length,
            };
    }

    // In "10 to 60 days" the first number takes the unit of the second.
    public static Span? Borrowed(Token[] tokens, int at)
    {
        if (tokens[at].Symbol != Token.Number)
            return null;
        var next = tokens
            .Skip(at + 1)
            .Take(6)
            .FirstOrDefault(t =>
                t.Symbol is not ("to" or "and" or "or" or "nor" or "but" or "," or "atmost" or "atleast" or "more" or "less" or "than")
            );
        return next is { Symbol: Token.Length } && Span.In([next], 0) is { } span
            ? span with
            {
                Count = span.Count / next.Value * tokens[at].Value,
            }
            : null;
    }

    // Notice goes to those who meet.
    private static double LeaningOf(Provision provision)
    {
        var terms = provision.Terms.Whole;
        var receiver = terms.SkipWhile(t => t.Word != "to").FirstOrDefault(t => t.Role is "board" or "members");
        return Math.Abs(provision.Leaning) >= 0.7 || receiver.Role is null ? provision.Leaning
            : receiver.Role == "board" ? -0.7
            : provision.Leaning <= -0.6 ? 0
            : 0.6;
    }
}
