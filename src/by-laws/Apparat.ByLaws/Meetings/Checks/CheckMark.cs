namespace Apparat.ByLaws;

internal enum MarkKind
{
    Holds,
    Fails,
    NotChecked,
}

/// <summary>What the check of one decision has found.</summary>
/// <param name="Kind">Whether the recorded result follows from the rules.</param>
/// <param name="Text">The mark in words. One that holds names what was checked.</param>
/// <param name="Rule">The majority and the quorum by which it was counted.</param>
internal sealed record CheckMark(MarkKind Kind, string Text, string Rule)
{
    /// <summary>Why it is not checked; otherwise empty. An objection says why it fails.</summary>
    public string Reason { get; init; } = "";

    public static CheckMark NotChecked(string reason, string rule) =>
        new(MarkKind.NotChecked, $"Not checked. {reason}", rule) { Reason = reason };
}

/// <summary>How many decisions of a meeting have each mark.</summary>
internal sealed record MarkTally(int Holds, int Fails, int NotChecked)
{
    /// <summary>"Of 3 decisions, 2 hold and 1 is not checked." Null without any.</summary>
    public string? Text
    {
        get
        {
            var all = Holds + Fails + NotChecked;
            (int Count, string One, string Several)[] marks =
            [
                (Holds, "holds", "hold"),
                (Fails, "fails", "fail"),
                (NotChecked, "is not checked", "are not checked"),
            ];
            var parts = marks
                .Where(mark => mark.Count > 0)
                .Select(mark => Invariant($"{mark.Count} {(mark.Count == 1 ? mark.One : mark.Several)}"));
            var limit = Holds > 0 ? " Apparat has checked only what each mark names." : "";
            return all == 0 ? null : $"Of {Writing.Count(all, "decision")}, {Writing.List(parts)}.{limit}";
        }
    }

    public static MarkTally Of(IEnumerable<CheckMark?> marks)
    {
        var kinds = marks.OfType<CheckMark>().ToLookup(mark => mark.Kind);
        return new(kinds[MarkKind.Holds].Count(), kinds[MarkKind.Fails].Count(), kinds[MarkKind.NotChecked].Count());
    }

    /// <param name="rules">Those of its day.</param>
    public static MarkTally Of(PreparedMeeting rules, MeetingRecord meeting) =>
        Of(
            from item in meeting.Items
            from vote in item.Votes.Index()
            where vote.Item.HasResult
            select new VoteCheck(rules, meeting, item, vote.Index + 1).Mark
        );
}
