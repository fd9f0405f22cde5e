using static Apparat.Seats.RecountWording;

namespace Apparat.Seats;

internal static class RecountReport
{
    /// <summary>The section with every name.</summary>
    private const string Names = "recount-names";

    /// <summary>The section on how a published file was understood.</summary>
    public const string Reading = "recount-reading";

    private const int MostListed = 1000;

    // Long, or in a shorthand that takes a key to read.
    private static readonly string[] OnRequest =
    [
        Names,
        "recount",
        "recount-bounds",
        "recount-cut-offs",
        "recount-decided",
        "recount-in-doubt",
    ];

    public static Report Of(RecountResults recount, OfficeHolderVotes? contest, RecountOptionHints? advice = null)
    {
        var (decided, doubted) = (recount.Votes.Where(v => v.NewDecided).ToList(), recount.Votes.Where(v => v.IsInDoubt).ToList());
        var isMany = recount.Shown.Length < recount.Votes.Length;
        Section[] sections =
        [
            new(Reading, "How Apparat read the file", recount.Record.Reading.IsEmpty ? [] : [new Items(recount.Record.Reading)]),
            new("recount-plain", Closest(recount), [.. RecountTables.Plain(recount.Shown, recount.Newcomers)]),
            Listed("recount-decided", "that they decided", decided),
            Listed("recount-in-doubt", "in which rule and record disagree", doubted),
            new("recount-following", "Who sides with the office-holder", [.. AppointeeLoyaltyTables.Of(recount)]),
            new("recount-seats", "What became of opponents", contest is null ? [.. OfficeHolderTables.Seats(recount)] : []),
            .. Counts(recount, contest),
        ];
        var summary = new RecountSummary(recount, advice);
        return new(
            contest is null ? summary.Question : "Did the new members make the majority?",
            contest is not null && new OfficeHolderWording(contest) is var wording
                ? [wording.OnNewMembers, .. wording.Reasons, .. summary.Doubts]
                : [.. summary.Lead],
            [.. sections.Where(s => !s.Blocks.IsEmpty)],
            recount.Record.Notices
        );

        Section Listed(string id, string which, List<RecountedVote> votes) =>
            new(
                id,
                votes.Count > MostListed ? $"The last {Figures.Count(MostListed)} votes {which}" : $"All votes {which}",
                isMany ? [.. RecountTables.Plain(votes.TakeLast(MostListed), recount.Newcomers)] : []
            );
    }

    /// <summary>The same without the tables that are shown only on request.</summary>
    public static Report Brief(Report report) => report with { Sections = report.Sections.RemoveAll(s => OnRequest.Contains(s.Id)) };

    /// <summary>The tables that the answer of a scenario has too.</summary>
    public static ImmutableArray<Section> Counts(RecountResults recount, OfficeHolderVotes? contest)
    {
        var closest = Closest(recount);
        Section[] sections =
        [
            new("recount-appointers", "Appointer by appointer", [.. RecountTables.Deciders(recount.Appointers, "appointed by")]),
            new("recount-groups", "Group by group", [.. RecountTables.Deciders(recount.Groups, "group")]),
            new(Names, $"{closest}: who stood where", [.. recount.Shown.Select(v => SeatPlan.Of(v, contest?.Holder)).SelectMany(Picture)]),
            new("recount", $"{closest}, counted again", [.. RecountTables.Votes(recount)]),
            new("recount-opponents", "What became of opponents", contest is null ? [] : [.. OfficeHolderTables.Opponents(contest)]),
            new("recount-allies", "Were allies needed?", contest is null ? [] : [.. OfficeHolderTables.Allies(contest)]),
            new("recount-bounds", "If nobody's side is presumed", [.. RecountTables.WithoutPresumptions(recount)]),
            new("recount-cut-offs", "If \"new\" starts on another day", [.. RecountTables.CutOffs(recount)]),
            new("recount-limits", "What the count cannot show", [new Items([.. Limits(recount)])]),
        ];
        return [.. sections.Where(s => !s.Blocks.IsEmpty)];
    }

    private static string Closest(RecountResults recount) =>
        recount.Shown.Length < recount.Votes.Length ? $"The {recount.Shown.Length} closest votes" : "The votes";

    private static ReportBlock[] Picture(SeatPlan plan) =>
        plan.Note.Length == 0 ? [SeatChart.Of(plan)] : [SeatChart.Of(plan), new Folded("About this vote", [new Paragraph(plan.Note)])];

    private static IEnumerable<string> Limits(RecountResults recount)
    {
        var votes = recount.Record.Held.ToList();
        var bases = votes.SelectMany(v => v.Stances).CountBy(s => s.Basis).OrderBy(b => b.Key).ToList();
        if (bases is not [{ Key: SideEvidenceKind.Ballot }])
            yield return $"{(bases[0].Key == SideEvidenceKind.Ballot ? "" : "There is no roll call here, so this counts allegiances and not ballots. ")}"
                + $"The basis of the sides: {Writing.List(bases.Select(b => $"{Word(b.Key)} {Figures.Count(b.Value)}"))}.";
        if (votes.Count(v => v.Status == VoteStatus.Sides) is var sides and > 0)
            yield return $"For {Writing.Count(sides, "showdown")} (marked *), no vote of that body is on record, only how its members stood.";
        if (votes.FindAll(v => !v.Totals.AreExact) is [_, ..] joint)
            yield return $"In {Writing.Count(joint.Count, "vote")}, people outside the roster took part too ({joint.Select(v => v.Totals.JoinedBy).MinBy(j => j.Length)}). They are not counted.";
        yield return $"It counts seats, not reasons.{(recount.Newcomers is CameAfterCriterion ? " Old members may have been persuaded, or feared for their seats." : "")}";
        if (recount.Newcomers is CameAfterCriterion)
            yield return "Coming in later does not mean being placed by the winner, and old members may owe their seats to the winner too.";
        yield return "Each vote is recounted by itself. Had one gone differently, later ones might never have been held.";
        var withdrawn = recount
            .Record.Votes.Where(v => v.Status == VoteStatus.Withdrawn)
            .Select(v => $"{v.Title} ({DateText.Said(v.Date)})")
            .ToList();
        yield return $"Leaders mostly call votes that they expect to win.{(withdrawn.Count > 0 ? $" Withdrawn, and not counted: {string.Join("; ", withdrawn)}." : "")}";
    }
}
