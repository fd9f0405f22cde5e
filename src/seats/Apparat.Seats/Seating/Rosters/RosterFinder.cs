using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>A member in running text, with what their own lines say.</summary>
internal sealed record RosterEntry(PageLine Line, string Name, SeatPhrases Facts)
{
    public SeatPhrases Facts { get; set; } = Facts;

    /// <summary>Whether a further line names the same person. Two vacancies are two seats.</summary>
    public bool IsOf(string name) => name == Name && !CellTextReader.IsVacant(name);
}

/// <summary>The members below one heading.</summary>
/// <param name="heading">Null above the first heading.</param>
/// <param name="parent">The section that it is part of.</param>
internal sealed class RosterSection(PageLine? heading, RosterSection? parent)
{
    public PageLine? Heading => heading;

    public RosterSection? Parent => parent;

    public string Title { get; } = heading?.Text.TrimEnd(':', ' ') ?? "";

    /// <summary>What its heading says of all its members.</summary>
    public SeatPhrases Facts { get; } = SeatPhrases.In(heading?.Text ?? "");

    public List<RosterEntry> Entries { get; } = [];

    /// <summary>The lines among or after the members that belong to none of them.</summary>
    public List<PageLine> Others { get; } = [];

    /// <summary>With what the headings above add.</summary>
    public SeatPhrases Inherited => parent is null ? Facts : Facts.Or(parent.Inherited);
}

/// <summary>Finds the members in the lines of a page: one for each bullet or paragraph, or a name with details on the lines below.</summary>
internal sealed partial class RosterFinder(CancellationToken cancel)
{
    private const int LongestLabel = 120;
    private const int LevelOfALabel = 7;
    private const int DeepestLabel = 9;

    private readonly List<RosterSection> _sections = [new(null, null)];

    private sealed record Read(PageLine Line, SeatPhrases Facts, string? Name)
    {
        public bool IsHeading => Line.HeadingLevel > 0;

        public bool IsMemberWithFacts => Name is not null && Facts.TellsOfASeat;
    }

    [GeneratedRegex(
        @"^((?<item>[0-9]{1,2}[.)])(?![0-9]) ?|\(([ivx]{1,4}|[a-z])\) )(?=\S)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex TypedNumber { get; }

    /// <summary>Those that have members, in the order of the page.</summary>
    public List<RosterSection> Sections(List<PageLine> lines)
    {
        var runs = Runs([.. Unwrapped(lines.ConvertAll(Unnumbered)).Select(ReadLine)]);
        var levelsOfNames = runs.Where(run => run[0].IsHeading)
            .GroupBy(run => run[0].Line.HeadingLevel)
            .Where(level => 2 * level.Count(IsCard) >= level.Count(run => run[0].Name is not null) && level.Any(IsCard))
            .Select(level => level.Key)
            .ToHashSet();
        foreach (var run in runs)
        {
            if (run[0].Name is { } name && levelsOfNames.Contains(run[0].Line.HeadingLevel) && !HasOtherMembers(run))
                AddCard(name, run);
            else
                AddSection(run);
        }
        return _sections.FindAll(section => section.Entries.Count > 0);
    }

    // A number that was typed before a line makes it an item, as one of a real list is.
    private static PageLine Unnumbered(PageLine line)
    {
        if (TypedNumber.Match(line.Text) is not { Success: true } number)
            return line;
        var isNewItem = number.Groups["item"].Success && line is { IsItem: false, HeadingLevel: 0 };
        line = line with { Text = line.Text[number.Length..], FollowsABreak = false };
        return isNewItem ? line with { IsItem = true, Depth = line.Depth + 1 } : line;
    }

    // A line that was only wrapped goes on in small letters, or inside its brackets. A label may stand above its value.
    private static List<PageLine> Unwrapped(List<PageLine> lines)
    {
        var whole = new List<PageLine>();
        foreach (var line in lines)
        {
            if (line.FollowsABreak && whole is [.., { Text: { Length: < SeatPhrases.MostLetters } above }] && GoesOn(above, line.Text))
                whole[^1] = whole[^1] with { Text = $"{above} {line.Text}" };
            else if (whole is [.., var label] && SeatPhrases.IsLabelOfAppointer(label.Text) && !line.Text.Contains(':'))
                whole[^1] = label with { Text = $"{label.Text}: {line.Text}" };
            else
                whole.Add(line);
        }
        return whole;

        static bool GoesOn(string above, string text) =>
            char.IsLower(text[0])
            || above.AsSpan().Count('(') > above.AsSpan().Count(')')
            || above.Split(' ')[^1] is "by" or "the" or "of" or "by:";
    }

    // Each heading with the lines up to the next.
    private static List<List<Read>> Runs(List<Read> lines)
    {
        var runs = new List<List<Read>>();
        foreach (var line in lines)
        {
            if (line.IsHeading || runs is [])
                runs.Add([]);
            runs[^1].Add(line);
        }
        return runs;
    }

    private static bool HasOtherMembers(List<Read> run) =>
        run.Skip(1).Count(line => line.Name is not null && line.Name != run[0].Name && (line.Facts.TellsOfASeat || line.Line.IsItem)) > 1;

    private static bool IsCard(List<Read> run) =>
        run[0].Name is not null && run.Exists(line => line.Facts.TellsOfASeat) && !HasOtherMembers(run);

    private static void AddDetail(RosterEntry entry, Read line) =>
        entry.Facts = entry.Facts.Or(line.Facts) with { Rest = [.. entry.Facts.Rest, .. line.Facts.Rest.Where(RosterNames.IsPost)] };

    // "Appointed by the Mayor" above names, in place of a heading.
    private static bool IsLabel(Read line, Read? next, RosterSection section)
    {
        if (line.Name is not null || next?.Name is null || line.Line.Text.Length > LongestLabel)
            return false;
        var standsOut = line.Line.Text.EndsWith(':') || next.Line.Depth > line.Line.Depth;
        var standsFirst = section.Entries is [] || section.Heading?.HeadingLevel >= LevelOfALabel;
        var isBoldAlone = line.Line.StartsBold && !next.Line.StartsBold;
        var sortsPeople = line.Facts.Status is not null || NonPersonRowWords.IsGroup(line.Line.Text);
        if (line.Facts.TellsOfASeat)
            return standsOut
                || isBoldAlone
                || (standsFirst && line.Facts.Rest is [] && (section.Entries is [] || section.Facts.TellsOfASeat));
        return (standsOut || isBoldAlone) && !RosterNames.IsPost(line.Line.Text) && (sortsPeople || next.Line.IsItem);
    }

    private static bool IsBelow(PageLine line, PageLine first) =>
        line.Depth > first.Depth
        || (first.IsItem && !line.IsItem && line.Depth == first.Depth)
        || (first.StartsBold && !line.StartsBold && !line.IsItem);

    private static bool IsDetail(Read line, RosterEntry entry, bool inACard)
    {
        if (line.Name is not null)
            return entry.IsOf(line.Name) || (!line.Facts.TellsOfASeat && (inACard || IsBelow(line.Line, entry.Line)));
        var isBeside = !entry.Line.IsItem && !line.Line.IsItem && !NonPersonRowWords.In(line.Line.Text).Take(1).Contains("note");
        var isFootnote = line.Line.Text[0] is '*' or '†' or '‡';
        var contradicts = line.Facts.NamesAppointer && entry.Facts.NamesAppointer && line.Facts.By != entry.Facts.By;
        return (isBeside || IsBelow(line.Line, entry.Line)) && !isFootnote && !contradicts && line.Line.Depth >= entry.Line.Depth;
    }

    // A paragraph of several lines with one appointer tells of one member, even if an employer looks like a name.
    private static bool IsInACard(List<Read> run, int at)
    {
        const int MostLines = 8;
        var before = Enumerable
            .Range(0, Math.Min(MostLines, at + 1))
            .Select(back => run[at - back])
            .TakeWhile(line => line.Line.FollowsABreak)
            .ToList();
        var after = run.Skip(at + 1).Take(MostLines).TakeWhile(line => line.Line.FollowsABreak).ToList();
        return before.Count > 0
            && after.Exists(line => line.Facts.TellsOfASeat)
            && !before.Concat(after).Any(line => line.IsMemberWithFacts)
            && !before.Exists(line => line.Facts.TellsOfASeat);
    }

    private Read ReadLine(PageLine line)
    {
        cancel.ThrowIfCancellationRequested();
        var facts = SeatPhrases.In(line.Text);
        var isBulletOfASeat = line is { IsItem: true, Depth: 1 } && facts.TellsOfASeat;
        return new(line, facts, RosterNames.In(facts) ?? (isBulletOfASeat ? RosterNames.SingleIn(facts) : null));
    }

    private RosterSection Open(PageLine heading)
    {
        var parent = _sections[^1];
        while (parent.Heading?.HeadingLevel >= heading.HeadingLevel)
            parent = parent.Parent!;
        _sections.Add(new(heading, parent));
        return _sections[^1];
    }

    private void AddCard(string name, List<Read> run)
    {
        var entry = new RosterEntry(run[0].Line, name, run[0].Facts);
        run.Skip(1).ToList().ForEach(line => AddDetail(entry, line));
        // A card may be followed by a biography under the same name.
        if (
            _sections[^1].Entries is [.., var last]
            && last.IsOf(name)
            && (last.Facts.By ?? entry.Facts.By) == (entry.Facts.By ?? last.Facts.By)
        )
            last.Facts = last.Facts.Or(entry.Facts);
        else
            _sections[^1].Entries.Add(entry);
    }

    private void AddSection(List<Read> run)
    {
        var section = run[0].IsHeading ? Open(run[0].Line) : _sections[^1];
        var items = run.FindAll(line => line.Line.IsItem).ToLookup(line => line.Line.Depth);
        var depthsOfNames = items
            .Where(same => 2 * same.Count(line => line.Name is not null) > same.Count())
            .Select(same => same.Key)
            .ToHashSet();
        for (var at = run[0].IsHeading ? 1 : 0; at < run.Count; at++)
        {
            var line = run[at];
            var name = MemberIn(line);
            var next = run.ElementAtOrDefault(at + 1) is { } below ? below with { Name = MemberIn(below) } : null;
            if (IsLabel(line, next, section) && (name is null || run[at + 1].Line.Depth > line.Line.Depth))
                section = Open(line.Line with { HeadingLevel = LevelOfALabel + Math.Min(line.Line.Depth, DeepestLabel) });
            else if (section.Entries is [.., var last] && IsDetail(line, last, line.Name is not null && IsInACard(run, at)))
                AddDetail(last, line);
            else if (name is not null)
                section.Entries.Add(new(line.Line, name, line.Facts));
            else if (section.Entries.Count > 0 || line.Line.IsItem)
                section.Others.Add(line.Line);
        }

        // Among bullets of names, one that looks like no name is a member all the same.
        string? MemberIn(Read line) =>
            line.Name ?? (line.Line.IsItem && depthsOfNames.Contains(line.Line.Depth) ? line.Facts.Rest.FirstOrDefault() : null);
    }
}
