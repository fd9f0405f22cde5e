namespace Apparat.Readers;

internal enum BlockKind
{
    Body,
    Decision,
    Weak,

    /// <summary>The model's own verdict on the chain of choosers.</summary>
    Control,
}

/// <summary>A line of the form <c>key (case): value [sentences]</c>.</summary>
/// <param name="Line">The line as it was written.</param>
/// <param name="Key">In small letters.</param>
/// <param name="Case">What stands in brackets after the key; empty if nothing does.</param>
/// <param name="Value">Without its citations.</param>
/// <param name="Sources">The sentences that it cites.</param>
internal sealed record ReplyRow(string Line, string Key, string Case, string Value, ImmutableArray<Passage> Sources)
{
    /// <summary>Whether it has a citation. Its sentences may have been struck since.</summary>
    public bool IsCited { get; init; }

    /// <summary>Those whom a row "by" or "needs" names. Any one of them is enough.</summary>
    public ImmutableArray<SeatChooser> Bodies { get; init; } = [];

    /// <summary>The count after the comma of "needs: board, 2/3 of present"; otherwise empty.</summary>
    public string Vote { get; init; } = "";

    public string[] Ids => [.. Bodies.Select(body => body.Id)];

    /// <summary>All of it in words, for people to read.</summary>
    public RowCondition AsNote =>
        new(
            Writing.Capital(((Key, Case) is ("note", "") ? Value : $"{Key}{(Case.Length > 0 ? $" ({Case})" : "")}: {Value}").TrimEnd('.')),
            Sources.Excerpts()
        );
}

/// <summary>A body, a decision or a weak point of a model's rulebook, with its rows.</summary>
internal sealed record ReplyBlock(BlockKind Kind, string Id, string Name, ImmutableArray<Passage> Sources)
{
    public List<ReplyRow> Rows { get; } = [];

    /// <summary>Whether it states rules, and no opinion on them.</summary>
    public bool HasRules => Kind is BlockKind.Body or BlockKind.Decision;

    /// <summary>Its lines that could not be read.</summary>
    public List<LeftOutLine> LeftOut { get; } = [];

    /// <summary>Those of them that are not even rows.</summary>
    public IEnumerable<LeftOutLine> NoRows => LeftOut.ExceptBy(Rows.Select(row => row.Line), line => line.Line);

    /// <summary>Whether one of its lines was left out. Then nothing follows from a row that it lacks.</summary>
    public bool IsDamaged => LeftOut.Count > 0;

    /// <summary>The ids of those who decide.</summary>
    public string[] By => Row("by")?.Ids ?? [];

    /// <summary>The sentences that give a decision to its body.</summary>
    public ImmutableArray<Passage> Grounds =>
        Row("by")?.Sources is [_, ..] own ? own : [.. Sources.Concat(Rows.SelectMany(row => row.Sources)).Take(1)];

    public IEnumerable<ReplyRow> this[string key] => Rows.Where(row => row.Key == key);

    /// <summary>The row that holds in every case, or else the first with that key.</summary>
    public ReplyRow? Row(string key) => this[key].MinBy(row => row.Case.Length > 0);
}
