namespace Apparat.History;

/// <summary>One thing that the record shows, with the ways to say it and the things that it rules out.</summary>
/// <param name="rows">The rows that show it.</param>
/// <param name="when">The days of which it is true; null if it could be said of other days too.</param>
/// <param name="wordings">True and false ones.</param>
/// <param name="lexer">Reads the dates in the rows.</param>
internal sealed class RecordStatement(ImmutableArray<RecordedFact> rows, Stretch? when, StatementWording[] wordings, Lexer lexer)
{
    public ImmutableArray<RecordedFact> Rows => rows;

    public Stretch? When => when;

    public StatementWording[] Wordings => wordings;

    /// <summary>Its place in the <see cref="StatementIndex"/>.</summary>
    public int Number { get; set; }

    public bool IsDisputed { get; init; }

    /// <summary>Its days are a time in office, so "from" and "until" must name their ends.</summary>
    public bool IsTenure { get; init; }

    /// <summary>The terms of its wordings, which <see cref="StatementIndex"/> fills in.</summary>
    public List<TermUsage> Uses { get; } = [];

    /// <summary>The tokens of the rows themselves, without their notes.</summary>
    public SentenceToken[] OwnWords => field ??= [.. rows.SelectMany(row => lexer.Shared(row.Text))];

    /// <summary>The dates that its rows and their notes name, for example where books differ.</summary>
    public IEnumerable<Stretch> NamedDays =>
        rows.SelectMany(row => DatesIn($"{row.Text} {row.Grounds.Note}")).Select(date => date.Time!.Days!.First);

    /// <summary>The numbers of its rows, their notes and its true wordings.</summary>
    public IEnumerable<double> Numbers =>
        rows.SelectMany(row => NumbersIn($"{row.Text} {row.Grounds.Note}"))
            .Concat(TrueWords.Where(word => word.Kind == TokenKind.Number))
            .Select(word => word.Number);

    private IEnumerable<SentenceToken> TrueWords => wordings.Where(wording => wording.IsTrue).SelectMany(wording => wording.BareWords);

    private HashSet<string> TrueKeys => field ??= [.. TrueWords.Select(word => word.Key)];

    /// <summary>Whether a true wording has a word.</summary>
    public bool Has(SentenceToken word) => TrueKeys.Contains(word.Key);

    public IEnumerable<SentenceToken> DatesIn(string text) => lexer.Shared(text).Where(t => t.Time?.Days is not null);

    public IEnumerable<SentenceToken> NumbersIn(string text) => lexer.Shared(text).Where(t => t.Kind == TokenKind.Number);
}
