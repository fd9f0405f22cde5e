namespace Apparat.Rulebooks;

/// <summary>The names that the words of a row may use.</summary>
/// <param name="Bodies">Each can be called by its id or its name.</param>
internal sealed record RowContext(ImmutableArray<SeatChooser> Bodies)
{
    /// <summary>Where no document is at hand.</summary>
    public static RowContext Usual { get; } =
        new([new(BodyIds.Members, "Members"), new(BodyIds.Board, "Board"), new(BodyIds.Chair, "Chair")]);

    /// <summary>Whom any other name stands for.</summary>
    public Func<string, SeatChooser> OtherBody { get; init; } = name => new(BodyIds.Outside, name);

    /// <summary>The title of the document, which names the organisation.</summary>
    public string Title { get; init; } = "";

    /// <summary>Without voting members, their meeting is that of the board.</summary>
    public bool HasMembers { get; init; } = true;

    /// <summary>Whether the words answer the request to a language model, which defines "of votes" as all votes.</summary>
    public bool IsReply { get; init; }

    public RowContext With(IEnumerable<NameRow> names) =>
        this with
        {
            Bodies = Bodies.AddRange(names.Select(body => new SeatChooser(BodyIds.Committee, body.Name) { Id = body.Body })),
        };

    public string NameOf(string id) => Bodies.FirstOrDefault(body => body.Id == id)?.Name ?? id;
}
