using Apparat.FactChecking.Reading;

namespace Apparat.FactChecking.Essays;

/// <summary>
/// Words by which a sentence names a cause. For <c>a|b + c + !d</c> it must have a or b, and c, but not d. A name counts in all its forms,
/// and a person also as a pronoun.
/// </summary>
internal sealed class CauseWordPattern(string text, Lexer lexer)
{
    private readonly (bool IsWanted, Predicate<AnalysedEssaySentence>[] Choices)[] _parts =
    [
        .. from part in text.Split('+', StringSplitOptions.TrimEntries)
        select (!part.StartsWith('!'), Array.ConvertAll(part.TrimStart('!').Split('|'), choice => Read(choice, lexer))),
    ];

    public bool IsIn(AnalysedEssaySentence line) => Array.TrueForAll(_parts, part => part.Choices.Any(has => has(line)) == part.IsWanted);

    private static Predicate<AnalysedEssaySentence> Read(string choice, Lexer lexer)
    {
        var words = AnalysedEssaySentence.Phrases(choice);
        return lexer.Read(choice) is [{ Name: not null, IsNeutral: false } name]
            ? line => line.Read.Tokens.Exists(t => t.Keys.Contains(name.Key) && (t.IsPerson || !t.IsReference))
            : line => line.Says(words);
    }
}
