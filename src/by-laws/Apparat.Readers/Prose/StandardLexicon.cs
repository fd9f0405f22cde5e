using Apparat.Vocabulary;

namespace Apparat.Readers;

/// <summary>The language of scenario files: the standard words, and clauses as by-laws word them.</summary>
internal static class StandardLexicon
{
    public static Lexicon Instance { get; } = Lexicon.Of(StandardWords.All, organs => new ByLawProse(organs).Read);
}
