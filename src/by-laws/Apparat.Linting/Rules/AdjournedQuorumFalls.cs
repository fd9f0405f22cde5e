namespace Apparat.Linting;

/// <summary>By making the first meeting fail, a group gets a second one where a handful of people can decide.</summary>
internal sealed class AdjournedQuorumFalls : LintRule
{
    public override string Id => "MTG003";

    public override string Title => "a meeting called again needs fewer people";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "By-laws of a Scottish statutory board, reconvened quorum";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<QuorumNorm>().Where(q => q.Norm.Adjourned))
        {
            var first = charter.NormsOn<QuorumNorm>(norm.Body).FirstOrDefault(q => !q.Norm.Adjourned && q.Norm.Body == norm.Body);
            var least = Math.Max(1, norm.Least.In(charter.SizeOf(norm.Of)));
            if (first.Norm is { } full && least >= full.Least.In(charter.SizeOf(full.Of)))
                continue;
            var body = charter.Name(norm.Body);
            yield return Found(
                    norm.Least == Quantity.WhoeverIsPresent
                        ? $"If too few come to a meeting of {body}, the people who come to the next one can decide, however few"
                        : $"If too few come to a meeting of {body}, {least} are enough to decide at the next one",
                    [body],
                    charter.Said(first.Name is null ? [name] : [first.Name, name]),
                    InTheRoom(charter.Meeting(norm.Body, Majority.Simple))
                )
                .By(charter, () => AbsenteeStories.Returning(charter, first.Name, name, norm.Body));
        }
    }

    // Nobody knows how many come a second time, so the number is shown for a few of them.
    private static IEnumerable<string> InTheRoom(MemberMeeting meeting)
    {
        var rooms = new[] { 10, 20, 50 }.Where(n => n > meeting.Held && n < meeting.Present).DefaultIfEmpty(meeting.Present);
        var shown = rooms
            .Select(n => (Carry: meeting.AtAdjourned(n), Room: Math.Max(n, meeting.Adjourned?.In(meeting.Members) ?? 0)))
            .Where(x => x.Carry is not null)
            .ToList();
        if (shown.Count > 0)
            yield return $"Votes needed to win at that meeting: {string.Join(", ", shown.Select(x => $"{x.Carry} if {x.Room} come"))}.";
    }
}
