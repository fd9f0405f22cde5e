namespace Apparat.Files;

/// <summary>Collects what of a file was left out, and why, for the line beside a verdict.</summary>
internal sealed class TableOmissions
{
    private const int MostNamed = 3;
    private const int LongestQuote = 40;

    private readonly List<(string Reason, PersonRow Row)> _rows = [];
    private readonly List<(string Reason, string Name)> _sheets = [];
    private readonly List<string> _others = [];

    public bool HasRowsOrSheets => _rows.Count + _sheets.Count > 0;

    /// <summary>The lists that gave way to a likelier one without a question.</summary>
    public List<string> LessLikelySheets => [.. _sheets.Where(one => one.Reason == SheetSelector.LessLikely).Select(one => one.Name)];

    /// <summary>A sentence; empty if nothing was left out.</summary>
    public string LeftOut
    {
        get
        {
            var rows = _rows.GroupBy(one => one.Reason, one => one.Row).Select(same => $"{Name(same)} ({same.Key})");
            var sheets = _sheets
                .GroupBy(one => one.Reason, one => Quote(one.Name))
                .Select(same => $"{(same.Count() > 1 ? "sheets" : "sheet")} {Some(same)} ({same.Key})");
            return Sentence("Left out", string.Join("; ", sheets.Concat(rows).Concat(_others)));
        }
    }

    /// <summary>"Not used: Email."; empty if there is nothing to say.</summary>
    public static string Sentence(string opening, string things) => things.Length > 0 ? $"{opening}: {things}." : "";

    public static string Join(params IEnumerable<string> sentences) => string.Join(' ', sentences.Where(sentence => sentence.Length > 0));

    /// <summary>"A, B, C and 4 more".</summary>
    public static string Some(IEnumerable<string> things, int most = MostNamed) =>
        things.ToList() is var all && all.Count > most + 1
            ? Invariant($"{string.Join(", ", all.Take(most))} and {all.Count - most:N0} more")
            : Writing.List(all);

    /// <summary>Some rows by their words and lines.</summary>
    public static string Name(IEnumerable<PersonRow> rows, int most = MostNamed) =>
        Some(rows.Select(row => Invariant($"{Quote(row.Label)} in line {row.Line}")), most);

    public static string Quote(string text) =>
        $"\"{(text.Length > LongestQuote ? $"{string.Concat(text.EnumerateRunes().Take(LongestQuote - 1))}…" : text).Replace('\n', ' ')}\"";

    public void LeaveOut(PersonRow row, string reason) => _rows.Add((reason, row));

    public void LeaveOut(string what) => _others.Add(what);

    public void LeaveOutSheet(string name, string reason) => _sheets.Add((reason, name));
}
