namespace Apparat.Rulebooks;

/// <summary>The names of bodies, and of their meetings.</summary>
internal static class NameGrammar
{
    public const string BoardWords = "board|committee|council|director|trustee|governor|councillor";

    private const int LongestName = 10;

    // A name has one of these only between capitals, as in "Committee on Elections".
    private const string Links = "of|for|on|in|at|to";

    private const string NoName =
        "and|or|plus|by|with|without|from|if|unless|except|excluding|including|but|not|no|only|after|before|when|who|which|provided|subject|confirmed|approved|ex"
        + "|ballot|vote|majority|lot|election|yes|nothing|anyone|half|third|quarter|elect|appoint|choose|pick|fill|can|may|nobody|don't|doesn't";

    private static readonly string[] ChairWords = ["chairman", "chairwoman", "chairperson"];

    /// <summary>A known body, or else the name of another.</summary>
    /// <param name="context">The known bodies.</param>
    /// <param name="mayHaveAnd">Whether "and" may be part of a new name.</param>
    public static SeatChooser? TakeBody(this WordCursor words, RowContext context, bool mayHaveAnd = false) =>
        words.Try(() =>
        {
            words.Take("the");
            var start = words.At;
            var known = words.TakeKnownBody(context);
            var end = words.At;
            // With a further capital it is somebody else, as the Board of Trade is not the Board.
            while (words.At - start < LongestName && (TakeWordOfName(words, needsCapital: known is not null) || TakeLink())) { }
            return words.At == end ? known : context.OtherBody(words.Since(start));

            bool TakeLink() =>
                words.Try(() =>
                    words.At > start
                    && (words.Take($"{Links} [the]") || (known is null && mayHaveAnd && words.Take("and [the]")))
                    && !words.Sees("agm|annual|general")
                    && TakeWordOfName(words, needsCapital: true)
                );
        });

    public static SeatChooser? TakeKnownBody(this WordCursor words, RowContext context) =>
        context
            .Bodies.Select(body => (Name: body.Id, Body: body))
            .Concat(context.Bodies.Select(body => (body.Name, Body: body)))
            .Concat(
                context.Bodies.Where(body => body.Id == BodyIds.Chair).SelectMany(_ => ChairWords, (body, word) => (Name: word, Body: body))
            )
            .OrderByDescending(one => one.Name.Length)
            .FirstOrDefault(one => words.TakeName(one.Name))
            .Body;

    /// <summary>Bodies with one of some words between them; null if none stands here.</summary>
    public static List<SeatChooser>? TakeBodies(this WordCursor words, RowContext context, params string[] links)
    {
        var bodies = new List<SeatChooser>();
        while (words.Try(() => bodies.Count == 0 || words.Take(links) ? words.TakeBody(context) : null) is { } body)
            bodies.Add(body);
        return bodies.Count > 0 ? bodies : null;
    }

    public static MeetingKind? TakeKindOfMeeting(this WordCursor words) =>
        words.Take("annual|agm [general] [meeting]") ? MeetingKind.Annual
        : words.Take("special|extraordinary|sgm|egm [general] [meeting]") ? MeetingKind.Special
        : words.Take("regular|ordinary [general] [meeting]") ? MeetingKind.Regular
        : words.Take("adjourned|reconvened [general] [meeting]") ? MeetingKind.Adjourned
        : null;

    /// <summary>"annual or special meetings"; empty if none stands here.</summary>
    public static List<MeetingKind> TakeKindsOfMeeting(this WordCursor words)
    {
        var kinds = new List<MeetingKind>();
        while (words.Try(Next) is { } kind)
            kinds.Add(kind);
        return [.. kinds.Distinct()];

        MeetingKind? Next()
        {
            words.Take(kinds.Count == 0 ? "[the|a|an]" : "[,|/] [and|or] [the|a|an]");
            return words.TakeKindOfMeeting();
        }
    }

    /// <summary>The meeting that a row is for. Any other would make it another rule.</summary>
    public static bool TakeMeeting(this WordCursor words, RuleKey key) =>
        words.Try(() =>
        {
            words.Take("the|a|an|any|that");
            return key.Body == BodyIds.Members
                ? words.Take("[general|member] meeting") || words.TakeKindOfMeeting() == (key.Case ?? MeetingKind.Annual)
                : words.Take($"[{BoardWords}] meeting");
        });

    private static bool TakeWordOfName(WordCursor words, bool needsCapital)
    {
        var start = words.At;
        if (
            words.Next is not [var first, ..]
            || !char.IsLetter(first)
            || (words.Sees(NoName, Links) && !(words.IsAtCapital && words.Sees("election|third|lot|elect|may")))
            || (needsCapital && !words.IsAtCapital)
        )
            return false;
        words.At++;
        // "St. Anne", "vice-chair-2".
        while (words.Try(() => words.Next.Length > 0 && !words.Sees(",|;|(|)|/|plus|??|:") && IsJoined())) { }
        return true;

        bool IsJoined()
        {
            words.At++;
            return !words.Since(start).Any(char.IsWhiteSpace);
        }
    }
}
