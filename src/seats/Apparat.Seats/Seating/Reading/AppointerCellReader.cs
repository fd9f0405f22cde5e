using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>The appointers that cells name. Capitals, accents and dots make no second appointer, but nobody is merged by surname.</summary>
/// <param name="cells">All of the column.</param>
/// <param name="apart">Pairs such as "Holt, acting=Holt". A cell with the first of a pair keeps its date and remark.</param>
internal sealed partial class AppointerCellReader(IEnumerable<string> cells, IEnumerable<string> apart)
{
    private readonly HashSet<string> _alone = [.. cells.Distinct().Select(AppointerRemarks.Without).Select(CellTextReader.Name)];
    private readonly HashSet<string> _whole = [.. apart.Select(pair => pair.Split('=')[0].Trim())];
    private readonly Dictionary<string, string[]> _read = [];
    private readonly Dictionary<string, string> _spellings = [];
    private readonly Dictionary<string, string> _untitled = [];
    private readonly Dictionary<string, bool> _heads = [];

    [GeneratedRegex(
        @"[/;→]|\b(then|re-?(appointed|nominated) by)\b|(?<=\([0-9]{4}[^()]{0,9}\))",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Between { get; }

    /// <summary>Takes "Okafar=Okafor": the first name is then read as the second.</summary>
    public void Join(string pair)
    {
        if (pair.Split('=', 2, StringSplitOptions.TrimEntries) is not [[_, ..] wrong, [_, ..] right])
            throw new TableException($"Write two names of one appointer as NAME=NAME, such as \"Holt=Nora Holt\", not \"{pair}\".");
        var (from, to) = (Spelt(Bare(wrong)), Spelt(Bare(right)));
        foreach (var key in _spellings.Keys.Where(key => _spellings[key] == from).ToList())
            _spellings[key] = to;
    }

    /// <summary>In the order in which they appointed. Mostly one.</summary>
    public string[] In(string cell) =>
        _read.TryGetValue(cell, out var names) ? names : _read[cell] = [.. Split(WithoutRemark(cell)).Select(Spelt)];

    /// <summary>For each appointer, the cells that were read as theirs although they have other words.</summary>
    public ILookup<string, string> Variants(Predicate<string> isCounted) =>
        (
            from cell in _read
            where cell.Value is [var only] && only != cell.Key && isCounted(cell.Key)
            let written = CellTextReader.Name(cell.Key)
            where PersonNameNormaliser.Key(written) != PersonNameNormaliser.Key(cell.Value[0])
            select (Name: cell.Value[0], written)
        )
            .Distinct()
            .ToLookup(one => one.Name, one => one.written);

    /// <summary>The appointer who has a member's name; null if there is none.</summary>
    public string? Called(string name) =>
        PersonNameNormaliser.Key(name) is var key && _spellings.TryGetValue(key, out var same) ? same
        : name.Contains(' ') ? _untitled.GetValueOrDefault(key)
        : null;

    /// <summary>"Holt" or "President Holt" for a member Nora Holt who is the president; null for a member without such a post.</summary>
    public string? CalledBySurname(string name, string post)
    {
        if (!IsHead(post))
            return null;
        var surname = PersonNameNormaliser.Key(name).Split(' ')[^1];
        return
            _untitled.TryGetValue(surname, out var titled)
            && AppointerNameClassifier.OfficeIn(titled) == AppointerNameClassifier.OfficeIn(SeatFillers.KeyOf(post))
            ? titled
            : _spellings.GetValueOrDefault(surname);
    }

    private static List<string> Tidy(string[] parts) =>
        [.. parts.Select(part => CellTextReader.Name(part).Trim(',', ' ')).Select(Balanced).Where(part => !CellTextReader.IsBlank(part))];

    private static string Balanced(string part) => part.Contains('(') == part.Contains(')') ? part : part.Trim('(', ')', ' ');

    private string WithoutRemark(string cell) =>
        _whole.Count > 0 && CellTextReader.Name(cell) is var written && _whole.Contains(written) ? written : AppointerRemarks.Without(cell);

    private string Bare(string name) => CellTextReader.Name(WithoutRemark(name));

    private bool IsHead(string post) =>
        _heads.TryGetValue(post, out var isHead)
            ? isHead
            : _heads[post] = SeatFillers.KeyOf(post) is "president" or "chair" or "chairman" or "chairwoman" or "mayor";

    private string Spelt(string name)
    {
        var (title, key) = PersonNameNormaliser.Parts(name);
        // Mr and Mrs Holt are two.
        key = title is "mr" or "mrs" or "ms" ? $"{title} {key}" : key;
        _spellings.TryAdd(key, name);
        if (AppointerNameClassifier.WithoutTitle(name) is var bare && bare != name)
            _untitled[PersonNameNormaliser.Key(bare)] = _spellings[key];
        return _spellings[key];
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
            && (
                parts.TrueForAll(_alone.Contains)
                || (
                    parts.Exists(_alone.Contains)
                    && parts.TrueForAll(name => name.Contains(' ') && char.IsLower(name[0]) == char.IsLower(whole[0]))
                )
            );
        return areTwo && parts.TrueForAll(AppointerNameClassifier.IsPerson) ? parts : [whole];
    }
}
