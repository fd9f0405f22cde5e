using static Apparat.Seats.RecountWording;

namespace Apparat.Seats;

/// <summary>The tables of a recount. Each is left out where it would be empty.</summary>
internal static class RecountTables
{
    public static IEnumerable<ReportBlock> Votes(RecountResults recount)
    {
        foreach (var body in recount.Shown.GroupBy(v => v.Vote.Roster.Body))
            yield return Table(
                $"Votes for:against{In(body.Key)}. New members are those {Of(recount.Newcomers)}.",
                [
                    new("vote"),
                    new("old", true),
                    new("new", true),
                    new("old alone"),
                    new("worst case", true),
                    new("must switch", true),
                    new("verdict"),
                ],
                body,
                v => [Title(v.Vote), Of(v.Old), Of(v.New), Result(v.WithoutNew), HasAndNeeds(v.WorstCase), MustSwitch(v), Of(v.Verdict)]
            );
        yield return new Items([
            .. recount.Shown.Any(v => v.Old.Unknown + v.New.Unknown > 0)
                ? ["\"+2?\" means two more whose side is unknown. Ranges cover every way that they could have voted."]
                : Array.Empty<string>(),
            "Worst case: the votes that the motion has/needs among old members, if all who had left had stayed and opposed the winner. Those listed as dead or too ill are left out.",
            "Must switch: how many of the whole body would have had to change sides to turn the result. In brackets, the lower figure as a share of the winner's new members, if they were that many.",
        ]);
    }

    public static IEnumerable<ReportBlock> WithoutPresumptions(RecountResults recount)
    {
        if (recount.Shown.Where(v => v.Vote.HasPresumptions).Select(v => v.WithoutPresumptions()).ToList() is [_, ..] votes)
            yield return Table(
                "Only sides with evidence count here. Anybody else may have taken any side that the meeting's recorded totals allow.",
                [new("vote"), new("totals", true), new("old for", true), new("old against", true), new("old alone"), new("verdict")],
                votes,
                v =>
                    [
                        Title(v.Vote),
                        Recorded(v.Vote.Totals),
                        Range(v.WithoutNew.Worst.For, v.WithoutNew.Best.For),
                        Range(v.WithoutNew.Worst.Against, v.WithoutNew.Best.Against),
                        Result(v.WithoutNew),
                        Of(v.Verdict),
                    ]
            );
    }

    public static IEnumerable<ReportBlock> CutOffs(RecountResults recount)
    {
        var verdicts = recount.OtherCutOffs.SelectMany(c => c.Votes).Distinct().Order().ToList();
        foreach (var body in recount.OtherCutOffs.GroupBy(c => c.Body))
            yield return Table(
                $"Number of later votes{In(body.Key)} with each verdict",
                [new("added after"), .. verdicts.Select(v => new TableColumn(Of(v), true))],
                body,
                c => [DateText.Iso(c.Day), .. verdicts.Select(verdict => Figures.Count(c.Votes.Count(one => one == verdict)))]
            );
    }

    /// <param name="counts">Of appointers or of groups.</param>
    /// <param name="heading">That of their names.</param>
    public static IEnumerable<ReportBlock> Deciders(ImmutableArray<DecisiveVotesByAppointer> counts, string heading)
    {
        if (counts.IsEmpty)
            yield break;
        (string Heading, Func<DecisiveVotesByAppointer, int> Count, bool IsRare)[] all =
        [
            ("sat in", c => c.Sat, false),
            ("contested", c => c.Contested, false),
            ("decided", c => c.Decided, false),
            ("made", c => c.Made, false),
            ("blocked", c => c.Blocked, false),
            ("nobody else", c => c.NobodyToCompare, true),
            ("in doubt", c => c.Open, true),
        ];
        var columns = Array.FindAll(all, column => !column.IsRare || counts.Any(c => column.Count(c) > 0));
        yield return Table(
            "The votes in which their people sat, and those that go the other way without them: they made the majority, or blocked the motion",
            [new(heading), .. columns.Select(column => new TableColumn(column.Heading, true))],
            counts.OrderByDescending(c => c.Decided),
            c => [c.Appointer, .. columns.Select(column => Figures.Count(column.Count(c)))]
        );
        if (counts.Count(c => c.Decided > 0) > 1)
            yield return new Paragraph("Several often decide the same vote, so these counts do not add up.");
    }

    /// <summary>Some votes in everyday words.</summary>
    public static IEnumerable<ReportBlock> Plain(IEnumerable<RecountedVote> votes, NewMemberCriterion newcomers)
    {
        var (added, old) = Kinds(newcomers);
        foreach (var body in votes.GroupBy(v => v.Vote.Roster.Body))
            yield return body.All(v => v.Verdict == RecountVerdict.NoNewMembers)
                ? Table($"Votes for and against{In(body.Key)}", [new("vote"), new("result"), new("all members", true)], body, v =>
                    [Title(v.Vote), Result(v), Score(v.Old)]
                )
                : Table(
                    $"Votes for and against{In(body.Key)}",
                    [new("vote"), new("result"), new(old, true), new(added, true), new("verdict")],
                    body,
                    v =>
                        [
                            Title(v.Vote),
                            Result(v),
                            Score(v.Old),
                            Score(v.New),
                            v.Verdict == RecountVerdict.NotNeeded && v.New[v.Winner] + v.New.Unknown == 0 && !v.New.IsSilent
                                ? $"{added} were outvoted"
                                : Of(v.Verdict).Replace("new members", added, StringComparison.Ordinal),
                        ]
                );
    }

    private static Table Table<T>(
        string caption,
        ImmutableArray<TableColumn> columns,
        IEnumerable<T> rows,
        Func<T, ImmutableArray<Cell>> cells
    ) => new(caption, columns, [.. rows.Select(cells)]);

    public static string Title(Vote vote) =>
        $"{(vote.IsDated ? $"{DateText.Iso(vote.Date)} " : "")}{Label(vote)}{(vote.Status == VoteStatus.Sides ? "*" : "")}{(vote.Rule == MajorityRule.Simple ? "" : $" (needs {vote.Rule})")}";

    private static string HasAndNeeds(VoteCountBounds b) => $"{Range(b.Worst.For, b.Best.For)}/{Range(b.Needed.AtWorst, b.Needed.AtBest)}";

    private static string Recorded(RecordedVoteTotals totals) =>
        totals is { For: null, Against: null }
            ? ""
            : string.Join(':', new[] { totals.For, totals.Against }.Select(n => n is { } known ? Figures.Count(known) : "?"));

    private static string MustSwitch(RecountedVote v) =>
        v.All.BreakEven is not var (least, most) ? "open"
        : v.BreakEvenShare is { } share
            ? $"{Range(least, most)} ({Figures.Count((long)Math.Round(Math.Round(100 * share, 9), MidpointRounding.AwayFromZero))}%)"
        : Range(least, most);
}
