namespace Apparat.Reviewing;

/// <summary>
/// Looks for rows within a sentence that is none as a whole: "for committee meetings it is three".
/// What it finds is only offered, since the other words may say anything.
/// </summary>
internal sealed class RowProposer(TypedRow typed, RowContext context, ResolvedMeetingRules meeting)
{
    private const int MostWords = 60;
    private const int MostStretches = 2;

    private string[] Parts => Words.Split([", ", "; ", " - ", " and ", " but "], StringSplitOptions.RemoveEmptyEntries);

    private string Words => typed.Words ?? "";

    /// <summary>For the row itself, and for any other that the words point to.</summary>
    public IEnumerable<RuleChoice> For(RuleKey key) =>
        new[] { Together, OfGroups, OfOtherOwners, OfItself, OfSeats }.SelectMany(propose => propose(key));

    /// <summary>Each way to take the first stretches of some words that are such a row.</summary>
    private IEnumerable<string> Within(RuleKey key, string text)
    {
        for (var stretch = 0; stretch < MostStretches; stretch++)
        {
            if (
                Places(text).Select(words => Read(key, words.Rest)).FirstOrDefault(read => (read.Value ?? read.Beginning) is not null)
                is not { } found
            )
                yield break;
            foreach (var words in TypedRow.WaysToTake(found))
                yield return words;
            text = found.Unread;
        }
    }

    // A cursor at each word. The number of a clause is no figure.
    private static IEnumerable<WordCursor> Places(string text)
    {
        for (var words = new WordCursor(text); words.Next.Length > 0 && words.At < MostWords; words.At++)
        {
            words.Try(() => words.Take("rule|clause|section|article") && words.TakeNumber() is not null);
            // Neither a dash nor "one of whom" begins a row.
            if (!words.Sees("-|:|(", "one|two of whom|which"))
                yield return new(words.Rest);
        }
    }

    private static bool Has(string text, params string[] phrases) => Places(text).Any(words => words.Sees(phrases));

    // "20 at the AGM, 5 at committee" gives two rows.
    private IEnumerable<RuleChoice> Together(RuleKey key)
    {
        var rows = (
            from part in Parts.Take(TypedRow.MostChoices)
            let own = OwnersIn(part, key).FirstOrDefault() ?? key
            from words in Within(own, part)
                .Concat(InDays(own, part))
                .Where(words => !words.Contains(", provided ", StringComparison.Ordinal))
                .Take(1)
            select (Key: own, Words: words)
        )
            .DistinctBy(row => row.Key)
            .ToList();
        if (rows.Count > 1)
            yield return new(
                string.Join("; ", rows.Select(row => $"{TitleOf(row.Key)}: {row.Words}")),
                $"{typed with { Name = string.Join("; ", rows.Select(row => $"{(row.Key == key ? typed.Name : row.Key)}={row.Words}")), Words = null }}"
            );
    }

    private IEnumerable<RuleChoice> OfOtherOwners(RuleKey key)
    {
        var others = OwnersIn(Words, key).ToList();
        if (key.Id == RuleIds.Remove && NamesChair)
            others.Insert(0, others.FirstOrDefault(key) with { Id = RuleIds.RemoveChair, Case = null });
        return others.SelectMany(Offer);
    }

    // Groups of seats with other words between them. Those who come "from" a body are often chosen by it.
    private IEnumerable<RuleChoice> OfGroups(RuleKey key) =>
        key.Id == RuleIds.Seats
        && Parts
            .Take(TypedRow.MostChoices)
            .SelectMany(part => Within(key, part.Replace(" from ", " by ", StringComparison.Ordinal)).Take(1))
            .ToList()
            is [_, _, ..] groups
            ? [typed.Offer(string.Join("; ", groups))]
            : [];

    private IEnumerable<RuleChoice> OfItself(RuleKey key)
    {
        if (
            Has(Words, "same as|majority")
            && Places(Words).Select(RuleNames.Take).LastOrDefault(id => RuleIds.UsualDecisions.Contains(id!)) is { } other
        )
            return (meeting.Find(other) is { Candidates: [_, ..] } open ? open.View.Readings : RowWording.Of(meeting.Find(other)!)).Select(
                typed.Offer
            );
        var isDenied = Has(Words, "no|none|don't|doesn't|isn't|can't|cannot|never|nobody") && Read(key, RowWording.None).Value is not null;
        return Within(key, Words)
            .Concat(key.Id == RuleIds.Tie ? Enum.GetValues<TieOutcome>().Select(RowWording.Of) : InDays(key, Words))
            .Concat(isDenied ? [RowWording.None] : [])
            .Select(typed.Offer);
    }

    // A notice without a unit is mostly one of days.
    private IEnumerable<string> InDays(RuleKey key, string text) =>
        Places(text)
            .Where(words => key.Id == RuleIds.Notice && words.TakeLength() is null)
            .Select(words => words.TakeNumber())
            .OfType<int>()
            .SelectMany(days => Within(key, $"{days} days"));

    private bool NamesChair => Places(Words).Any(words => words.TakeKnownBody(context)?.Id == BodyIds.Chair);

    // What people say of elections is often how long a term is, or who elects.
    private IEnumerable<RuleChoice> OfSeats(RuleKey key)
    {
        if (key.Id is not (RuleIds.Elect or RuleIds.ElectChair or RuleIds.Seats))
            return [];
        var body = NamesChair ? BodyIds.Chair : BodyIds.Board;
        var chair =
            from chooser in body == BodyIds.Chair && key.Id != RuleIds.Seats ? [BodyIds.Board, BodyIds.Members] : Array.Empty<string>()
            select Choice(new(body, RuleIds.Seats), $"1 by the {context.NameOf(chooser)}");
        return
        [
            .. Offer(new(body, "term")),
            .. chair,
            .. key.Id == RuleIds.Seats
                ? [typed.Offer("all by the members"), .. Offer(key with { Id = "size" })]
                : Array.Empty<RuleChoice>(),
        ];
    }

    private RuleChoice Choice(RuleKey key, string words) =>
        new($"{TitleOf(key)}: {words}", $"{typed with { Name = $"{key}", Words = words }}");

    /// <summary>The first ways to take the words as another row.</summary>
    public IEnumerable<RuleChoice> Offer(RuleKey key) =>
        Within(key, Words).Take(TypedRow.MostChoices / 2).Select(words => Choice(key, words));

    private string TitleOf(RuleKey key) =>
        $"{RowKind.Of(key)?.Title ?? RuleIds.TitleOf(key.Id)} ({(key.Case is { } kind ? $"{kind} meeting" : context.NameOf(key.Body))})";

    private IEnumerable<RuleKey> OwnersIn(string text, RuleKey key) =>
        Places(text).Select(words => OwnerAt(words, key)).OfType<RuleKey>().Except([key]);

    private RuleKey? OwnerAt(WordCursor words, RuleKey key)
    {
        if (key.Id is RuleIds.Quorum or RuleIds.Notice or RuleIds.Ordinary && words.TakeKindOfMeeting() is { } kind)
            return new(BodyIds.Members, key.Id, kind);
        var body = words.TakeKnownBody(context)?.Id ?? (words.Take(NameGrammar.BoardWords) ? BodyIds.Board : null);
        return (key.Id, body) switch
        {
            ("term" or "limit", BodyIds.Chair) => key with { Body = body },
            ("term", _) when words.Sees("retire|retiring", "stand|standing|step|stepping down") => key with { Id = "retire" },
            ("term", _) when words.Sees("max|maximum|limit|consecutive", "no more", "in a row") => key with { Id = "limit" },
            (_, BodyIds.Board) when RowKind.Of(key) is null => new(body, key.Id),
            _ => null,
        };
    }

    private Parsed<Row> Read(RuleKey key, string words) =>
        RowKind.Of(key) is { } kind
            ? RowGrammar.Read(key, kind, words, context)
            : RowGrammar.AsRow(RuleGrammar.Read(key, meeting.Find(key.Id)?.Part ?? RuleGrammar.PartsOf(key.Id)[0], words, context));
}
