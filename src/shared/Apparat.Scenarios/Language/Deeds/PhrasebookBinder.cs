namespace Apparat.Scenarios;

/// <summary>Reads the key <c>phrasebook</c>.</summary>
internal static class PhrasebookBinder
{
    private const int Most = 200;

    private static readonly FieldsShape Question = new(
        "a what-if that the model can play",
        ("also", new ListShape("other wordings", new TextShape("words in order; a|b for either, (a b) for words that may be added"))),
        ("change", new TextShape("the change that plays it")),
        ("played", new TextShape("how the model plays it"))
    )
    {
        Required = ["change", "played"],
    };

    public static FieldsShape Shape { get; } =
        new(
            "what-ifs in everyday words",
            ("questions", new NamedEntriesShape("what-ifs, by their usual wording", Question)),
            (
                "missing",
                new NamedEntriesShape(
                    "what the model leaves out, by the answer",
                    new ListShape("words that ask for it", new TextShape("a word"))
                )
            ),
            ("early deaths in", new WholeNumberShape("the year in which the menu lets people die early")),
            ("ignore", new ListShape("words that add nothing, such as first names", new TextShape("a word")))
        );

    public static Phrasebook Bind(BindingContext context, Node? node, Scenario scenario)
    {
        if (node is null)
            return new();
        context.Know(node, "\"phrasebook\"", Shape);
        var changes = new AmendmentReader(scenario, context.Lexicon, context.Diagnostics);
        var questions = ImmutableArray.CreateBuilder<KnownQuestion>();
        foreach (var (key, value) in context.AtMost(context.Entries(node["questions"], "questions"), Most, "questions", e => e.Key.Span))
        {
            context.Know(value, "A question", Question);
            if (
                context.Text(value["change"], "A change") is not { } change
                || context.Text(value["played"], "What is played") is not { } played
            )
                context.Diagnostics.Error("APP310", key.Span, $"\"{key.Text}\" does not say how it is played.", "change: and played:");
            else if (changes.Read(change, value["change"]) is not null)
                questions.Add(new(key.Text, Texts(value["also"]), change, played));
        }
        return new()
        {
            Questions = questions.ToImmutable(),
            Missing = [.. context.Entries(node["missing"], "missing").Select(e => new MissingTopic(e.Key.Text, Texts(e.Value)))],
            YearOfDeaths = context.Whole(
                node["early deaths in"],
                "The year of early deaths",
                scenario.Calendar.From.Year,
                scenario.Calendar.Until.Year
            ),
            Ignored = Texts(node["ignore"]),
        };

        ImmutableArray<string> Texts(Node? list) => [.. Node.ItemsOf(list).Select(n => context.Text(n, "A wording")).OfType<string>()];
    }
}
