using System.Text.Json;

namespace Apparat.Tests.ByLaws;

/// <summary>The many ways in which by-laws state a rule, and sentences that only look like one. The cases are in wordings.txt.</summary>
public sealed class WordingFacts
{
    internal static readonly string[] Club =
    [
        "The officers are the Chair, the Vice Chair, the Secretary and the Treasurer.",
        "The Board of Directors (the Board) reports to the general meeting, and the Finance Committee reports to the Board.",
        "The Board keeps the minutes of the Board, and the Board looks after the boats.",
    ];

    public static TheoryData<string, string, string> Cases => [.. Table()];

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_sentence_is_read_as_what_it_says_and_in_words_that_a_scenario_accepts(string heading, string text, string meaning)
    {
        var document = Read(heading, text.Split(" // "));
        var read = document.Sentences[^1];
        var facts = document.Bodies.Where(b => read.Describes.Contains(b.Name)).SelectMany(Facts);

        Assert.Equal(meaning, string.Join(" | ", read.Readings.Concat(facts).DefaultIfEmpty("nothing")));
        foreach (var sentence in read.Rules.Concat(read.Readings).Concat(read.Candidates).Distinct())
            Assert.DoesNotContain(Reading.Text(Scenario(document, sentence)).Diagnostics, d =>
                d.Code is "APP201" or "APP301" or "APP302" or "APP303"
            );
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Jumbled_sentences_are_read_without_a_crash_and_only_their_own_words_are_left_out()
    {
        var random = new Random(1);
        var sentences = Table().Select(c => c.Text.Split(' ')).ToArray();
        string[] Piece() =>
            sentences[random.Next(sentences.Length)] is var words && random.Next(2) == 0
                ? words[random.Next(words.Length)..]
                : words[..random.Next(words.Length)];
        string[] texts = [.. Enumerable.Range(0, 2000).Select(_ => string.Join(' ', [.. Piece(), .. Piece(), .. Piece()]))];

        foreach (var (text, read) in texts.Zip(Read("Board", texts).Sentences.Skip(Club.Length)))
            Assert.All(read.LeftOut, words => Assert.Contains(words.TrimEnd('.', ' '), text, StringComparison.Ordinal));
    }

    internal static DocumentReading Read(string heading, params string[] sentences) =>
        ByLawReader.Read([
            .. Club.Select(s => new SourceSentence(s, ["General"])),
            .. sentences.Select(s => new SourceSentence(s, [heading])),
        ]);

    private static IEnumerable<(string Heading, string Text, string Meaning)> Table()
    {
        var heading = "";
        foreach (var line in File.ReadLines(Path.Combine(Golden.Root, "tests", "Apparat.Tests.ByLaws", "ByLaws", "wordings.txt")))
        {
            if (line.StartsWith('#'))
                heading = line[2..];
            else if (line.Split(" => ") is [var text, var meaning])
                yield return (heading, text, meaning);
        }
    }

    private static IEnumerable<string> Facts(Body body)
    {
        if ((body.LeastSeats ?? body.MostSeats) is not null)
            yield return FormattableString.Invariant($"{body.Name} seats {body.LeastSeats}..{body.MostSeats}");
        if (body.Term is not null)
            yield return $"{body.Name} term {body.Term}";
        if (body.Meets is not null)
            yield return $"{body.Name} meets {body.Meets}";
    }

    private static string Scenario(DocumentReading document, string sentence) =>
        $$"""
            scenario: A club
            from: 2020-01-01
            until: 2021-12-31
            attributes: { {{string.Join(", ", document.Attributes.Select(a => $"{a}: []"))}} }
            bodies: { {{string.Join(", ", document.Bodies.Select(Declared))}} }
            clauses: { 1: {{JsonSerializer.Serialize(sentence)}} }
            """;

    private static string Declared(Body body) =>
        $"{body.Name}: {{{(body.Kind == BodyKind.Membership ? "count: 500" : "seats: 9")}{(body.Each is null ? "" : $", each: {body.Each}")}}}";
}
