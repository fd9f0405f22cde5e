using Apparat.Register;

namespace Apparat.Vocabulary;

/// <summary>All words of this project. Another assembly's words are as good: see <see cref="Lexicon"/>.</summary>
internal static partial class StandardWords
{
    [Every]
    public static partial ImmutableArray<WordEntry> All { get; }
}
