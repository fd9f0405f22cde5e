namespace Apparat.Seats;

/// <summary>Looks at the columns that got no role, but could turn a verdict: results, rules and weights. None is passed over in silence.</summary>
internal sealed class UnusedColumnChecker(BallotList list, VoteReadingOptions choices)
{
    private const int LongestRule = 60;
    private const int RowsCompared = 5000;

    // Not "unanimous" or "majority", which more often say how a vote went.
    private static readonly string[] RuleWords =
        "unanimity|thirds|quarters|fourths|fifths|simple majority|qualified|absolute majority|supermajority|super majority|qmv|special resolution".Split(
            '|'
        );

    public void Settle()
    {
        foreach (
            var column in KnownColumnRoles
                .Candidates(KnownColumnRoles.Result, Free(KnownColumnRoles.Result))
                .Where(c => c.Key.Contains("result") || c.Key.Contains("outcome"))
                .ToList()
        )
            SettleResult(column);
        SettleRule();
        if (Free(KnownColumnRoles.Weight).FirstOrDefault(MayHaveWeights) is { } weights)
            Ask(KnownColumnRoles.Weight, weights, "how many votes each member has");
        FindErrors();
    }

    private static bool IsLikeARule(string cell) =>
        cell is "1/2" or "2/3" or "3/4" or "3/5"
        || (
            cell.Length <= LongestRule
            && (cell.StartsWith("2/3 ", StringComparison.Ordinal) || Array.Exists(RuleWords, cell.ToLowerInvariant().Contains))
        );

    private bool IsOpen(string role) => !list.Taken.ContainsKey(role) && !choices.Columns.ContainsKey(role);

    private IEnumerable<BallotColumnValues> Free(string role) =>
        IsOpen(role) ? list.Unused.Where(column => KnownColumnRoles.Fits(role, column)) : [];

    private void SettleResult(BallotColumnValues column)
    {
        if (
            !IsOpen(KnownColumnRoles.Result)
            || column.Sample.Distinct().Where(cell => cell.Any(char.IsLetter)).ToList() is not [var first, ..] words
        )
            return;
        if (
            words.Exists(word =>
                VoteWords.IsCarried(word) is not null
                || choices.Sides.ContainsKey(word)
                || word.Contains("veto", StringComparison.OrdinalIgnoreCase)
            )
        )
            list.Taken[KnownColumnRoles.Result] = column;
        else
            list.Notices.Add(
                $"Left out: the column \"{column.Heading}\", because words such as {TableOmissions.Quote(first)} say neither carried nor lost."
            );
    }

    private void SettleRule()
    {
        // A rule may also stand under "Vote type", which is part of the description.
        var kinds = list.Columns.Where(column => IsOpen(KnownColumnRoles.Majority) && KnownColumnRoles.IsKindOfMotion(column));
        foreach (var column in Free(KnownColumnRoles.Majority).Union(kinds).Where(column => column.Sample.Exists(IsLikeARule)).ToList())
        {
            // Where the user has given a rule for all votes, it answers the question.
            if (
                choices.Rules.Any(rule => rule.Words.Length == 0)
                && choices.Rules.All(rule => !column.Sample.Contains(rule.Words, StringComparer.OrdinalIgnoreCase))
            )
                continue;
            if (KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Majority, column.Heading))
                list.Taken.TryAdd(KnownColumnRoles.Majority, column);
            else if (
                column.IsMostly(cell =>
                    IsLikeARule(cell) || cell.ToLowerInvariant() is "simple" or "majority" or "ordinary" or "ordinary resolution"
                )
            )
                Ask(KnownColumnRoles.Majority, column, "what each motion needed");
        }
    }

    // The total of a vote is the same for all its members, while a weight stays with its member.
    private bool MayHaveWeights(BallotColumnValues column)
    {
        if (
            !KnownColumnRoles.MayBeOfWeights(column.Heading)
            || !column.IsMostly(cell => CellValueParser.Figure(cell) is not null)
            || list.Taken.GetValueOrDefault(KnownColumnRoles.Name) is not { } name
        )
            return false;
        var pairs = Enumerable.Range(0, Math.Min(list.Count, RowsCompared)).Select(row => (Name: name[row], Cell: column[row])).ToHashSet();
        return pairs.DistinctBy(pair => pair.Cell).Count() > 1 && pairs.Count < 2 * pairs.DistinctBy(pair => pair.Name).Count();
    }

    private void FindErrors()
    {
        // In a grid, a member all of whose formulas have failed looks like no member.
        if (
            list.VoteOf is not null
            && list.Unused.FirstOrDefault(c => !KnownColumnRoles.IsKnown(c.Heading) && c.IsMostly(CellError.Is)) is { } failed
        )
            Refuse(failed, $" If that column has no ballots, add:{ShellOption.Typed("column", $"note={failed.Heading}")}");
        foreach (
            var role in new[] { KnownColumnRoles.Name, KnownColumnRoles.Group, KnownColumnRoles.AppointedBy, KnownColumnRoles.Body }.Where(
                list.Taken.ContainsKey
            )
        )
            Refuse(list.Taken[role], "");

        void Refuse(BallotColumnValues column, string otherRepair)
        {
            if (
                Enumerable
                    .Range(0, list.Count)
                    .FirstOrDefault(row => CellError.Is(column[row]) && !CellValueParser.IsMissing(column[row]), -1)
                is >= 0
                    and var at
            )
                list.Question ??= (
                    Invariant($"Line {list.LineOf(at)} has {CellError.Describe(column[at])} under \"{column.Heading}\"."),
                    CellError.Repair + otherRepair
                );
        }
    }

    private void Ask(string role, BallotColumnValues column, string what) =>
        list.Question ??= ($"Does \"{column.Heading}\" say {what}?", VoteReadingOptions.ColumnOrNone(role, column.Heading));
}
