using System.Collections.Concurrent;

namespace Apparat.History;

/// <summary>Makes a statement of each clause of a row that has a date or number, since no wording need have that figure.</summary>
internal sealed class RowStatements(Lexer lexer)
{
    private readonly ConcurrentDictionary<RecordedFact, RecordStatement[]> _made = [];

    public IEnumerable<RecordStatement> Of(IEnumerable<RecordStatement> statements) =>
        statements
            .Where(statement => !statement.IsDisputed)
            .Select(statement => statement.Rows[0])
            .Distinct()
            .SelectMany(row => _made.GetOrAdd(row, Make));

    private RecordStatement[] Make(RecordedFact row) =>
        [
            .. from clause in row.Text.EndsWith('.') ? ClauseSplitter.Of(lexer.Read(row.Text)) : []
            let when = DaysOf(clause)
            where when is not null || clause.Tokens.Exists(t => t.Kind == TokenKind.Number)
            where !clause.Tokens.Exists(t => t.Lower is "he" or "she" or "they" or "it")
            select new RecordStatement([row], when, [new(clause.Tokens, isTrue: true)], lexer),
        ];

    private static Stretch? DaysOf(TextClause clause) =>
        clause.Times.ToList() is [{ Time: { IsRough: false, Days: { Word: DaysWord.In or DaysWord.FromTo } days } }]
        && !clause.Tokens.Exists(t => t.Lower == "and")
            ? days.Window
            : null;
}
