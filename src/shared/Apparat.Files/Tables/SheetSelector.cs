namespace Apparat.Files;

/// <summary>Settles which sheets of a workbook count, and asks if several could.</summary>
internal static class SheetSelector
{
    /// <summary>Why a list was left out that the user may have meant.</summary>
    public const string LessLikely = "less likely";

    /// <exception cref="TableException">Nothing shows which, or the user named one that is not there.</exception>
    public static List<BlockFinder> Among(List<BlockFinder> sheets, TableReadingOptions choices, TableOmissions account)
    {
        var withNames = sheets.FindAll(sheet => RolesOf(sheet).Any(TableBlock.IsOfNames));
        var lists =
            withNames.Count > 0
                ? sheets.FindAll(sheet => withNames.Contains(sheet) || SharesPeople(sheet, withNames[0]))
                : sheets.FindAll(sheet => People(sheet).Any() || RolesOf(sheet).Count > 0);
        var main = lists.FindAll(sheet => sheet.Sheet.Origin?.IsAside != true);
        var (chosen, reason) = choices.Tabs.Count > 0 ? (Named(sheets, main, choices), "not chosen") : Evident(main, choices.TellingRole);
        foreach (var other in sheets.Except(chosen).Where(other => other.Sheet.Rows.Count > 0))
            account.LeaveOutSheet(
                other.Sheet.Name,
                main.Contains(other) ? reason
                    : lists.Contains(other) ? "a list in the text"
                    : "no list of people"
            );
        return chosen;
    }

    private static List<BlockFinder> Named(List<BlockFinder> sheets, List<BlockFinder> lists, TableReadingOptions choices) =>
        [
            .. choices
                .Tabs.SelectMany(tab =>
                    sheets.Find(sheet => sheet.Sheet.Name.Trim().Equals(tab.Trim(), StringComparison.OrdinalIgnoreCase)) is { } named
                        ? [named]
                    : tab == TableReadingOptions.AllTabs ? lists
                    : throw new TableException($"There is no sheet \"{tab}\".", [.. Answers(lists)])
                )
                .Distinct(),
        ];

    private static (List<BlockFinder> Chosen, string ReasonForOthers) Evident(List<BlockFinder> lists, string? tellingRole)
    {
        if (lists.Count < 2)
            return (lists, "");
        var years = lists.ConvertAll(sheet => YearIn(sheet.Sheet.Name));
        var latest = lists[years.IndexOf(years.Max(StringComparer.Ordinal)!)];
        var differInYearAlone =
            lists.DistinctBy(sheet => string.Concat(NonPersonRowWords.In(sheet.Sheet.Name))).Count() == 1 && !years.Contains("");
        if (differInYearAlone && years.Distinct().Count() == years.Count && latest.Sheet.Look.IsActive)
            return ([latest], "an earlier year");
        if (lists.Count(sheet => !AddsToAList(sheet)) == 1 || (years.Distinct().Count() == 1 && AreSections(lists)))
            return (lists, "");
        if (
            years.Distinct().Count() == 1
            && lists.FindAll(sheet => !AddsToAList(sheet)) is [var one, var other]
            && (SignsIn(one, other) || SignsIn(other, one))
        )
            return (lists, "");
        if (tellingRole is not null && Likeliest(lists, tellingRole) is { } likeliest)
            return ([likeliest], LessLikely);
        throw new TableException(
            $"{lists[0].Sheet.File.Name} has lists of people on the sheets {Writing.List(lists.Select(sheet => $"\"{sheet.Sheet.Name}\""))}. Which of them count?",
            [
                .. Answers([.. lists.OrderByDescending(Likelihood)]),
                new(TableReadingOptions.Tab, TableReadingOptions.AllTabs, "All together"),
            ]
        );
    }

    // The only list of present members, or the only one of these with the telling column.
    private static BlockFinder? Likeliest(List<BlockFinder> lists, string tellingRole)
    {
        var present = lists.FindAll(sheet => !NonPersonRowWords.HeadsPastMembers(sheet.Sheet.Name));
        var telling = present.Count > 1 ? present.FindAll(sheet => RolesOf(sheet).Contains(tellingRole)) : present;
        return telling is [var only] ? only : null;
    }

    private static (bool IsCurrent, int Roles, int Columns) Likelihood(BlockFinder sheet) =>
        (NonPersonRowWords.In(sheet.Sheet.Name).Contains("current"), RolesOf(sheet).Count, sheet.Sheet.Width);

    // Sheets that are named after groups, with the same columns and different people.
    private static bool AreSections(List<BlockFinder> lists)
    {
        var people = lists
            .SelectMany(sheet => People(sheet).Distinct())
            .Where(name => !NonPersonRowWords.MentionsASum(NonPersonRowWords.In(name)))
            .ToList();
        return lists.TrueForAll(sheet => NonPersonRowWords.IsGroup(sheet.Sheet.Name) && RolesOf(sheet).SetEquals(RolesOf(lists[0])))
            && people.Distinct().Count() == people.Count;
    }

    // All its people are on the roll, and only it has the time at which each came.
    private static bool SignsIn(BlockFinder sheet, BlockFinder roll) =>
        !People(sheet).Except(People(roll)).Any() && HasTimes(sheet.Sheet) && !HasTimes(roll.Sheet);

    private static bool HasTimes(RawSheet sheet) =>
        2 * sheet.Rows.Count(row => row.Cells.Any(cell => cell.Split(':') is [[.., >= '0' and <= '9'], [>= '0' and <= '5', ..], ..]))
        >= sheet.Rows.Count;

    private static bool AddsToAList(BlockFinder sheet) =>
        YearIn(sheet.Sheet.Name).Length == 0
        && NonPersonRowWords.In(sheet.Sheet.Name)
            is ["proxies" or "proxy" or "apologies" or "guests" or "visitors" or "former" or "resigned" or "leavers", ..];

    private static bool SharesPeople(BlockFinder sheet, BlockFinder other) => People(sheet).Intersect(People(other)).Skip(1).Any();

    private static IEnumerable<string> People(BlockFinder sheet) => sheet.Blocks.SelectMany(block => block.People);

    private static HashSet<string> RolesOf(BlockFinder sheet) =>
        [.. sheet.Blocks.SelectMany(block => block.Columns).Select(column => column.Role).OfType<string>()];

    private static string YearIn(string name) =>
        string.Concat(name.SkipWhile(c => !char.IsAsciiDigit(c)).TakeWhile(char.IsAsciiDigit)) is { Length: 4 } year ? year : "";

    private static IEnumerable<TableQuestionChoice> Answers(List<BlockFinder> lists) =>
        lists
            .Select(sheet => sheet.Sheet.Name)
            .Where(name => name.Length > 0)
            .Select(name => new TableQuestionChoice(TableReadingOptions.Tab, name, name));
}
