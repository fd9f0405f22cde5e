namespace Apparat.Readers;

/// <summary>A row as a person gives it. Words that are not read whole, or that leave something open, lead to a question.</summary>
/// <param name="Name">What they call it.</param>
/// <param name="Words">The row; null to take it as it stands.</param>
/// <param name="Clause">The number of its clause or some of its words; null to keep the clause.</param>
internal sealed record TypedRow(string Name, string? Words, string? Clause)
{
    public const int MostChoices = 8;

    public static string ExamplesOf(RowKind kind) => Writing.List(kind.Examples.Select(words => $"\"{words}\""), "or");

    /// <summary>As <c>--confirm</c> takes it.</summary>
    public override string ToString() => $"{Name}{(Words is null ? "" : $"={Words}")}{(Clause is null ? "" : $"@{Clause}")}";

    /// <summary>The row that its words gave.</summary>
    /// <param name="read">What the grammar made of them.</param>
    /// <param name="examples">What could be typed.</param>
    /// <param name="further">What else to offer if words are left over.</param>
    /// <exception cref="ByLawException">They gave none, or several. It has the choices, if there are any.</exception>
    public T Require<T>(Parsed<T> read, string examples, IEnumerable<RuleChoice>? further = null)
        where T : Row
    {
        if (read is { IsOpen: true, Value: RuleRow open })
            throw new ByLawException($"\"{Words}\" does not say {(OfAll(open).Any() ? "of whom" : "which figure holds")}. Which is it?")
            {
                Choices = [.. WaysToTake(read).Take(MostChoices).Select(Offer)],
            };
        if (read.Value is { } row)
            return row;
        RuleChoice[] choices = [.. WaysToTake(read).Select(Offer).UnionBy(further ?? [], choice => choice.Label).Take(MostChoices)];
        var problem = read.Beginning is null
            ? $"Apparat cannot use \"{Words}\" for {Name}."
            : $"Apparat cannot count by \"{read.Unread}\" in {Name}.";
        throw new ByLawException($"{problem} {(choices is [] ? "Write" : "Is one of these right? If not, write")} it as in {examples}.")
        {
            Choices = choices,
        };
    }

    public RuleChoice Offer(string words) => new(words, $"{this with { Words = words }}");

    /// <summary>Each reading of what was understood: first with the other words as a condition, and then without them.</summary>
    public static IEnumerable<string> WaysToTake<T>(Parsed<T> read)
        where T : Row
    {
        var row = read.Value ?? read.Beginning;
        if (row is not RuleRow rule)
            return row is null ? [] : [FactWording.Of(row)];
        var proviso = rule is { Part: MeetingRuleKind.Quorum or MeetingRuleKind.Majority, Proviso: "" } ? AsProviso(read.Unread) : null;
        return from condition in new[] { proviso, rule.Proviso }.OfType<string>()
            from reading in RowWording.Of(rule).Union(read.IsOpen ? OfAll(rule) : [])
            select RowWording.Join([reading], condition);
    }

    // Where a count only assumes the votes cast or those present, a person may know better.
    private static IEnumerable<string> OfAll(RuleRow open) =>
        open is { Part: MeetingRuleKind.Majority, Readings: [{ Tests: [var test] }, { Tests: [var other] }, ..] } && test.Of != other.Of
            ? [RowWording.Of(new CountReading(test with { Of = MeetingNumber.Members }), open.Key.Body)]
            : [];

    // Only words that add a hurdle can become one. "Or", "unless" and "of" change the figure itself.
    private static string? AsProviso(string unread)
    {
        var words = new WordCursor(unread.Trim('(', ')', '.', ' '));
        return words.Take("including|incl [.]", "[and|which] must|to include") ? $"they include {words.Rest}"
            : words.Sees("by|on|in|at|after|throughout") && !words.Sees("at least") ? $"it is {words.Rest}"
            : words.Take("and|plus|with|but", "subject to") || words.Sees("one|two", "at least", "of whom|which")
                ? $"this is met too: {words.Rest}"
            : null;
    }
}
