using Apparat.Register;

namespace Apparat.Vocabulary;

/// <summary>All words of this box. Another assembly's words are as good: see <see cref="Lexicon"/>.</summary>
internal static partial class StandardLexicon
{
    /// <summary>The lexicon of the standard words.</summary>
    public static Lexicon Instance { get; } = Lexicon.Of(Words);

    [Every]
    private static partial ImmutableArray<WordEntry> Words { get; }
}
