using Apparat.English;
using Apparat.Reviewing.Comparing;
using Apparat.Rulebooks.Control;

namespace Apparat.Showing;

/// <summary>The page that says what a proposal would change. The terminal, the site and a pull request all show these same parts.</summary>
/// <param name="Current">The name of the current rules.</param>
/// <param name="Proposed">The name of the proposal.</param>
/// <param name="Changes">What differs.</param>
internal sealed record ComparisonPage(string Current, string Proposed, VersionChanges Changes)
{
    /// <summary>The instructions of the proposal that could not be worked in.</summary>
    public ImmutableArray<UnplacedInstruction> Unplaced { get; init; } = [];

    public string Title => Current == Proposed ? $"The changes marked in {Proposed}" : $"From {Current} (current) to {Proposed} (proposed)";

    /// <summary>What to read first: any circle, and then whatever makes the page incomplete.</summary>
    public IEnumerable<string> Alerts =>
        new[] { Changes.Circle, Unplaced.IsEmpty ? "" : Incomplete }.Concat(Changes.Notices).Where(text => text.Length > 0);

    /// <summary>The parts that consist of sentences.</summary>
    public IEnumerable<PageList> Lists =>
        new PageList[]
        {
            new("Where do these belong?", [.. Unplaced.Select(one => $"“{one.Text}” {one.Problem}")]),
            new("To adopt it under the current rules", [.. Changes.Adoption]),
            new("Who gains or loses, as far as Apparat is sure", [.. Changes.Powers.Select(power => $"{power.Text} [{power.Citation}]")]),
            new(
                "Routes to control",
                Changes.OnRoutes is "" or VersionChanges.SameRoutes ? [.. Changes.Routes.Select(Say)] : [Changes.OnRoutes]
            ),
        }.Where(list => list.Items is not []);

    /// <summary>The changes of substance.</summary>
    public IEnumerable<PageTopic> Topics => TopicsOf(Changes.Passages.Where(passage => !passage.IsMinor));

    /// <summary>Null if there is no minor edit.</summary>
    public PageTopic? Minor => TopicsOf(Changes.Passages.Where(passage => passage.IsMinor)).SingleOrDefault();

    /// <summary>What was counted, and what was not compared. It never says that a proposal does no harm.</summary>
    public string Summary =>
        Changes.Passages.CountBy(passage => passage.IsMinor).OrderBy(count => count.Key).ToList() is [_, ..] counts
            ? $"Apparat found {Writing.List(counts.Select(count => Writing.Count(count.Value, count.Key ? "minor edit" : "change")))}."
            : "Apparat found the same words in the same order. It does not compare numbering, layout, pictures or the targets of links.";

    private string Incomplete =>
        $"Apparat could not place {Writing.Count(Unplaced.Length, "instruction")}, so the proposal may change more than this page shows.";

    private static string Say(RouteChange route) => $"{route.Text} Today: {route.Before} Then: {route.After}";

    private static IEnumerable<PageTopic> TopicsOf(IEnumerable<PassageChange> passages) =>
        from topic in passages.GroupBy(passage => passage.Group)
        select new PageTopic(
            topic.Key,
            [.. from clause in topic.GroupBy(passage => passage.Citation) select new PageClause(clause.Key, [.. clause])]
        );
}

internal sealed record PageList(string Title, string[] Items);

internal sealed record PageTopic(string Title, PageClause[] Clauses)
{
    public string TitleWithCount => $"{Title} ({Clauses.Sum(clause => clause.Passages.Length)})";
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
