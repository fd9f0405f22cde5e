using System.Globalization;

namespace Apparat.Studies;

/// <summary>One thing that the record shows, with the ways to say it and the things that it rules out.</summary>
/// <param name="rows">The rows that show it.</param>
/// <param name="when">The days of which it is true; null if another date is no error.</param>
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

    /// <summary>In a dispute over an act, the rows that deny or doubt it.</summary>
    public ImmutableArray<RecordedFact> Against { get; init; } = [];

    /// <summary>The terms of its wordings, which <see cref="StatementIndex"/> fills in.</summary>
    public List<TermUsage> Uses { get; } = [];

    /// <summary>For each word, the share of the true wordings that have it.</summary>
    public Dictionary<string, double> Shares => field ??= SharesOf(use => use.Share);

    /// <summary>For each word, the share of the true wordings that have it in brackets.</summary>
    public Dictionary<string, double> ExclusiveShares => field ??= SharesOf(use => use.ExclusiveShare);

    /// <summary>The keys of the names in its true wordings, apart from people.</summary>
    public HashSet<string> NamedThings =>
        field ??= [
            .. wordings
                .Where(w => w.IsTrue)
                .SelectMany(w => w.BareWords)
                .Where(t => t is { Name.Person: null, IsNeutral: false })
                .Select(t => t.Key),
        ];

    /// <summary>The tokens of the rows themselves, without their notes.</summary>
    public SentenceToken[] OwnWords => field ??= [.. rows.SelectMany(row => lexer.Shared(row.Text))];

    /// <summary>Its first row, read as a wording.</summary>
    public StatementWording OwnWording => field ??= new(lexer.Shared(rows[0].Text), isTrue: true);

    private HashSet<string> FalseWords => field ??= [.. Uses.Where(use => use.Share == 0).Select(use => use.Term.Sample.Key)];

    private Stretch[] OtherDays =>
        field ??= [.. rows.SelectMany(r => lexer.Shared($"{r.Text} {r.Grounds.Note}")).Select(t => t.Time?.Days?.First).OfType<Stretch>()];

    /// <summary>Whether its rows name a time, for example where books differ. That is never an error.</summary>
    public bool Mentions(TimePhrase time) =>
        !time.IsOrder && Array.Exists(OtherDays, days => when?.Meets(days) == false && TimeComparer.Of(time, days) == Truth.Holds);

    /// <summary>Whether all its rows are of other years. Such a time may be no error, but they do not show it.</summary>
    public bool LacksRowAt(TimePhrase time) =>
        time is { IsOrder: false, IsGuess: false, Days: { Word: DaysWord.In, First: var said } }
        && !rows.SelectMany(YearsOf).Any(said.Meets);

    /// <summary>Whether only false wordings have a word.</summary>
    public bool MakesFalse(SentenceToken word) => FalseWords.Contains(word.Key);

    // "In 1924, 1926 and 1927" says nothing of 1925.
    private static List<Stretch> YearsOf(RecordedFact row)
    {
        if (row.When is not { } days)
            return [Stretch.Always];
        var listed = WordScanner
            .Words(row.Text)
            .Where(word => word is ['1' or '2', _, _, _] && word.All(char.IsAsciiDigit))
            .Select(word => int.Parse(word, CultureInfo.InvariantCulture))
            .Select(year => Years(year, year))
            .Where(days.Meets)
            .ToList();
        return listed.Count > 2 ? listed : [Years(days.From.Year, days.Until.Year)];

        static Stretch Years(int first, int last) => new(new(first, 1, 1), new(last, 12, 31));
    }

    private Dictionary<string, double> SharesOf(Func<TermUsage, double> shareOf)
    {
        var shares = new Dictionary<string, double>(Uses.Count);
        foreach (var use in Uses)
        {
            if (shareOf(use) is > 0 and var share)
                shares[use.Term.Sample.Key] = share;
        }
        return shares;
    }
}
