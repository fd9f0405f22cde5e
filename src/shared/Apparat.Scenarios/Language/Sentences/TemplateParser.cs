namespace Apparat.Scenarios;

/// <summary>A piece of a template: fixed words, a slot, or a part that may be left out.</summary>
internal closed record TemplatePiece;

/// <summary>A fixed word with its spellings in the singular and the plural, the first canonical.</summary>
internal sealed record LiteralPiece(ImmutableArray<(string One, string Many)> Spellings) : TemplatePiece
{
    /// <summary>True if it agrees in number with what stands beside it.</summary>
    public bool Agrees => Spellings[0].One != Spellings[0].Many;

    /// <summary>Whether it only says that something is a rule: "shall", "may".</summary>
    public bool IsSilent => Spellings[0].One is "shall" or "may";

    /// <summary>Whether one of its spellings is among some words.</summary>
    public bool IsAmong(HashSet<string> words) => Spellings.Any(s => words.Contains(s.One) || words.Contains(s.Many));

    /// <summary>Whether a text is one of its spellings; at the start of a sentence it may have a capital.</summary>
    public bool Is(string text, bool startsSentence = false)
    {
        var comparison = startsSentence ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        foreach (var (one, many) in Spellings)
        {
            if (text.Equals(one, comparison) || text.Equals(many, comparison))
                return true;
        }
        return false;
    }
}

/// <summary>A slot, named as the parameter it fills.</summary>
/// <param name="Name">The parameter.</param>
/// <param name="As">The determiner with which a member of the body is written ("each", "any", "a"); null for the body itself.</param>
internal sealed record SlotPiece(string Name, string? As) : TemplatePiece
{
    /// <summary>The determiner that asks for the bare name of the body where English has another word before it: "each Annual Meeting".</summary>
    public const string Plain = "plain";

    /// <summary>The same where a meeting is meant: "each Annual Meeting", but "each meeting of the Members".</summary>
    public const string Meeting = "meeting";
}

/// <summary>A part that may be left out.</summary>
internal sealed record OptionalPiece(ImmutableArray<TemplatePiece> Pieces) : TemplatePiece;

/// <summary>The sentence of a word, taken apart.</summary>
internal static class TemplateParser
{
    /// <summary>Takes a template apart: <c>{slot}</c>, <c>{slot:each}</c>, <c>a|b</c>, <c>one/many</c>, <c>[may be left out]</c>.</summary>
    public static ImmutableArray<TemplatePiece> Parse(string template)
    {
        var at = 0;
        return Pieces(
            template.Replace("[", " [ ").Replace("]", " ] ").Replace(",", " , ").Split(' ', StringSplitOptions.RemoveEmptyEntries),
            ref at
        );
    }

    /// <summary>The slots of a template, those that may be left out included.</summary>
    public static IEnumerable<string> Slots(IEnumerable<TemplatePiece> pieces) =>
        pieces.SelectMany(p =>
            p switch
            {
                SlotPiece slot => [slot.Name],
                OptionalPiece optional => Slots(optional.Pieces),
                LiteralPiece => [],
            }
        );

    private static ImmutableArray<TemplatePiece> Pieces(string[] words, ref int at)
    {
        var pieces = ImmutableArray.CreateBuilder<TemplatePiece>();
        while (at < words.Length)
        {
            var word = words[at++];
            if (word == "]")
                break;
            if (word == "[")
                pieces.Add(new OptionalPiece(Pieces(words, ref at)));
            else if (word.StartsWith('{'))
                pieces.Add(
                    word.Trim('{', '}').Split(':') is [var name, var determiner]
                        ? new SlotPiece(name, determiner)
                        : new SlotPiece(word.Trim('{', '}'), null)
                );
            else
                pieces.Add(new LiteralPiece([.. word.Split('|').Select(s => s.Split('/') is [var one, var many] ? (one, many) : (s, s))]));
        }
        return pieces.ToImmutable();
    }
}
