namespace Apparat.ByLaws;

/// <summary>The page that says what a proposal would change. The terminal, the site and a pull request all show these same parts.</summary>
/// <param name="Current">The name of the current rules.</param>
/// <param name="Proposed">The name of the proposal.</param>
/// <param name="Changes">What differs.</param>
internal sealed record ComparisonPage(string Current, string Proposed, VersionChanges Changes)
{
    /// <summary>The instructions of the proposal that could not be worked in.</summary>
    public ImmutableArray<UnplacedInstruction> Unplaced { get; init; } = [];

    /// <inheritdoc cref="Proposal.Unmarked"/>
    public ImmutableArray<PassageChange> Unmarked { get; init; } = [];

    /// <inheritdoc cref="Proposal.LeftOut"/>
    public ImmutableArray<string> LeftOut { get; init; } = [];

    public string Title => Current == Proposed ? $"The changes marked in {Proposed}" : $"From {Current} (current) to {Proposed} (proposed)";

    /// <summary>What to read first: any circle, what the proposal does not show, and whatever makes the page incomplete.</summary>
    public IEnumerable<string> Alerts =>
        new[]
        {
            Changes.Opening,
            Unmarked.IsEmpty ? "" : $"Apparat found no mark in the redline for {Writing.Count(Unmarked.Length, "change")}.",
            Changes.References.IsEmpty ? "" : $"{Writing.Count(Changes.References.Length, "unchanged reference")} would point elsewhere.",
            Unplaced.IsEmpty ? "" : Incomplete,
        }
            .Concat(Changes.Notices)
            .Where(text => text.Length > 0);

    /// <summary>The parts before the changes.</summary>
    public IEnumerable<PageList> FirstLists =>
        new PageList[]
        {
            new("Where do these belong?", [.. Unplaced.Select(one => $"“{one.Text}” {one.Problem}")]),
            new("References that would point elsewhere", [.. Changes.References]),
        }.Where(list => list.Items is not []);

    /// <summary>The changes of substance, each once.</summary>
    public IEnumerable<PageGroup> Groups
    {
        get
        {
            var marked = Changes.Passages.Where(passage => !passage.IsMinor && !IsListedAsUnmarked(passage));
            var isFirst = marked.ToLookup(passage => passage.Rank != ChangeRank.Other);
            PageGroup[] groups =
            [
                PageGroup.Of("Changed without a mark", Unmarked),
                PageGroup.Of("Changes on choosing and amending", isFirst[true]),
                PageGroup.Of(Unmarked.IsEmpty && !isFirst.Contains(true) ? "Changes" : "Further changes", isFirst[false]),
            ];
            return groups.Where(group => group.Clauses is not []);
        }
    }

    /// <summary>Null if there is no minor edit.</summary>
    public PageGroup? Minor =>
        PageGroup.Of("Minor edits", Changes.Passages.Where(passage => passage.IsMinor)) is { Clauses: [_, ..] } minor ? minor : null;

    /// <summary>The parts after the changes. Of guessed gains and losses they have only the warnings.</summary>
    public IEnumerable<PageList> LastLists =>
        new PageList[]
        {
            new("Who gains or loses", [.. Changes.Powers.Where(power => power.IsGiven || power.IsWarning).Select(Say)]),
            new(
                "Routes to control",
                Changes.OnRoutes is "" or VersionChanges.SameRoutes ? [.. Changes.Routes.Select(Say)] : [Changes.OnRoutes]
            ),
            new("To adopt it, start from these current rules", [.. Changes.ToAdopt]),
            new("Left out as recitals and reasons", [.. LeftOut.Select(paragraph => $"“{paragraph}”")]),
        }.Where(list => list.Items is not []);

    /// <summary>What was counted, and what was not compared. It never says that a proposal does no harm.</summary>
    public string Summary =>
        LeftOut.Any() ? $"{Counted} It has left out {Writing.Count(LeftOut.Count(), "paragraph")} as reasons." : Counted;

    private string Counted =>
        Changes.Passages.CountBy(passage => passage.IsMinor).OrderBy(count => count.Key).ToList() is [_, ..] counts
            ? $"Apparat found {Writing.List(counts.Select(count => Writing.Count(count.Value, count.Key ? "minor edit" : "change")))}."
        : Unplaced.Length > 0 ? "Apparat could place no change."
        : "Apparat found the same words in the same order. It does not compare numbering, layout, pictures or the targets of links.";

    private string Incomplete =>
        $"Apparat could not place {Writing.Count(Unplaced.Length, "instruction")}, so the proposal may change more than this page shows.";

    public static ComparisonPage Of(string current, string proposed, Proposal proposal, VersionChanges changes) =>
        new(current, proposed, changes)
        {
            Unplaced = proposal.Unplaced,
            Unmarked = proposal.Unmarked,
            LeftOut = proposal.LeftOut,
        };

    private static bool AreSame(PassageChange one, PassageChange other) =>
        one.Before.SequenceEqual(other.Before) && one.After.SequenceEqual(other.After);

    private static string Say(PowerChange power) => $"{(power.IsGiven ? "" : "Apparat reads: ")}{power.Text} [{power.Citation}]";

    private static string Say(RouteChange route) => $"{route.Text} Today: {route.Before} Then: {route.After}";

    // If the same words change in two places, one of them may have its mark.
    private bool IsListedAsUnmarked(PassageChange passage) =>
        Unmarked.Count(one => AreSame(one, passage)) is > 0 and var listed
        && listed == Changes.Passages.Count(one => AreSame(one, passage));
}

internal sealed record PageList(string Title, string[] Items);

internal sealed record PageGroup(string Title, PageClause[] Clauses)
{
    public string TitleWithCount => $"{Title} ({Clauses.Sum(clause => clause.Passages.Length)})";

    public static PageGroup Of(string title, IEnumerable<PassageChange> passages) =>
        new(title, [.. passages.GroupBy(passage => passage.Citation).Select(clause => new PageClause(clause.Key, [.. clause]))]);
}

internal sealed record PageClause(string Citation, PassageChange[] Passages);

/// <summary>How a format marks the runs of a redline, and makes the user's words safe.</summary>
internal sealed record RedlineMarks(Func<string, string> Escape, (string Open, string Close) Struck, (string Open, string Close) Inserted)
{
    public static RedlineMarks Tags(Func<string, string> escape) => new(escape, ("<del>", "</del>"), ("<ins>", "</ins>"));

    /// <param name="clause">The changes in one clause.</param>
    /// <param name="contextOf">How many unchanged words to keep beside each edit of a change; null for all.</param>
    public string Write(PageClause clause, Func<PassageChange, int>? contextOf = null)
    {
        var parts = new List<string>();
        foreach (var (passage, previous) in clause.Passages.Zip(clause.Passages.Prepend<PassageChange?>(null)))
        {
            var context = contextOf?.Invoke(passage);
            if (passage.LeadIn is not "" && passage.LeadIn != previous?.LeadIn)
                parts.Add(Escape($"{(context is { } most ? Redline.Opening(passage.LeadIn, most) : passage.LeadIn)} …"));
            if (passage.Remark is not "")
                parts.Add(Escape($"({passage.Remark})"));
            parts.Add(Write(context is { } words ? passage.Redline.Shortened(words) : passage.Redline));
        }
        return string.Join(' ', parts).Replace("… …", "…", StringComparison.Ordinal);
    }

    public string Write(Redline redline) =>
        string.Concat(
            redline.Runs.Select(run =>
                run.Kind switch
                {
                    RunKind.Kept => Escape(run.Text),
                    RunKind.Struck => Marked(run.Text, Struck),
                    _ => Marked(run.Text, Inserted),
                }
            )
        );

    // The spaces stay outside, where a line may break.
    private string Marked(string text, (string Open, string Close) marks) =>
        string.IsNullOrWhiteSpace(text)
            ? ""
            : $"{(text[0] == ' ' ? " " : "")}{marks.Open}{Escape(text.Trim(' '))}{marks.Close}{(text[^1] == ' ' ? " " : "")}";
}
