namespace Apparat.Scenarios;

/// <summary>Reads the key <c>versions</c>.</summary>
internal static class VersionBinder
{
    // Each costs the answer as many runs as the unchanged scenario.
    private const int Most = 50;

    private static readonly FieldsShape Version = new(
        "a changed version",
        ("change", new TextShape("the change, as --with takes it")),
        ("played", new TextShape("how the simulation plays it")),
        ("question", new TextShape("its words, if the menu of what-ifs is to offer it")),
        ("heading", new TextShape("a heading of its own, under which it ends that menu"))
    )
    {
        Required = ["change"],
    };

    public static NamedEntriesShape Shape { get; } = new("changed versions that the answer quotes, by name", Version);

    public static ImmutableArray<NamedVersion> Bind(BindingContext context, Node? node, AmendmentReader changes)
    {
        var versions = ImmutableArray.CreateBuilder<NamedVersion>();
        foreach (var (name, value) in context.AtMost(context.Entries(node, "versions"), Most, "versions", entry => entry.Key.Span))
        {
            context.Know(value, "A version", Version);
            var (played, question) = (context.Text(value["played"], "What is played"), context.Text(value["question"], "A question"));
            if (context.Text(value["change"], "A change") is not { } change)
                context.Diagnostics.Error("APP310", name.Span, $"The version \"{name.Text}\" changes nothing.", "change: strike C1");
            else if (changes.Read(change, value["change"]) is not null)
                versions.Add(new(name.Text, change, played ?? "", question) { Heading = context.Text(value["heading"], "A heading") });
        }
        return versions.ToImmutable();
    }
}
