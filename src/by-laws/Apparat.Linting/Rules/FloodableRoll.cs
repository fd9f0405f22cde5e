namespace Apparat.Linting;

/// <summary>New members may vote at once, so a group from outside can join and carry the next election.</summary>
internal sealed class FloodableRoll : LintRule
{
    public override string Id => "CAP009";

    public override string Title => "new members can join just to win a vote";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Labour Party leadership election 2016, freeze date";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var waiting = charter.Norms<WaitingNorm>().Select(n => charter.Graph.WhoMeets(n.Norm.Members)).ToHashSet();
        // Votes that organs hold are bought and sold; nobody comes by them by joining.
        var held = charter.Norms<HoldingNorm>().Select(n => charter.Graph.WhoMeets(n.Norm.Body)).ToHashSet();
        var admitted = charter.Norms<AdmissionNorm>().Select(n => charter.Graph.WhoMeets(n.Norm.Members)).ToHashSet();
        // Where members are chosen, nobody comes in by asking.
        var chosen = charter
            .Rules.Select(r => r.Rule)
            .OfType<SelectionRule>()
            .SelectMany(r => r.Fills)
            .Select(charter.Graph.WhoMeets)
            .ToHashSet();
        // Who appoints without a vote, such as a government outside the charter, is no roll that others can join.
        var elections = charter
            .Rules.Where(r => r.Rule is SelectionRule { OnlyVacancies: false, Electors: not null })
            .GroupBy(r => charter.Graph.WhoMeets(((SelectionRule)r.Rule).Electors!.Value))
            .ToList();
        foreach (
            var members in charter.Graph.Organs.Where(o =>
                o is { Count: not null, Closed: false } && !waiting.Contains(o.Id) && !held.Contains(o.Id) && !chosen.Contains(o.Id)
            )
        )
        {
            foreach (var elects in elections.Where(e => Meets(charter, members.Id, e.Key)))
            {
                // No group that large joins at once, and no number of joiners wins where everybody has to agree.
                if (
                    charter.UsuallyPresent(elects.Key) + 1 > MemberMeeting.LargestGroup
                    || elects.All(r => r.Rule.By(elects.Key).Majority.IsUnanimous)
                )
                    continue;
                var alone = elects.Key == members.Id;
                var finding = Found(
                    $"Anyone who joins {members.Name} can vote at once{(alone ? "" : $" in {charter.Name(elects.Key)}")}",
                    alone ? [members.Name] : [members.Name, charter.Name(elects.Key)],
                    charter.Said(elects.Select(e => e.Name))
                );
                if (alone)
                    finding = finding.By(charter, () => NewMemberStory.Of(charter, members.Id));
                // Where somebody admits them, that is the door to watch.
                yield return admitted.Contains(members.Id) ? finding with { Severity = Severity.Note } : finding;
            }
        }
    }

    // In a joint meeting, those who join one part of it outvote the rest only where that part has no fixed number of votes.
    private static bool Meets(LintContext charter, OrganId members, OrganId meeting) =>
        meeting == members || charter.Charter[meeting].Joins.Any(p => Meets(charter, members, charter.Graph.WhoMeets(p)));
}
