using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using Apparat.Vocabulary;

namespace Apparat;

/// <summary>The words a scenario may use.</summary>
public static class Words
{
    private static readonly ConditionalWeakTable<Lexicon, StrongBox<ImmutableArray<WordPage>>> Pages = [];

    /// <summary>The words scenario files are read with: the standard ones, and those of added assemblies.</summary>
    public static Lexicon Lexicon => ActiveLexicon.Lexicon;

    /// <summary>The pages of all words, by family and name.</summary>
    public static ImmutableArray<WordPage> All => Pages.GetValue(Lexicon, lexicon => new(WordPage.All(lexicon))).Value;

    /// <summary>Adds the words of another assembly; scenario files that are read from then on may use them. Call it before anything is read.</summary>
    [RequiresUnreferencedCode("Words of another assembly are found by reflection.")]
    public static void Add(Assembly assembly) => ActiveLexicon.Lexicon = Lexicon.With(Lexicon.Of(assembly));

    /// <summary>The words a scenario was read with, or the present ones if it was made in memory.</summary>
    internal static Lexicon Of(Scenario scenario) => ActiveLexicon.Of(scenario);

    /// <summary>The assemblies whose code decides what a run does besides the engine's own.</summary>
    internal static Assembly[] Assemblies => [.. Lexicon.Entries.Select(e => e.Type.Assembly).Distinct()];

    /// <summary>The words somebody means by a name or by a piece of a sentence; empty if nothing comes close.</summary>
    public static ImmutableArray<WordPage> Find(string text) => WordPage.Find(All, text);

    /// <summary>The JSON Schema of scenario files, with the examples of all words: <c>docs/reference/scenario.schema.json</c>.</summary>
    public static string Schema() => ScenarioSchema.Text(Lexicon);

    /// <summary>The reference of all words, in Markdown: <c>docs/reference/words.md</c>.</summary>
    public static string Markdown()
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
            var pages = All.Where(p => p.Family == title).ToList();
            if (pages.Count == 0)
                continue;
            text.Append("\n## ").Append(title).Append("\n\n").Append(Writing.Capital(about)).Append(".\n");
            foreach (var page in pages)
                Append(text, page);
        }
        text.Append("\n## Parameters of every scenario\n\nSet any parameter by name, under `priors:` or with `--set NAME=VALUE`.\n");
        Append(text, new Pace().Parameters);
        return ForPeople(text.ToString());
    }

    /// <summary>Patterns with their slots named as scenario files name them. JSON keeps the released names.</summary>
    internal static string ForPeople(string patterns) => patterns.Replace("<organ>", "<body>").Replace("<organs>", "<bodies>");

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
