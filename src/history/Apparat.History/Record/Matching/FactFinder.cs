namespace Apparat.History;

/// <summary>A record made ready for sentences and questions in ordinary words.</summary>
internal sealed class FactFinder
{
    private const int NearestShown = 4;

    public FactFinder(CaseTables tables)
        : this(tables, new(new(tables))) { }

    /// <param name="lexer">One that has the names of the same tables.</param>
    public FactFinder(CaseTables tables, Lexer lexer)
    {
        (Case, Lexer) = (tables, lexer);
        Holder = lexer.People.FirstOrDefault(p => p.Title == tables.Holder);
        Index = new(new RecordStatementBuilder(Record, tables.OtherNames, Textbook, lexer).All());
        RowStatements = new(Lexer);
        Lexer.LearnSpellings();
    }

    public CaseTables Case { get; }

    public DatedRecord Record => Case.Record;

    public EssayReferenceFacts Textbook => Case.Textbook;

    /// <summary>The years of the case.</summary>
    public Stretch Period => Case.Period;

    public Lexer Lexer { get; }

    /// <summary>The person whom the case is about.</summary>
    public NamedEntity? Holder { get; }

    public StatementIndex Index { get; }

    public RowStatements RowStatements { get; }

    /// <summary>The rows that share most with a sentence, rare words counting more; if it names people, only rows that name one of them.</summary>
    public ImmutableArray<RecordedFact> Nearest(IReadOnlyList<SentenceToken> tokens)
    {
        var asked = tokens.Where(t => t.IsContent && t.Keys.Length > 0).DistinctBy(t => t.Keys[0]).ToList();
        var seats = Record
            .Holdings.Where(h => asked.Exists(t => t.Name?.Person == h.Person || t.Name?.Offices.Contains(h.Office) == true))
            .DistinctBy(h => (h.Person, h.Office))
            .SelectMany(
                h => new Tenancy(Record, h.Person, h.Office).All,
                (h, row) => (Row: row, Shared: asked.FindAll(t => t.Name?.Person == h.Person || t.Name?.Offices.Contains(h.Office) == true))
            );
        var rows = Index.Near(asked).Select(s => (Row: s.Rows[0], Shared: asked.FindAll(s.Has))).Concat(seats).ToList();
        var uses = rows.SelectMany(r => r.Shared).ToLookup(t => t);
        return
        [
            .. rows.Where(r =>
                    r.Shared.Count >= Math.Clamp(asked.Count, 1, 2) && (!asked.Exists(t => t.IsPerson) || r.Shared.Exists(t => t.IsPerson))
                )
                .OrderByDescending(r => r.Shared.Sum(t => 1 + (1.0 / uses[t].Count())))
                .Select(r => r.Row)
                .DistinctBy(r => r.Text)
                .Take(NearestShown),
        ];
    }
}
