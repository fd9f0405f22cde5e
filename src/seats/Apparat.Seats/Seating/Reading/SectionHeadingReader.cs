namespace Apparat.Seats;

/// <summary>What the headings between the rows, or the names of several sheets, say of the members below them.</summary>
internal static class SectionHeadingReader
{
    public const string Option = "sections";
    public const string Bodies = "bodies";
    public const string One = "one";
    public const string Appointers = "appointers";

    /// <summary>The whole heading, if the user's answer says that it is an appointer.</summary>
    public static string AppointerIn(string section, string? answer) =>
        AppointerIn(section) is [_, ..] named ? named
        : answer == Appointers ? section
        : "";

    /// <summary>The name in "Appointed by the Mayor" or "Mayor's appointees"; else empty.</summary>
    private static string AppointerIn(string section)
    {
        const string By = "appointed by ";
        if (section.IndexOf(By, StringComparison.OrdinalIgnoreCase) is >= 0 and var at)
            return section[(at + By.Length)..];
        return section.IndexOf(" appointees", StringComparison.OrdinalIgnoreCase) is > 0 and var end
            ? section[..end].Replace("'s", "", StringComparison.Ordinal)
            : "";
    }

    /// <summary>The answer that they name the appointers; none if the list has no sections.</summary>
    public static TableQuestionChoice[] AsAppointers(PeopleTable table) =>
        table.Rows.Exists(row => row.Section.Length > 0)
            ? [new(Option, Appointers, "The headings between the rows name the appointers")]
            : [];

    public static bool AreBodies(PeopleTable table, string? answer)
    {
        if (answer is not null)
            return answer == Bodies;
        var sections = table.Rows.Select(row => row.Section).Distinct().ToList();
        // In running text, such a heading has already filled the column of appointers.
        var isRunningText = table.Sheets.All(sheet => sheet.Origin is not null);
        var strange = sections.FindAll(section =>
            section.Length > 0 && !IsKindOfMember(section) && !(isRunningText && SeatPhrases.In(section).NamesAppointer)
        );
        var hasOneOfMembers = sections.Count(section => !CellTextReader.SaysGone(section) && !CellTextReader.SaysNoVote(section)) < 2;
        if (hasOneOfMembers || strange.Count == 0)
            return false;
        if (strange.Count == sections.Count && strange.TrueForAll(CellTextReader.NamesBody))
            return true;
        throw new TableException(
            $"{table.Source} has sections, such as \"{strange[0]}\". Is each a body with its own majority?",
            [new(Option, Bodies, "Each is a body"), new(Option, One, "It is all one body"), .. AsAppointers(table)]
        );
    }

    public static bool IsKindOfMember(string section)
    {
        var tellsStatus = CellTextReader.SaysGone(section) || CellTextReader.SaysSitting(section) || CellTextReader.SaysNoVote(section);
        var namesPeople = SeatColumnRoles.Has(
            section,
            "members officers trustees directors justices judges governors elected officio class"
        );
        return tellsStatus || AppointerIn(section).Length > 0 || (namesPeople && !CellTextReader.NamesBody(section));
    }
}
