namespace Apparat.Tests;

/// <summary>
/// Rows as <see cref="TypedRulebook"/> takes them, from any reader. "draft: " marks one of the built-in reader,
/// and "model: " one of a language model. " @4" cites clause 4, and " @4.2" its second word. "=can" is a power, and "=cannot" a gap.
/// </summary>
internal static class MixedRows
{
    public static ProcedureRow HowToAmend { get; } =
        new(new PowerRow(new(BodyIds.Members, RuleIds.Amend)) { Sources = [Clause("1")] })
        {
            Kinds = [MeetingKind.Annual, MeetingKind.Special],
        };

    public static Rulebook Merge(string rows, params object[] more)
    {
        var all = rows.Split('|', StringSplitOptions.RemoveEmptyEntries)
            .Select(RowOf)
            .Concat(more.OfType<Row>())
            .ToLookup(row => row.IsConfirmed);
        return Rulebook
            .Merge([.. all[false]], [.. all[true]])
            .With(DeferredRows.None with { Procedures = _ => more.OfType<ProcedureRow>() });
    }

    public static Excerpt Clause(string id) => new(id, $"clause {id}", "");

    /// <summary>" @1 @4", or nothing.</summary>
    public static string Cite(IEnumerable<Excerpt> clauses) => string.Concat(clauses.Select(clause => $" @{clause.Id}").Distinct());

    public static RuleRow RuleOf(string typed) => (RuleRow)RowOf(typed);

    public static Row RowOf(string typed)
    {
        var marked = typed.Split(": ");
        var cited = marked[^1].Split(" @");
        var places = cited[1..].Select(place => place.Split('.')).ToList();
        var row = Read(cited[0]) with
        {
            Sources = [.. places.Select(place => Clause(place[0]))],
            IsDraft = marked[0] == "draft",
            Certainty = marked[0] switch
            {
                "draft" => Certainty.PleaseCheck,
                "model" => Certainty.ReadByModel,
                _ => Certainty.Confirmed,
            },
        };
        var figures = places.Where(place => place.Length > 1).Select(place => new FigurePlace(place[0], place[1][0] - '0', Question: null));
        return row is RuleRow rule ? rule with { Places = [.. figures] } : row;
    }

    private static Row Read(string typed) =>
        typed.Split('=') switch
        {
            [var key, "can"] => new PowerRow(KeyOf(key)),
            [var key, "cannot"] => new GapRow(KeyOf(key)),
            _ => TypedRulebook.Read(typed).Value ?? throw new FormatException(typed),
        };

    private static RuleKey KeyOf(string key) => RuleKey.Parse(key) ?? new(BodyIds.Members, key);
}
