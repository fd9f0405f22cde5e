namespace Apparat.Linting;

/// <summary>A meeting may remove somebody, and only those it would remove, or nobody at all, can bring it together.</summary>
internal sealed class NobodyCallsTheMeeting : LintRule
{
    // A meeting that comes round within half a year need not be called.
    internal const int SoonEnough = 6;

    // About a dozen people can agree to meet without a rule: Robert's Rules of Order, section 49, small boards.
    private const int SmallGroup = 12;

    public override string Id => "MTG007";

    public override string Title => "nobody can call the meeting that could remove people";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "UK Companies Act 2006, s. 303: members may require a meeting";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var removals = charter
            .Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel && !charter.SameMeet(e.Holder, e.Held))
            .Where(e => !charter.IsMembership(e.Held) && charter.SizeOf(e.Holder) > SmallGroup)
            // Organs that hold votes there, such as a company in its subsidiary, can demand a meeting at any time.
            .Where(e => charter.Meeting(e.Holder, Majority.Simple).Held == 0)
            // Those who can sign a removal need no meeting, unless it takes all of them.
            .Where(e =>
                !charter
                    .NormsOn<WrittenConsentNorm>(e.Holder)
                    .Any(w => !w.Norm.Majority.IsUnanimous && w.Norm.Covers(charter.Graph.Index[e.Provision].Head))
            )
            .GroupBy(e => charter.Graph.WhoMeets(e.Holder));
        foreach (var meeting in removals)
        {
            var every = CaptureTime.Rhythm(charter.Charter[meeting.First().Holder].Meets);
            if (every <= SoonEnough)
                continue;
            var calls = charter.NormsOn<CallNorm>(meeting.Key).ToList();
            var callers = calls
                .Select(c => c.Norm.By)
                .Concat(charter.NormsOn<InitiativeNorm>(meeting.Key).Select(i => i.Norm.Who.Of))
                .ToList();
            // A meeting that those it could remove may put off for good is another finding.
            var stuck = meeting
                .Where(e => callers.TrueForAll(c => charter.IsUnder(c, e.Held)))
                .Where(e => callers.Count == 0 || !PostponableMeeting.CanPutOff(charter, meeting.Key, e.Held))
                .ToList();
            if (stuck.Count == 0)
                continue;
            var (by, whom) = (charter.Name(stuck[0].Holder), string.Join(", ", stuck.Select(e => charter.Name(e.Held)).Distinct()));
            yield return Found(
                callers.Count == 0
                    ? $"{by} can remove people from {whom}, but no clause lets anybody call a special meeting to do it"
                    : $"{by} can remove people from {whom}, but only {LintContext.And([.. callers.Distinct().Select(charter.Name)])} can call a special meeting to do it",
                [by, .. stuck.Select(e => charter.Name(e.Held))],
                charter.Said([.. stuck.Select(e => e.Provision), .. calls.Select(c => c.Name)]),
                every is { } months ? $"Regular meetings are {months} months apart." : "No regular meetings are set either."
            );
        }
    }
}
