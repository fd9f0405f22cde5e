using Apparat.English;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>A row as a person gives it. Words that are not read whole, or that leave something open, lead to a question.</summary>
/// <param name="Name">What they call it.</param>
/// <param name="Words">The row; null to take it as it stands.</param>
/// <param name="Clause">The number of its clause or some of its words; null to keep the clause.</param>
internal sealed record TypedRow(string Name, string? Words, string? Clause)
{
    private const int MostChoices = 6;

    public static string ExamplesOf(RowKind kind) => Writing.List(kind.Examples.Select(words => $"\"{words}\""), "or");

    /// <summary>As <c>--confirm</c> takes it.</summary>
    public override string ToString() => $"{Name}{(Words is null ? "" : $"={Words}")}{(Clause is null ? "" : $"@{Clause}")}";

    /// <summary>The row that its words gave.</summary>
    /// <exception cref="ByLawException">They gave none, or several. It has the choices, if there are any.</exception>
    public T Require<T>(Parsed<T> read, string examples)
        where T : Row
    {
        if (read is { IsOpen: true, Value: RuleRow open } && RowWording.Of(open) is [_, _, ..] readings)
        {
            var isBase = open.Readings.DistinctBy(reading => reading.Tests.FirstOrDefault()?.Of).Skip(1).Any();
            throw Ask(
                $"\"{Words}\" does not say {(isBase ? "of whom" : "which figure holds")}. Which is it?",
                readings.Union(OfAll(open)).Select(one => RowWording.Join([one], open.Proviso))
            );
        }
        if (read.Value is { } row)
            return row;
        if (read.Beginning is not { } part)
            throw new ByLawException($"Apparat cannot use \"{Words}\" for {Name}. Write it as in {examples}.");
        var without = part is RuleRow rule ? RowWording.Of(rule) : [FactWording.Of(part)];
        var kept =
            part is RuleRow { Part: MeetingRuleKind.Quorum or MeetingRuleKind.Majority, Proviso: "" }
            && AsProviso(read.Unread) is { } proviso
                ? without.Select(one => RowWording.Join([one], proviso))
                : [];
        throw Ask(
            $"Apparat cannot count by \"{read.Unread}\" in {Name}. Is one of these right? If not, write it as in {examples}.",
            kept.Concat(without)
        );
    }

    // Where a count only assumes the votes cast or those present, a person may know better.
    private static IEnumerable<string> OfAll(RuleRow open) =>
        open is { Part: MeetingRuleKind.Majority, Readings: [{ Tests: [var test] }, ..] }
            ? [RowWording.Of(new CountReading(test with { Of = MeetingNumber.Members }), open.Key.Body)]
            : [];

    // Only words that add a hurdle can become one. "Or", "unless" and "of" change the figure itself.
    private static string? AsProviso(string unread)
    {
        var words = new WordCursor(unread.Trim('(', ')', '.', ' '));
        return words.Take("including|incl [.]", "[and|which] must|to include") ? $"they include {words.Rest}"
            : words.Sees("and|plus|with|by|on|in|at|after|throughout|subject|one|two", "of whom|which") ? $"this is met too: {words.Rest}"
            : null;
    }

    private ByLawException Ask(string question, IEnumerable<string> answers) =>
        new(question) { Choices = [.. answers.Take(MostChoices).Select(words => new RuleChoice(words, $"{this with { Words = words }}"))] };
}
