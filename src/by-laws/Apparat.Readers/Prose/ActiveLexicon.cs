namespace Apparat.Readers;

/// <summary>The standard words, and those that the program has added from other assemblies.</summary>
internal static class ActiveLexicon
{
    public static Lexicon Lexicon { get; set; } = StandardLexicon.Instance;

    /// <summary>The words a scenario was read with, or the present ones if it was made in memory.</summary>
    public static Lexicon Of(Scenario scenario) => scenario.Lexicon ?? Lexicon;
}
