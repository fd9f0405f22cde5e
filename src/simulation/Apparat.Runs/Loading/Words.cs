using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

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
    internal static ImmutableArray<WordPage> Find(string text) => WordPage.Find(All, text);

    /// <summary>The JSON Schema of scenario files, with the examples of all words: <c>docs/reference/scenario.schema.json</c>.</summary>
    internal static string Schema() => ScenarioSchema.Text(Lexicon);

    /// <summary>Patterns with their slots named as scenario files name them. JSON has the names of the code.</summary>
    internal static string ForPeople(string patterns) => patterns.Replace("<organ>", "<body>").Replace("<organs>", "<bodies>");
}
