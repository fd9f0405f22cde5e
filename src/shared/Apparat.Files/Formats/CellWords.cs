using System.Text;

namespace Apparat.Files;

/// <summary>The words of a cell as somebody sees them. Crossed-out words are not read, as in a document, unless nothing takes their place.</summary>
internal sealed class CellWords
{
    private const int LettersOfATitle = 3;

    private static readonly HashSet<string> Departures = WordScanner.Set(
        "resigned retired left moved removed deceased died rip former stepped sabbatical leave suspended"
    );

    // Nearly every cell is one piece of plain text, and needs nothing else.
    private string _first = "";
    private StringBuilder? _all;
    private List<(int Start, int Length)>? _struck;

    public void Write(string text, bool isStruck)
    {
        if (isStruck && text.Length > 0)
            (_struck ??= []).Add((_all?.Length ?? _first.Length, text.Length));
        if (_first.Length == 0)
            _first = text;
        else
            (_all ??= new(_first)).Append(text);
    }

    /// <summary>A cell is crossed out if no more than a remark follows the words that are. It keeps them, so that it can be named.</summary>
    public (string Text, bool IsCrossedOut) Read()
    {
        var all = _all?.ToString() ?? _first;
        return _struck is null ? (CellText.Of(all), false) : WithoutStruck(all, _struck);
    }

    private static (string Text, bool IsCrossedOut) WithoutStruck(string all, List<(int Start, int Length)> runs)
    {
        var struck = CellText.Of(string.Concat(runs.Select(run => all.Substring(run.Start, run.Length))));
        if (struck.Length == 0)
            return (CellText.Of(all), false);
        var kept = all.ToCharArray();
        runs.ForEach(run => Array.Fill(kept, ' ', run.Start, run.Length));
        var rest = CellText.Of(new(kept)).Trim(' ', '\n', '-', '–', '—', ':', ',', ';', '/', '→', '>');
        var isOnlyATitle = NonPersonRowWords.IsLikeAFullName(struck) && HasNoName(rest);
        var followsOtherWords = all[..runs[0].Start].Count(char.IsLetter) > LettersOfATitle;
        return (followsOtherWords ? !isOnlyATitle : Replaces(rest, struck)) ? (rest, false) : (CellText.Of(all), true);
    }

    private static bool HasNoName(string rest) =>
        (!rest.Contains(' ') || NonPersonRowWords.IsATitle(rest)) && !NonPersonRowWords.IsVacancy(rest);

    private static bool Replaces(string rest, string struck) =>
        rest is [var first, ..]
        && (char.IsUpper(first) || char.IsDigit(first))
        && !NonPersonRowWords.In(rest).Any(Departures.Contains)
        && (!NonPersonRowWords.IsLikeAFullName(struck) || NonPersonRowWords.IsLikeAFullName(rest) || NonPersonRowWords.IsVacancy(rest));
}
