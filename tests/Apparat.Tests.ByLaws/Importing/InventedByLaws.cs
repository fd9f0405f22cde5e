using System.Collections.Concurrent;

namespace Apparat.Tests.Importing;

/// <summary>
/// Ten invented by-laws in five formats; LibreOffice wrote the .docx and .pdf files. The golden files show what is read today, including the
/// sentences that are still missed.
/// </summary>
public sealed class InventedByLaws
{
    internal static readonly ImportChoices NoChoices = Rowers.NoChoices;

    private static readonly ConcurrentDictionary<string, ScenarioDraft> Drafts = new(StringComparer.Ordinal);

    public static TheoryData<string> Names =>
        [.. Directory.EnumerateFiles(PathOf("")).Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal)];

    internal static string PathOf(string name) => Path.Combine(Golden.Root, "tests", "Apparat.Tests.ByLaws", "Importing", "ByLaws", name);

    internal static ScenarioDraft Draft(string name) =>
        Drafts.GetOrAdd(name, n => Import.Draft(Import.Read(File.ReadAllBytes(PathOf(n)), n), NoChoices));

    [Theory]
    [Trait("Speed", "Slow")]
    [MemberData(nameof(Names))]
    public void Readings_are_the_recorded_ones(string name)
    {
        var draft = Draft(name);
        List<string> lines = [draft.Scenario.Name, $"law: {draft.Law ?? "none"}", .. draft.Notices];
        lines.AddRange(
            draft.Bodies.Select(b =>
                $"{b.Source.Name}: {string.Join(", ", b.Facts.Select(f => $"{f.Key} {f.Value}{(f.IsAssumed ? " (assumed)" : "")}"))}"
            )
        );
        foreach (var (source, sentence) in draft.Sentences.Select(s => (s.Source, s)))
        {
            lines.Add($"\n{source.Id} [{source.Heading}] {sentence.Status}: {source.Text}");
            lines.AddRange([
                .. sentence.Readings.Select(r => $"  = {r}"),
                .. sentence.Status == SentenceStatus.Open ? sentence.Rules.Select(r => $"  ~ {r}") : [],
                .. sentence.Candidates.Select(c => $"  ? {c}"),
                .. sentence.LeftOut.Select(w => $"  left out: {w}"),
            ]);
            lines.AddRange(sentence.Problem is { } problem ? [$"  {problem}"] : []);
        }
        Holds(lines, name, "readings");
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Findings_are_the_recorded_ones(string name)
    {
        var draft = Draft(name);
        Holds(Findings(draft.Scenario), name, "findings");
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_written_file_keeps_every_sentence_and_has_the_same_findings(string name)
    {
        var draft = Draft(name);
        var read = new ScenarioReader(Words.Lexicon).ReadText(draft.Yaml);

        Assert.True(read.IsUsable);
        Assert.DoesNotContain(read.Diagnostics, d => d.Code == "APP504");
        Assert.Equal(
            draft.Source.Sentences.Select(s => (s.Number, s.Heading, s.Text)),
            read.Scenario!.Charter.Clauses.Where(c => c.DefaultOf is null)
                .Select(c => (c.Origin.Number ?? c.Id.Text, c.Origin.Heading, c.Says!))
        );
        Assert.Equal(draft.Sentences.Count(s => s.Status == SentenceStatus.Read || !s.Rules.IsEmpty), read.Scenario.Charter.Coverage.Read);
        Assert.Equal(Findings(draft.Scenario), Findings(read.Scenario));
    }

    private static IEnumerable<string> Findings(Scenario scenario)
    {
        var review = Review.Of(scenario);
        return review
            .WeakPoints.Select(w => $"{w.Level}: {w.Statement} ({string.Join(", ", w.Clauses.Select(c => c.Id))})\n  {w.Story}")
            .Concat(
                review.Questions.Select(q =>
                    $"? {q.Severity} {q.Key}: {q.Question} ({string.Join(", ", q.ClausesToRead.Select(c => c.Id))})"
                )
            );
    }

    private static void Holds(IEnumerable<string> lines, string name, string kind) =>
        Golden.Holds(
            string.Join('\n', lines) + "\n",
            "tests",
            "Apparat.Tests.ByLaws",
            "Importing",
            "Expected",
            $"{Path.GetFileNameWithoutExtension(name)}.{kind}.txt"
        );
}
