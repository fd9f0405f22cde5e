namespace Apparat.Seats;

/// <summary>What a cell says of somebody. Where several cells speak of one person, the later in this order holds.</summary>
internal enum AttendanceMark
{
    Blank,
    No,
    Proxy,
    Yes,
    Guest,
}

/// <summary>Reads a column of ticks, letters, words and times. It asks once for each mark that is unknown, or has two meanings there.</summary>
internal sealed class AttendanceMarkReader
{
    /// <summary>How an answer names the empty cell.</summary>
    public const string Blank = "blank";

    /// <summary>What is said of a proxy that does not count.</summary>
    public const string VoidingWords = "revoked withdrawn invalid unsigned rejected void";

    private const int LongestMark = 60;

    // The last two are the ticks of the font Wingdings.
    private static readonly HashSet<string> Ticks = WordScanner.Set("✓ ✔ ☑ ✅ √ 🗸 ● • + ü þ");
    private static readonly HashSet<string> Crosses = WordScanner.Set("✗ ✘ ✕ ✖ × ❌ û");
    private static readonly HashSet<string> Fillers = WordScanner.Set(
        "in by on via at sent received with but am pm up mins min minutes member did to the"
    );

    private static readonly Dictionary<string, AttendanceMark> Words = new (AttendanceMark Mark, string Words)[]
    {
        (
            AttendanceMark.Yes,
            "yes y true 1 x ☒ p present here there inperson person attended attending attend arrived checked signed joined online remote remotely zoom teams video "
                + "webex visio onsite site room hall boardroom walkin dialin self came att phone telephone virtual late tardy ja oui sí wahr anwesend présent présente paid eligible voting current active"
        ),
        (
            AttendanceMark.No,
            "no n false 0 a e ☐ absent abs away apologies apology apols apol ap excused unexcused regrets ill sick none nil unable dna not non notpresent "
                + "nein falsch abwesend nee absente excusé excusée entschuldigt unpaid overdue ineligible "
                + VoidingWords
        ),
        (AttendanceMark.Proxy, "proxy proxied byproxy represented vollmacht vertreten pouvoir représenté"),
        (AttendanceMark.Guest, "guest visitor observer nonvoting nonmember"),
    }
        .SelectMany(one => WordScanner.Set(one.Words), (one, word) => (word, one.Mark))
        .ToDictionary();

    private readonly Dictionary<string, AttendanceMark> _marks = [];
    private readonly bool _repeatsTheVotes;

    public AttendanceMarkReader(PeopleTable table, PeopleColumn column, string role)
    {
        Column = column;
        _repeatsTheVotes =
            role == AttendanceColumnRoles.Present
            && table.Candidates(AttendanceColumnRoles.Weight).Exists(weight => RepeatsTheVotes(table, column, weight));
        var firsts = table.Rows.Where(row => !IsOwnMark(row)).DistinctBy(row => row[column]).ToList();
        var keys = firsts.Select(row => KeyOf(row[column])).ToHashSet();
        var legend = role == AttendanceColumnRoles.Present ? ListLegendReader.Marks(table) : [];
        var opposed = role == AttendanceColumnRoles.Present ? Opposites(keys) : [];
        foreach (var row in firsts)
        {
            var cell = row[column];
            var mark = table.Choices.MeaningOf(cell) is { } said
                ? Usual(said)
                : legend.GetValueOrDefault(cell, Among(cell, keys) ?? opposed.GetValueOrDefault(KeyOf(cell))) ?? AsAmount(cell, role);
            // Under "Apologies", any reason will do.
            mark ??= role == AttendanceColumnRoles.Absent && !CellError.Is(cell) ? AttendanceMark.Yes : null;
            _marks[cell] = mark ?? throw Ask(table, row, role);
        }
        table.Use(column);
    }

    public PeopleColumn Column { get; }

    public AttendanceMark this[PersonRow row] => IsOwnMark(row) ? AttendanceMark.Yes : _marks[row[Column]];

    public bool HasAYes => _marks.ContainsValue(AttendanceMark.Yes);

    /// <summary>Null for anything but a usual mark.</summary>
    public static AttendanceMark? Usual(string cell)
    {
        if (cell.Length == 0)
            return AttendanceMark.Blank;
        if (cell == "?" || cell.Length > LongestMark || CellError.Is(cell))
            return null;
        var key = KeyOf(cell);
        if (CellValueParser.IsMissing(cell) || Crosses.Contains(key) || key is "no show" or "no-show")
            return AttendanceMark.No;
        if (Ticks.Contains(key) || IsTime(cell))
            return AttendanceMark.Yes;
        return Words.TryGetValue(key.Replace("-", ""), out var mark) ? mark : OfPhrase(key);
    }

    /// <summary>Whether most of what a column says are marks, other than days.</summary>
    public static bool Fits(PeopleTable table, PeopleColumn column) =>
        table.IsMostly(column, cell => Usual(cell) is not null && !DateNormaliser.IsDay(cell));

    private static string KeyOf(string cell) => CellValueParser.Code(cell).Trim('\uFE0F', '.', '[', ']', ' ').ToLowerInvariant();

    // A formula that finds nothing shows midnight.
    private static bool IsTime(string cell)
    {
        var time = cell.ToLowerInvariant().TrimEnd('a', 'p', 'm', '.', ' ');
        var parts = time.Split(':', '.', 'h');
        var isClock = parts is [{ Length: 1 or 2 }, { Length: 2 }, ..] || (parts is [{ Length: 1 or 2 }] && cell[^1] is 'm' or 'M');
        return (isClock && parts.All(part => part.All(char.IsAsciiDigit)) && parts[0].Trim('0').Length > 0) || DateNormaliser.IsDay(cell);
    }

    // "Yes (late)", "did not attend", "proxy to Jo". One unknown word, as in "yes, left early", leaves it open.
    private static AttendanceMark? OfPhrase(string key)
    {
        var words = NonPersonRowWords
            .In(Ticks.Contains(key.Split(' ')[0]) ? $"yes {key}" : key)
            .Where(word => !Fillers.Contains(word))
            .ToList();
        var marks = words.ConvertAll(word => Words.TryGetValue(word, out var mark) ? mark : (AttendanceMark?)null);
        if (words is [] or ["no", "proxy"] || key.Contains('?'))
            return null;
        // One word of reason, as in "no - abroad". A longer one may take it back.
        if (
            marks is [AttendanceMark.No, null]
            && key.Split([" - ", " – ", " ("], StringSplitOptions.None) is [_, _]
            && !key.Contains("but")
        )
            return AttendanceMark.No;
        if (key.EndsWith(" (proxy)", StringComparison.Ordinal) && marks.Count(mark => mark is not null) == 1)
            return AttendanceMark.Proxy;
        if (words is ["proxy", ..] or ["directed" or "general" or "limited" or "written", "proxy"])
            return
                words.Contains("for") || words.Contains("holder") || words.Zip(marks).Any(word => word is ([_, _, ..], AttendanceMark.No))
                ? null
                : AttendanceMark.Proxy;
        if (marks.Contains(null))
            return null;
        if (words[0] is "not" or "unable")
            return words is [_, not "voting"] && marks[1] == AttendanceMark.Yes ? AttendanceMark.No : null;
        return marks.Distinct().ToList() switch
        {
            [var only] => only,
            [AttendanceMark.No, AttendanceMark.Proxy] when words[^2] != "no" => AttendanceMark.Proxy,
            [AttendanceMark.Yes, AttendanceMark.Proxy] when key.Contains("by proxy") => AttendanceMark.Proxy,
            [AttendanceMark.Yes, AttendanceMark.Guest] => AttendanceMark.Guest,
            _ => null,
        };
    }

    // Among ticks, an x may be a cross and a P a proxy. Without any tick, a cross may be one.
    private static AttendanceMark? Among(string cell, HashSet<string> keys)
    {
        var key = KeyOf(cell);
        var hasTwoMeanings = key switch
        {
            "x" or "☒" => keys.Overlaps(Ticks)
                || keys.Contains("p")
                || (HasOther(AttendanceMark.Yes) && !HasOther(AttendanceMark.No) && !keys.Contains("")),
            "attending" => keys.Overlaps(["checked in", "attended", "arrived", "present"]),
            "p" => keys.Overlaps(Ticks) || keys.Overlaps(["y", "yes", "x", "1"]),
            _ => Crosses.Contains(key) && !HasOther(AttendanceMark.Yes),
        };
        return hasTwoMeanings ? null : Usual(cell);

        bool HasOther(AttendanceMark mark) => keys.Any(other => other != key && Usual(other) == mark);
    }

    // These words say who came only as a pair, in a column with no other mark.
    private static Dictionary<string, AttendanceMark?> Opposites(HashSet<string> keys) =>
        keys.Where(key => key.Length > 0).Order(StringComparer.Ordinal).ToList()
            is [var yes, var no]
                and (["in", "out"] or ["answered", "no answer"])
            ? new() { [yes] = AttendanceMark.Yes, [no] = AttendanceMark.No }
            : [];

    // Some lists copy the votes of those who came into the column.
    private static bool RepeatsTheVotes(PeopleTable table, PeopleColumn column, PeopleColumn weight) =>
        table.Rows.TrueForAll(row => row[column] is "" or "0" || row[column] == row[weight]);

    private bool IsOwnMark(PersonRow row) => IsSigned(row) || (_repeatsTheVotes && row[Column] is not ("" or "0"));

    // Dues that were paid, or are owed.
    private static AttendanceMark? AsAmount(string cell, string role)
    {
        if (
            role is not (AttendanceColumnRoles.MayVote or AttendanceColumnRoles.NoVote)
            || CellValueParser.Figure(cell.Trim('£', '$', '€', ' ')) is not { } amount
        )
            return null;
        return amount > 0 ? AttendanceMark.Yes : AttendanceMark.No;
    }

    // With the person's own initials, or with their name.
    private bool IsSigned(PersonRow row)
    {
        if (
            row[Column].Length < 2
            || !(
                Column.Heading.Contains("sign", StringComparison.OrdinalIgnoreCase)
                || Column.Heading.Contains("initial", StringComparison.OrdinalIgnoreCase)
            )
        )
            return false;
        var (name, signed) = (NonPersonRowWords.In(row.Name), NonPersonRowWords.In(row[Column]));
        var isInitials = string.Concat(signed) is { Length: > 1 } letters && !letters.Except(name.Select(word => word[0])).Any();
        var isName = signed.Any(name.Contains) && signed.All(word => name.Any(own => own.StartsWith(word, StringComparison.Ordinal)));
        return signed.Length > 0 && (isInitials || isName);
    }

    private TableException Ask(PeopleTable table, PersonRow row, string role)
    {
        var cell = row[Column];
        string[] meanings = role == AttendanceColumnRoles.Present ? ["present", "absent", "proxy", "guest"] : ["yes", "no"];
        var question = CellError.Is(cell)
            ? $"{PeopleTable.DescribeError(row, Column)} {CellError.Repair} Or say what it means."
            : $"{row.Place}: {TableOmissions.Quote(cell)} under \"{Column.Heading}\" {(Usual(cell) is null || table.Choices.MeaningOf(cell) is not null ? "is not understood" : "can mean two things in this list")}. What does it mean?";
        return new(
            question,
            [
                .. meanings.Select(meaning => new TableQuestionChoice(
                    TableReadingOptions.Means,
                    $"{cell}={meaning}",
                    Writing.Capital(meaning)
                )),
                .. role == AttendanceColumnRoles.Present ? [] : new[] { TableQuestionChoice.NoColumn(role, "Do not use this column") },
            ]
        );
    }
}
