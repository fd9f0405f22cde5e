using System.Globalization;

namespace Apparat.Files;

/// <summary>What the user has said on how to read a list of people. Of two answers on one thing, the later holds.</summary>
internal sealed class TableReadingOptions
{
    public const string Tab = "tab";
    public const string Column = "column";
    public const string Cell = "cell";
    public const string Means = "means";
    public const string Keep = "keep";
    public const string LeaveOut = "leave-out";
    public const string ReadAs = "read-as";
    public const string AllTabs = "all";
    public const string HiddenRows = "hidden";

    private readonly Dictionary<string, string> _meanings = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<(Func<PersonRow, bool> Covers, bool IsKept)> _rows = [];

    /// <summary>Answers with another option are the caller's own.</summary>
    /// <exception cref="TableException">A value is not written as its option needs it.</exception>
    public TableReadingOptions(IEnumerable<TableQuestionChoice> answers)
    {
        foreach (var (option, value, _) in answers)
        {
            switch (option)
            {
                case Tab:
                    Tabs.Add(value);
                    break;
                case ReadAs:
                    Readings.Add(value);
                    break;
                case Column:
                    foreach (var one in ColumnsIn(value))
                    {
                        var (role, heading) = Pair(one, one.IndexOf('='), "a column as ROLE=HEADING, such as name=Singer");
                        Columns[role.ToLowerInvariant()] = heading;
                    }
                    break;
                case Cell:
                    var (address, text) = Pair(value, value.IndexOf('='), "a correction as CELL=TEXT, such as B7=Holt");
                    Corrections.Add(CellCorrection.At(address, text));
                    break;
                case Means:
                    var (word, meaning) = Pair(value, value.LastIndexOf('='), "a meaning as WORD=MEANING, such as L=present");
                    foreach (var one in word.Split(" + ").Append(word))
                        _meanings[one] = meaning.ToLowerInvariant();
                    break;
                case Keep or LeaveOut:
                    _rows.AddRange(RowsIn(value).Select(covers => (covers, option == Keep)));
                    break;
            }
        }
    }

    /// <summary>The sheets that count.</summary>
    public List<string> Tabs { get; } = [];

    /// <summary>The role that marks the likeliest of several lists; null if the user must always choose.</summary>
    public string? TellingRole { get; init; }

    /// <summary>Such as "day-first".</summary>
    public List<string> Readings { get; } = [];

    public List<CellCorrection> Corrections { get; } = [];

    /// <summary>The heading for each role. An empty one means that no column has the role.</summary>
    public Dictionary<string, string> Columns { get; } = [];

    /// <summary>Rows as an answer names them: "9,12", or "Altos:9/Tenors:4" in a workbook. No sheet's name has a colon or a slash.</summary>
    public static string Spell(IEnumerable<PersonRow> rows) =>
        string.Join(
            '/',
            rows.GroupBy(row => row.Block.Label, row => row.Line)
                .Select(lines => $"{(lines.Key.Length > 0 ? $"{lines.Key}:" : "")}{string.Join(',', Ranges(lines))}")
        );

    public string? MeaningOf(string word) => _meanings.GetValueOrDefault(word);

    /// <summary>Null if the user has said nothing of this row.</summary>
    public bool? Keeps(PersonRow row) => _rows.FindLastIndex(said => said.Covers(row)) is >= 0 and var at ? _rows[at].IsKept : null;

    /// <exception cref="TableException">The user named another role.</exception>
    public void EnsureRoles(IReadOnlyCollection<string> roles)
    {
        if (Columns.Keys.Except(roles).FirstOrDefault() is { } other)
            throw new TableException($"No column can be for \"{other}\". The roles are {Writing.List(roles)}.");
    }

    public static IEnumerable<string> Ranges(IEnumerable<int> lines) =>
        from line in lines.Distinct().Order().Index()
        group line.Item by line.Item - line.Index into run
        select run.Count() == 1 ? Invariant($"{run.First()}") : Invariant($"{run.First()}-{run.Last()}");

    // Several are written "name=Singer; present=Here". A heading may have a semicolon too.
    private static string[] ColumnsIn(string text) =>
        text.Split(';') is var parts && Array.TrueForAll(parts, part => part.Contains('=')) ? parts : [text];

    private static (string, string) Pair(string text, int at, string form) =>
        at < 0 ? throw new TableException($"Write {form}, not \"{text}\".") : (text[..at].Trim(), text[(at + 1)..].Trim());

    private static IEnumerable<Func<PersonRow, bool>> RowsIn(string text) =>
        from part in text.Split('/')
        let colon = part.LastIndexOf(':')
        from lines in part[(colon + 1)..].Split(',', StringSplitOptions.TrimEntries)
        select Covering(part[..Math.Max(0, colon)], lines);

    private static Func<PersonRow, bool> Covering(string label, string lines)
    {
        if (lines == HiddenRows)
            return row => row.IsHidden && IsInBlock(row);
        var ends = Array.ConvertAll(lines.Split('-', 2), end => int.TryParse(end, CultureInfo.InvariantCulture, out var line) ? line : 0);
        if (ends[0] < 1 || ends[^1] < ends[0])
            throw new TableException($"Name rows by their lines, such as 9,12-14, or write {HiddenRows}. \"{lines}\" is neither.");
        return row => ends[0] <= row.Line && row.Line <= ends[^1] && IsInBlock(row);

        bool IsInBlock(PersonRow row) => label.Length == 0 || label == row.Block.Label || label == row.Block.Sheet.Name;
    }
}
