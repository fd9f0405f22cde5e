using Apparat.Vocabulary;

namespace Apparat.History;

/// <summary>Makes the statements of a record: those of <c>wordings.csv</c>, and for every other row one from its own words.</summary>
internal sealed class RecordStatementBuilder(
    DatedRecord record,
    ImmutableArray<(string Alias, string Name)> otherNames,
    EssayReferenceFacts textbook,
    Lexer lexer
)
{
    private readonly ILookup<string, string> _aliases = otherNames.ToLookup(n => n.Name, n => n.Alias);
    private readonly ILookup<string, NamedFact> _facts = textbook.Facts.Concat(textbook.Dated).ToLookup(f => f.Id);
    private readonly ILookup<string, ActEntry> _acts = record.Acts.ToLookup(a => a.Id);
    private readonly ILookup<string, Holding> _holdings = record.Holdings.ToLookup(h => EssayReferenceFacts.IdOf(h, record));

    public List<RecordStatement> All()
    {
        var worded = textbook.Wordings.Select(w => w.Id).ToHashSet();
        return
        [
            .. textbook.Wordings.Select(Written).Where(s => !s.Rows.IsEmpty),
            .. textbook.Facts.Concat(textbook.Dated).Where(f => !worded.Contains(f.Id)).Select(Fact),
            .. record.Acts.Where(a => !worded.Contains(a.Id)).GroupBy(a => (a.Id, a.Act, a.Place)).Select(rows => Act([.. rows])),
            .. record.Lives.SelectMany(Life),
            .. record.Offices.Where(o => o.Created is not null && !record.EventNames.Contains($"{o.Name} created")).Select(Founding),
        ];
    }

    private RecordStatement Written(FactWordings row)
    {
        StatementWording[] wordings = [.. Read(row.Says, isTrue: true), .. Read(row.Denies, isTrue: false)];
        if (_facts[row.Id].FirstOrDefault() is { } fact)
            return new([fact.Fact], row.When, wordings, lexer);
        if (_acts.Contains(row.Id))
            return OfActs(ActDisputeChecker.WithoutRepeats(_acts[row.Id]), row.When, wordings);
        if (_holdings[row.Id].FirstOrDefault() is { } held)
            return new(new Tenancy(record, held.Person, held.Office).All, row.When, wordings, lexer);
        var sides = textbook.Views.Where(v => v.Id == row.Id || v.Side == row.Id).ToList();
        return new([.. sides.Select(v => v.Fact)], row.When, wordings, lexer) { IsDisputed = sides.Exists(v => v.Id == row.Id) };
    }

    private RecordStatement Fact(NamedFact row) =>
        new(
            [row.Fact],
            row.Fact.When,
            [
                .. ClauseSplitter.Of(lexer.Read(row.Fact.Text)).Select(clause => new StatementWording(clause.Tokens, isTrue: true)),
                .. Read(_aliases[row.Fact.Text], isTrue: true),
            ],
            lexer
        );

    private RecordStatement Act(ActEntry[] rows)
    {
        var (first, name) = (rows[0], record.ActNames[rows[0].Act.Index]);
        var place = first.Place is { } where ? record.Name(where) : "";
        var isDisputed = ActDisputeChecker.IsDisputed(rows);
        var texts =
            from subject in first.Subjects
            from act in _aliases[name].Prepend(name)
            from agent in first.By.Select(doer => $"by {record.Name(doer)}").Append("")
            where agent.Length > 0 || first.By.IsEmpty || (first.Happened == Happened.Yes && !isDisputed)
            select $"{record.Name(subject)} was {act} {place} {agent}";
        return OfActs(rows, first.When, [.. Read(texts, isTrue: isDisputed || first.Happened != Happened.No)]);
    }

    private RecordStatement OfActs(ActEntry[] rows, Stretch? when, StatementWording[] wordings)
    {
        var told = rows.Select(a => Underwent.Told(record, a)).ToImmutableArray();
        return new(told, when, wordings, lexer) { IsDisputed = ActDisputeChecker.IsDisputed(rows) };
    }

    private IEnumerable<RecordStatement> Life(Life life)
    {
        var name = record.People[life.Person.Index];
        if (life.Born is { } born)
            yield return Dated(born, life.Grounds, $"{name} was born", $"{name}'s birth");
        if (life.Died is { } died)
            yield return Dated(died, life.Grounds with { Note = "" }, $"{name} died", $"{name}'s death");
    }

    private RecordStatement Founding(OfficeEntry office) =>
        Dated(
            office.Created!.Value,
            office.Grounds,
            [
                $"{office.Name} came into being",
                .. ((string[])["created", "established", "set up"]).Select(made => $"{office.Name} was {made}"),
            ]
        );

    private RecordStatement Dated(DateOnly day, Grounds grounds, params string[] wordings) =>
        new([new(Stretch.Of(day), wordings[0], grounds)], Stretch.Of(day), [.. Read(wordings, isTrue: true)], lexer);

    private IEnumerable<StatementWording> Read(IEnumerable<string> texts, bool isTrue) =>
        texts.Select(text => new StatementWording(lexer.Shared(text), isTrue));
}
