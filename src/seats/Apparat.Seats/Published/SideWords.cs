namespace Apparat.Seats;

/// <summary>A word or code for a side, as a file has it.</summary>
/// <param name="Text">As it is written.</param>
/// <param name="IsKnown">False if the user must say what it means.</param>
/// <param name="Side">Null if it means that there is no ballot.</param>
internal sealed record SideWord(string Text, bool IsKnown, Side? Side);

/// <summary>The meaning of each cell of sides: the user's, or else the usual one.</summary>
internal sealed class SideWords(VoteReadingOptions choices)
{
    private readonly Dictionary<string, SideWord> _known = [];

    /// <summary>Whether a cell has a word for a side.</summary>
    public bool IsSide(string cell) => cell.Length is > 0 and < 40 && Of(cell).Side is not null and not Side.Unknown;

    /// <summary>All words of a column, the commonest first.</summary>
    public List<SideWord> In(BallotColumnValues sides)
    {
        var words = sides
            .Values()
            .Where(v => v.Key.Length > 0)
            .OrderByDescending(v => v.Value)
            .ThenBy(v => v.Key, StringComparer.Ordinal)
            .Select(v => Of(v.Key))
            .ToList();
        // A dash stands for no ballot, unless it is all that could stand for "against".
        return words.Exists(w => w.Side == Side.Against)
            ? words
            : words.ConvertAll(w => IsDash(w.Text) && !choices.Sides.ContainsKey(w.Text) ? w with { IsKnown = false } : w);
    }

    /// <summary>Takes 1 as for and 0 as against, if there is no other code, and "NA" shows that 0 is not for the absent.</summary>
    public bool TakeOnesAndZeros(BallotColumnValues sides)
    {
        var cells = sides.Values().Keys.Where(cell => cell.Length > 0).ToLookup(CellValueParser.IsMissing);
        if (!choices.Sides.IsEmpty || !cells.Contains(true) || !cells[false].Select(CellValueParser.Code).ToHashSet().SetEquals(["0", "1"]))
            return false;
        foreach (var cell in cells[false])
            _known[cell] = new(cell, true, CellValueParser.Code(cell) == "1" ? Side.For : Side.Against);
        return true;
    }

    public SideWord Of(string cell) =>
        _known.TryGetValue(cell, out var word) ? word
        : choices.Sides.TryGetValue(cell, out var side) || choices.Sides.TryGetValue(CellValueParser.Code(cell), out side)
            ? _known[cell] = new(cell, true, side)
        : (cell == "?" ? Side.Unknown : VoteWords.SideOf(cell)) is { } usual ? _known[cell] = new(cell, true, usual)
        : _known[cell] = new(cell, IsNoBallot(cell), null);

    private static bool IsDash(string cell) => cell.Length > 0 && !cell.AsSpan().ContainsAnyExcept("-–—");

    private static bool IsNoBallot(string cell) =>
        IsDash(cell)
        || (CellValueParser.IsMissing(cell) && !CellError.Is(cell))
        || PlainText.Keyword(cell) is "vacant" or "not a member" or "not in office";
}
