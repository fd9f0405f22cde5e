using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>Appointers that a list gives by a mark, as in "* appointed by the Mayor; all others are elected by the members".</summary>
internal sealed partial class FootnotedAppointers
{
    private const int LongestNote = 300;

    private static readonly char[] Marks = ['*', '†', '‡'];

    private readonly OrderedDictionary<string, string> _byMark = [];
    private readonly string _others = "";

    public FootnotedAppointers(PeopleTable table)
    {
        var notes = table.Remarks.Concat(table.Sheets.SelectMany(sheet => sheet.Notes)).Where(note => note.Length < LongestNote);
        foreach (var note in notes.Where(note => note.IndexOfAny(Marks) >= 0).Distinct())
        {
            foreach (var clause in BetweenClauses.Split(note))
            {
                if (SeatPhrases.In(clause.Replace(" are ", " | ", StringComparison.Ordinal).Trim(Marks)).By is not { } by)
                    continue;
                var marks = MarksIn(clause);
                if (marks is [var mark] && table.Rows.Exists(row => MarksOf(row).Contains(mark)))
                    _byMark.TryAdd(mark, by);
                else if (marks is [] && _byMark.Count > 0 && SeatColumnRoles.Has(clause, "other rest remaining"))
                    _others = by;
            }
        }
    }

    // In a note that opens with a mark, each further mark opens a clause.
    [GeneratedRegex(
        @";|( and )?(?<=^[*†‡].*[^*†‡])(?=[*†‡])|[,.] (?=(and )?(all )?(the )?(other|rest|remaining))",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex BetweenClauses { get; }

    [GeneratedRegex(@"\*+|†+|‡+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Mark { get; }

    public bool AreGiven => _byMark.Count > 0;

    /// <summary>Null if no mark names an appointer.</summary>
    public string? Note =>
        AreGiven
            ? $"The appointers are taken from the footnotes: {string.Join(", ", _byMark.Select(pair => $"{pair.Key} is {pair.Value}"))}{(_others.Length > 0 ? $", and all others are {_others}" : "")}."
            : null;

    /// <summary>Empty if the footnotes say nothing of this row, or give it two appointers.</summary>
    public string Of(PersonRow row) =>
        !AreGiven
            ? ""
            : MarksOf(row).Where(_byMark.ContainsKey).Select(mark => _byMark[mark]).Distinct().ToList() switch
            {
                [] => _others,
                [var only] => only,
                _ => "",
            };

    private static List<string> MarksIn(string text) => [.. Mark.Matches(text).Select(mark => mark.Value).Distinct()];

    private static IEnumerable<string> MarksOf(PersonRow row) => row.Cells.SelectMany(MarksIn);
}
