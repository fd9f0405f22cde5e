namespace Apparat.History;

/// <summary>A row with the words by which a question can find it.</summary>
/// <param name="Words">Those of its statement.</param>
/// <param name="NoteWords">Those of its note.</param>
/// <param name="Wordings">Other ways to say it, and what it rules out: a question may put either.</param>
/// <param name="Seat">The office, if it says who held one.</param>
internal sealed record SearchedRow(
    RecordRow Row,
    SentenceToken[] Words,
    SentenceToken[] NoteWords,
    SentenceToken[][] Wordings,
    OrganId? Seat
)
{
    private const double ManyOfWordings = 0.2;

    /// <summary>The kind of question, if it is the answer of a <see cref="RecordTopic"/>.</summary>
    public TopicKind? Answers { get; init; }

    /// <summary>The rows on which such an answer rests.</summary>
    public SearchedRow[] Evidence { get; init; } = [];

    public static List<SearchedRow> All(FactFinder finder)
    {
        var statements = finder
            .Index.Statements.SelectMany(s => s.Rows, (statement, row) => (statement, row))
            .ToLookup(p => p.row.Grounds.Span);
        var seats = finder.Record.Holdings.ToLookup(held => held.Grounds.Span);
        var votes = finder.Record.Votes.Select(vote => vote.Grounds.Span).ToHashSet();
        var holders = finder.Record.Holdings.ToLookup(held => held.Office);
        return
        [
            .. from row in RecordRowLister.Of(finder.Record, finder.Textbook)
            let place = row.Fact.Grounds.Span
            let seat = seats[place].FirstOrDefault()
            let written = statements[place]
                .Where(p => row.Fact.Text.StartsWith(p.row.Text, StringComparison.Ordinal))
                .SelectMany(p => p.statement.Wordings)
            let implied = seat is not null ? WordingsOf(seat, holders[seat.Office], finder.Record)
            : votes.Contains(place) ? [$"{row.Fact.Text}: result of the vote, for and against"]
            : []
            select new SearchedRow(
                row,
                Read(row.Fact.Text),
                Read(row.Fact.Grounds.Note),
                [.. written.Select(w => Sought(w.Tokens)), .. implied.Select(Read)],
                seat?.Office
            ),
        ];

        SentenceToken[] Read(string text) => Sought(finder.Lexer.Shared(text));
    }

    /// <summary>Whether it has the kind of thing that is asked for, apart from what the question names itself.</summary>
    public bool Has(WantedDetail wanted, SentenceToken[] asked)
    {
        var news = Words.Concat(NoteWords).Where(word => !Array.Exists(asked, other => SimilarTermFinder.Likeness(word, other) > 0));
        return wanted switch
        {
            WantedDetail.Person => news.Any(word =>
                word.IsPerson || word.IsUnknownName || word.Name is { IsOutsider: true } or { Kind: "woman" }
            ),
            WantedDetail.Date => Row.Fact.When is not null || (Answers is not null && Row.Fact.Text.Any(char.IsAsciiDigit)),
            WantedDetail.Place => news.Any(word => word.Sort == "place" || word.IsUnknownName),
            WantedDetail.Number => news.Any(word => word.Kind == TokenKind.Number),
            WantedDetail.View => Row.IsView || Words.Any(word => word.Sort == "historian"),
            WantedDetail.Fate => Words.Any(word => word.Means("die", "kill", "suicide", "arrest", "send", "remove", "quit")),
            _ => true,
        };
    }

    /// <summary>Whether it or its evidence names the person, or many of its wordings do. One false wording may name anybody.</summary>
    public bool IsAbout(SoughtWord person) =>
        person.FitIn([.. Words, .. NoteWords]) > 0
        || Array.Exists(Evidence, row => row.IsAbout(person))
        || Wordings.Count(wording => person.FitIn(wording) > 0) > ManyOfWordings * Wordings.Length;

    /// <summary>How well it or its evidence has a word, from 0 to 1.</summary>
    public double Mentions(SoughtWord word) => Evidence.Select(row => row.Mentions(word)).Append(word.FitIn(Words)).Max();

    public static SentenceToken[] Sought(List<SentenceToken> tokens)
    {
        var (words, count) = (tokens.ToArray(), 0);
        foreach (var token in words)
        {
            if (RecordQuestion.IsSought(token))
                words[count++] = token;
        }
        Array.Resize(ref words, count);
        return words;
    }

    private static IEnumerable<string> WordingsOf(Holding seat, IEnumerable<Holding> holders, DatedRecord record)
    {
        var (person, office) = (record.People[seat.Person.Index], record.Offices[seat.Office.Index]);
        yield return office.Single
            ? $"{person} became, led, held the post: {office.Name}"
            : $"{person} joined, became member: {office.Name}";
        if (seat.Until is not null)
            yield return $"{person} lost seat, removed: {office.Name}";
        if (!office.Single)
            yield break;
        if (holders.Where(other => other.From < seat.From).MaxBy(other => other.From) is { } earlier)
        {
            yield return $"{person} succeeded {record.People[earlier.Person.Index]} as {office.Name}";
            yield return $"{person} became, led: {office.Name} after {record.People[earlier.Person.Index]}";
        }
        if (holders.Where(other => other.From > seat.From).MinBy(other => other.From) is { } later)
            yield return $"{person} led: {office.Name} before {record.People[later.Person.Index]}";
    }
}
