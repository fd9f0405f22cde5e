namespace Apparat.Seats;

/// <summary>Sets the members that running text names in tables, so that they are read, shown and corrected like any other list.</summary>
internal static class RosterSheets
{
    private const int MostDetails = 3;
    private const int LongestName = 60;

    /// <summary>One for each list. A list without appointers or terms must be headed as one of people, if another has them.</summary>
    public static List<RawSheet> Of(TableInputFile file, List<RosterSection> sections, bool areAside)
    {
        var hasFacts = sections.Exists(TellsOfSeats);
        var withAppointers = sections.Where(section => section.Facts.By is not null).Select(section => section.Parent).ToHashSet();
        var silent = sections.Where(MayHaveMembers).ToLookup(Outermost);
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return
        [
            .. from section in sections
            where TellsOfSeats(section) || (!areAside && (!hasFacts || NamesPeople(section.Title)))
            group section by ListOf(section) into list
            where list.Sum(section => section.Entries.Count) > 1 || list.Any(TellsOfSeats)
            select Sheet(
                file,
                NameOf(list.Key),
                list.Key,
                [.. list],
                new(Unread(list.Key, [.. list]), areAside) { PassedOver = PassedOver(list) }
            ),
        ];

        // "Appointed by the Mayor", "Elected" and "Alternates" are parts of the list that they stand in.
        RosterSection ListOf(RosterSection section)
        {
            var isPart =
                section.Facts.TellsOfASeat
                || (withAppointers.Contains(section.Parent) && SectionHeadingReader.IsKindOfMember(section.Title));
            return section.Parent is { } parent && (isPart || (!hasFacts && !NonPersonRowWords.HeadsPastMembers(section.Title)))
                ? (parent.Facts.TellsOfASeat ? ListOf(parent) : parent)
                : section;
        }

        List<string> PassedOver(IGrouping<RosterSection, RosterSection> list) =>
            list.Any(section => section.Facts.By is not null)
                ? [.. NamesIn(list.Select(Outermost).Distinct().SelectMany(outer => silent[outer])).Except(NamesIn(list))]
                : [];

        // In an answer, a colon or a slash would end the name.
        string NameOf(RosterSection list) =>
            CellText.Of(list.Title.Replace(':', ' ').Replace('/', ' ')) is { Length: > 0 and <= LongestName } name && names.Add(name)
                ? name
                : $"list in line {list.Heading?.Number ?? 1}";
    }

    private static bool NamesPeople(string heading) => NonPersonRowWords.IsGroup(heading) || CellTextReader.NamesBody(heading);

    private static bool TellsOfSeats(RosterSection section) =>
        section.Inherited.TellsOfASeat || section.Entries.Exists(entry => entry.Facts.TellsOfASeat);

    private static IEnumerable<string> NamesIn(IEnumerable<RosterSection> sections) =>
        sections.SelectMany(section => section.Entries).Select(entry => entry.Name);

    // The heading above a section, or a higher one as long as these name a group, as "Members" does above "Voting members".
    private static RosterSection Outermost(RosterSection section)
    {
        var outer = section.Parent ?? section;
        while (outer.Parent is { } next && NonPersonRowWords.IsGroup(next.Title))
            outer = next;
        return outer;
    }

    // Its heading names a group, or it is a bullet below such a heading.
    private static bool MayHaveMembers(RosterSection section) =>
        !TellsOfSeats(section)
        && (
            NonPersonRowWords.IsGroup(section.Title)
            || (section.Heading is { IsItem: true } && section.Parent is { } parent && MayHaveMembers(parent))
        )
        && !NonPersonRowWords.HeadsPastMembers(section.Title)
        && !CellTextReader.SaysNoVote(section.Title);

    private static List<PageLine> Unread(RosterSection list, List<RosterSection> sections)
    {
        var unread = sections.SelectMany(section => section.Others).Where(line => line.IsItem || SeatPhrases.In(line.Text).TellsOfASeat);
        // Somebody with a post above the first part of a list may be its chair, or its clerk.
        var above = sections.Contains(list) ? [] : list.Entries.FindAll(entry => entry.Facts.Rest.Exists(RosterNames.IsPost));
        return [.. above.Select(entry => entry.Line), .. unread];
    }

    private static RawSheet Sheet(TableInputFile file, string name, RosterSection list, List<RosterSection> sections, RunningText origin)
    {
        var cells = sections
            .SelectMany(section => section.Entries.Select(entry => (entry, Cells: Cells(entry, section))))
            .ToDictionary(one => one.entry.Line, one => one.Cells);
        var hasAppointers = sections.Exists(section => section.Entries.Exists(entry => entry.Facts.Or(section.Inherited).By is not null));
        string[] headings =
        [
            "Name",
            "Appointed by",
            "From",
            "Term ends",
            "Until",
            "Status",
            "Position",
            .. Enumerable.Range(1, hasAppointers ? 0 : MostDetails).Select(at => $"Detail {at}"),
        ];
        // Where the lines have different numbers of details, a label at their end would fall under different headings.
        if (
            !hasAppointers
            && !Enumerable.Range(headings.Length - MostDetails, MostDetails).Any(at => cells.Values.All(row => row[at] == row[^1]))
        )
            headings = [.. headings, "Detail at the end"];
        var filled = Enumerable.Range(0, headings.Length).Where(at => cells.Values.Any(row => row[at].Length > 0)).ToArray();
        // An example shows which detail is meant.
        foreach (var at in filled.Where(at => headings[at].StartsWith("Detail", StringComparison.Ordinal)))
            headings[at] += $" ({cells.Values.First(row => row[at].Length > 0)[at]})";
        List<(int Line, string[] Cells)> rows = [];
        var look = new SheetFormatting();
        foreach (var section in sections)
        {
            if (section != list && sections.Count > 1)
                rows.Add((section.Heading!.Number, [$"{section.Title}:"]));
            rows.AddRange(section.Entries.Select(entry => (entry.Line.Number, Array.ConvertAll(filled, at => cells[entry.Line][at]))));
            look.CrossedOut.UnionWith(section.Entries.Where(entry => entry.Line.IsCrossedOut).Select(entry => (entry.Line.Number, 0)));
        }
        return RawSheet.Of(file, name, [(rows[0].Line - 1, Array.ConvertAll(filled, at => headings[at])), .. rows]) with
        {
            Look = look,
            PageTitle = list.Title.Length > 0 ? list.Title : null,
            Notes = [.. sections.SelectMany(section => section.Others).Select(line => line.Text)],
            Origin = origin,
        };
    }

    private static string[] Cells(RosterEntry entry, RosterSection section)
    {
        // A heading such as "Members and alternates" gives no status. One that does is read as the row's section.
        var facts = entry.Facts.Or(section.Inherited with { Status = null });
        var rest = facts.Rest.FindAll(part => !part.Contains(entry.Name, StringComparison.Ordinal));
        var post = rest.Find(RosterNames.IsPost);
        rest.Remove(post!);
        string?[] cells =
        [
            entry.Name,
            facts.By,
            facts.From,
            facts.TermEnds,
            facts.Until,
            facts.Status,
            post,
            .. Enumerable.Range(0, MostDetails).Select(rest.ElementAtOrDefault),
            rest.LastOrDefault(),
        ];
        return Array.ConvertAll(cells, cell => cell ?? "");
    }
}
