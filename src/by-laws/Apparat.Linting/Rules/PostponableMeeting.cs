namespace Apparat.Linting;

/// <summary>Only those whom the meeting could replace call it, and nothing says by when.</summary>
internal sealed class PostponableMeeting : LintRule
{
    public override string Id => "MTG005";

    public override string Title => "people can postpone the meeting that could remove them";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "UK Companies Act 2006, s. 303: members may require a meeting";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<CallNorm>().Where(c => c.Norm.AtMostApart is null))
        {
            var (caller, meeting) = (charter.Name(norm.By), charter.Name(norm.Meeting));
            var judged = charter.JudgesOf(norm.By).Where(e => charter.SameMeet(e.Holder, norm.Meeting)).ToList();
            // The caller may be safe from the meeting, yet chosen by people who are not.
            var master =
                judged.Count > 0
                    ? norm.By
                    : charter
                        .JudgedBy(norm.Meeting)
                        .Select(e => (OrganId?)e.Held)
                        .FirstOrDefault(h => !charter.IsMembership(h!.Value) && charter.AppointeesOf(h.Value).Include(norm.By));
            if (master is not { } threatened || !CanPutOff(charter, norm.Meeting, threatened))
                continue;
            var limit = HasWrittenCalendar(charter, norm.Meeting) ? "until the next regular one" : "with no time limit";
            if (judged.Count > 0)
                yield return Found(
                    $"{caller} can put off the meeting of {meeting} that could replace {caller}, {limit}",
                    [caller, meeting],
                    charter.Said([name, .. judged.Select(e => e.Provision)])
                );
            else
                yield return Found(
                    $"{caller} can put off the meeting of {meeting} that could replace {charter.Name(threatened)}, {limit}, and {charter.Name(threatened)} can choose who sits in {caller}",
                    [caller, meeting, charter.Name(threatened)],
                    charter.Said([
                        name,
                        .. charter.JudgedBy(norm.Meeting).Where(e => e.Held == threatened).Select(e => e.Provision),
                        .. charter.AppointeesOf(threatened).ProvisionsTo(norm.By),
                    ])
                );
        }
    }

    // In an imported document, a calendar that is not assumed is the document's own.
    private static bool HasWrittenCalendar(LintContext charter, OrganId meeting) =>
        charter.Charter[meeting] is { Meets.EveryMonths: > 0 } body
        && !body.Assumed.Contains("meets")
        && charter.Charter.Clauses.Any(c => c.Origin.Describes.Contains(body.Name));

    /// <summary>True if a meeting is called by nobody but a body it could replace, and those whom that body chose, and no limit is set.</summary>
    internal static bool CanPutOff(LintContext charter, OrganId meeting, OrganId threatened)
    {
        var calls = charter.NormsOn<CallNorm>(meeting).ToList();
        return calls.Exists(c => c.Norm.AtMostApart is null)
            && !charter.Charter.Clauses.Any(c => c.MustMeet.Any(body => charter.SameMeet(body, meeting)))
            && calls.TrueForAll(c => charter.IsUnder(c.Norm.By, threatened))
            && charter.NormsOn<InitiativeNorm>(meeting).All(i => charter.IsUnder(i.Norm.Who.Of, threatened));
    }
}
