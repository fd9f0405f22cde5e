using System.Text.RegularExpressions;
using Apparat.Language.Files;

namespace Apparat.Recounting.Seating;

/// <summary>The appointers that cells name. Capitals, accents and dots make no second appointer, but nobody is merged by surname.</summary>
internal sealed partial class AppointerCellReader(IEnumerable<string> cells)
{
    private readonly HashSet<string> _alone = [.. cells.Distinct().Select(CellTextReader.Name)];
    private readonly Dictionary<string, string[]> _read = [];
    private readonly Dictionary<string, string> _spellings = [];

    [GeneratedRegex(
        @"[/;→]|\b(then|re-?appointed by)\b|(?<=\([0-9]{4}[^()]{0,9}\))",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Between { get; }

    /// <summary>Names that may be one appointer's: "Holt" and "Gov. Holt".</summary>
    public IEnumerable<string> Alike =>
        from name in _spellings.Values
        from shorter in new[] { name.Split(' ', 2)[^1], name.Split(' ')[^1], CellTextReader.WithoutRemarks(name) }.Distinct()
        where shorter != name && _alone.Contains(shorter) && AppointerNameClassifier.IsPerson(shorter)
        select $"\"{shorter}\" from \"{name}\"";

    /// <summary>In the order in which they appointed. Mostly one.</summary>
    public string[] In(string cell) =>
        _read.TryGetValue(cell, out var names) ? names : _read[cell] = [.. Split(DateCellReader.NameAfterDay(cell) ?? cell).Select(Spelt)];

    /// <summary>The appointer who has a member's name; null if there is none.</summary>
    public string? Called(string name) => _spellings.GetValueOrDefault(PersonNameNormaliser.Key(name));

    private static List<string> Tidy(string[] parts) =>
        [.. parts.Select(part => CellTextReader.Name(part).Trim(',', ' ')).Select(Balanced).Where(part => !CellTextReader.IsBlank(part))];

    private static string Balanced(string part) => part.Contains('(') == part.Contains(')') ? part : part.Trim('(', ')', ' ');

    private string Spelt(string name)
    {
        var (title, key) = PersonNameNormaliser.Parts(name);
        // Mr and Mrs Holt are two.
        key = title is "mr" or "mrs" or "ms" ? $"{title} {key}" : key;
        return _spellings.TryAdd(key, name) ? name : _spellings[key];
    }

    // "Mayor/Council" is one way in, and "Holt, Ada" one person.
    private List<string> Split(string cell)
    {
        var whole = CellTextReader.Name(cell);
        if (CellTextReader.IsBlank(whole))
            return [];
        if (
            Tidy(Between.Split(cell)) is [_, _, ..] people
            && people.TrueForAll(name => name.Length > 1 && name[0] != '(' && AppointerNameClassifier.IsPerson(name))
        )
            return people;
        var parts = Tidy(cell.Split([",", "\n", " and ", " & "], StringSplitOptions.None));
        // "Holt (as member), Imrie (as chair)"
        if (parts.Count > 1 && parts.TrueForAll(name => name.EndsWith(')')))
            return parts.ConvertAll(name => _alone.Contains(name) ? name : CellTextReader.WithoutRemarks(name));
        var areTwo =
            parts.Count > 1
            && (parts.TrueForAll(_alone.Contains) || (parts.Exists(_alone.Contains) && parts.TrueForAll(name => name.Contains(' '))));
        return areTwo && parts.TrueForAll(AppointerNameClassifier.IsPerson) ? parts : [whole];
    }
}
