using System.Text;

namespace Apparat.Tests;

/// <summary>The list of words, its reference page, and what comes of asking for a word.</summary>
public sealed class WordPages
{
    [Fact]
    public void The_reference_page_is_what_the_code_says() => Golden.Holds(Markdown(), "docs", "reference", "words.md");

    [Fact]
    public void Every_word_has_a_meaning_and_an_example() =>
        Assert.All(Words.All, p => Assert.True(p.Meaning.Length > 20 && p.Example is not null, $"{p.Name} has no summary or no example"));

    [Fact]
    public void Every_tail_is_taken_by_a_head() =>
        Assert.All(Words.All.Where(p => p.IsTail), p => Assert.True(p.With.Length > 0, $"no head takes {p.Name}"));

    [Theory]
    [InlineData("elects", "Elects")]
    [InlineData("Elects", "Elects")]
    [InlineData("from the slate of", "Slate")]
    [InlineData("fills vacancies", "FillsVacancies")]
    [InlineData("dismises", "Dismisses")]
    public void A_word_is_found_by_name_by_sentence_and_when_mistyped(string asked, string name) =>
        Assert.Contains(Words.Find(asked), p => p.Name == name);

    [Fact]
    public void What_no_word_says_finds_nothing() => Assert.Empty(Words.Find("photosynthesis"));

    /// <summary>The reference of all words, in Markdown: <c>docs/reference/words.md</c>.</summary>
    private static string Markdown()
    {
        var text = new StringBuilder();
        text.Append("# Words\n\n");
        text.Append("<!-- Made from the vocabulary: APPARAT_RECORD=1 ./test -->\n\n");
        text.Append(
            "Every sentence pattern that a scenario can use. Replace the parts in angle brackets with your own; you can leave out the parts in square brackets. "
        );
        text.Append(
            "You can add conditions to a sentence in any order, each of them once. `shall` and `may` make no difference; `must` makes a duty. "
        );
        text.Append("Lint checks patterns marked *linted*, but the simulation leaves them out; each says why.\n");
        foreach (var (title, about) in WordPage.Order)
        {
            var pages = Words.All.Where(p => p.Family == title).ToList();
            if (pages.Count == 0)
                continue;
            text.Append("\n## ").Append(title).Append("\n\n").Append(Writing.Capital(about)).Append(".\n");
            foreach (var page in pages)
                Append(text, page);
        }
        text.Append("\n## Parameters of every scenario\n\nSet any parameter by name, under `priors:` or with `--set NAME=VALUE`.\n");
        Append(text, new Pace().Parameters);
        return Words.ForPeople(text.ToString());
    }

    private static void Append(StringBuilder text, WordPage page)
    {
        text.Append("\n### ").Append(page.Name).Append(page.Played ? "" : " *(linted)*").Append("\n\n");
        if (page.Meaning.Length > 0)
            text.Append(page.Meaning).Append("\n\n");
        foreach (var sentence in page.Sentences)
            text.Append("- `").Append(sentence).Append("`\n");
        if (page.Example is { } example && !page.Sentences.Contains(example))
            text.Append("- for example: *").Append(example).Append("*\n");
        if (page.Wording is { } wording)
            text.Append("- in by-laws: ").Append(wording.Replace("<", "`<").Replace(">", ">`")).Append('\n');
        if (page.With.Length > 0)
            text.Append(page.IsTail ? "- goes with: " : "- conditions: ")
                .Append(string.Join(", ", page.With.Select(w => page.IsTail ? w.Name : $"`{w.Sentence}`")))
                .Append('\n');
        foreach (var hold in page.Holds)
            text.Append("- power: ").Append(hold.Replace("<", "`<").Replace(">", ">`")).Append('\n');
        if (page.References.Length > 0)
            text.Append("- if removed: ").Append(string.Join("; or ", page.References)).Append('\n');
        if (page.Unplayed is { } why)
            text.Append("- not simulated: ").Append(why).Append('\n');
        if (page.PlayedAs is { } instead)
            text.Append("- the simulation uses instead: ").Append(instead).Append('\n');
        if (page.Standard)
            text.Append("- used unless the scenario chooses its own\n");
        if (page.Parameters.Length > 0)
            Append(text, page.Parameters);
    }

    private static void Append(StringBuilder text, IEnumerable<Parameter> parameters)
    {
        text.Append("\n| parameter | assumed range | unit | meaning | source |\n| --- | --- | --- | --- | --- |\n");
        foreach (var p in parameters)
            text.Append("| `")
                .Append(p.Name)
                .Append("` | `")
                .Append(p.Prior.Notation)
                .Append("` | ")
                .Append(p.Unit)
                .Append(" | ")
                .Append(p.Meaning)
                .Append(" | ")
                .Append(p.Source)
                .Append(" |\n");
    }
}
