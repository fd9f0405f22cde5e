using System.Reflection;

namespace Apparat.Scenarios;

/// <summary>One template of a word, taken apart.</summary>
internal sealed record ParsedTemplate(
    WordEntry Entry,
    ImmutableArray<TemplatePiece> Pieces,
    ImmutableArray<TemplatePiece> Wording,
    ParameterInfo[] Parameters
)
{
    /// <summary>What it has said before anything is read.</summary>
    public FilledSlots Unsaid { get; } = new([.. new object?[Parameters.Length]], Must: false);

    private readonly HashSet<string> _slots = TemplateParser.Slots(Pieces).ToHashSet(StringComparer.OrdinalIgnoreCase);

    public static ParsedTemplate Of(WordEntry entry) =>
        new(
            entry,
            TemplateParser.Parse(entry.Sentence.Template),
            TemplateParser.Parse(entry.Sentence.Wording ?? ""),
            entry.Constructor.GetParameters()
        );

    /// <summary>Whether a word has a sentence of running English.</summary>
    public static bool IsWorded(WordEntry entry) => entry.Sentence.Wording is { Length: > 0 } wording && wording != entry.Sentence.Template;

    public static ParsedTemplate InEnglish(WordEntry entry) => Of(entry) with { Pieces = TemplateParser.Parse(entry.Sentence.Wording!) };

    /// <summary>Whether every fixed word that it needs is among some words.</summary>
    public bool CanBeMadeOf(HashSet<string> words)
    {
        foreach (var piece in Pieces)
        {
            if (piece is LiteralPiece { IsSilent: false } literal && !literal.IsAmong(words))
                return false;
        }
        return true;
    }

    public bool Has(string slot) => _slots.Contains(slot);

    public int IndexOf(string slot) => Array.FindIndex(Parameters, p => p.Name!.Equals(slot, StringComparison.OrdinalIgnoreCase));

    public Type TypeOf(string slot) => Parameters[IndexOf(slot)].ParameterType;
}

/// <summary>The slots filled so far while parsing a sentence, and whether it said "must".</summary>
internal sealed record FilledSlots(ImmutableArray<object?> Values, bool Must)
{
    public FilledSlots With(int index, object value) => this with { Values = Values.SetItem(index, value) };
}
