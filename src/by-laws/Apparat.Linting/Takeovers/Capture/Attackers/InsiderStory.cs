namespace Apparat.Linting;

/// <summary>The story of a takeover from inside, starting with the fewest seats that are enough (a minimal capture set).</summary>
internal static class InsiderStory
{
    /// <summary>Their story; null if nothing can be captured from inside, or nothing more than they have.</summary>
    public static AttackStory? Of(LintContext charter, CaptureSets cost)
    {
        if (cost.Size is not { } size || cost.Sets.IsEmpty)
            return null;
        var timeline = new CaptureTimeline(charter, cost.Sets[0].Select(x => (x.Class, x.Seats, 0)));
        if (timeline.Steps.IsEmpty)
            return null;
        var who = string.Join(
            " and ",
            cost.Sets[0]
                .Select(x =>
                    x.Class.BodySize == 1 ? $"the holder of {x.Class.Name}"
                    : charter.IsOfMembers(x.Class)
                        ? charter.ByShares(x.Class.Organ!.Value) ? $"holders of {x.Seats} of the votes usually cast in {x.Class.Name}"
                            : $"{x.Seats} of those who come to {x.Class.Name}{Proxies(charter, x.Class.Organ!.Value, x.Seats)}"
                    : $"{x.Seats} of the {x.Class.BodySize} people in {x.Class.Name}"
                )
        );
        return new AttackStory(
            Writing.Capital(who),
            new People(size, size, size),
            timeline.Aim,
            timeline.Steps,
            [.. CaptureReversalWording.By(charter, timeline.Held)],
            charter.From
        );
    }

    private static string Proxies(LintContext charter, OrganId members, int people) =>
        charter.Meeting(members, Majority.Simple).ProxiesFor(people) is > 0 and var proxies ? $" with {proxies} proxies" : "";
}
