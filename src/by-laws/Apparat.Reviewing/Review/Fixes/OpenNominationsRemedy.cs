using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Opens a second route to the ballot: members who nominate together, or a list that is not the last word.</summary>
internal sealed class OpenNominationsRemedy : RemedyProposer
{
    private const int Together = 25;

    public override IEnumerable<string> ChangesToTry(RemedyContext draft)
    {
        foreach (var (name, _, rule) in draft.Sentences.Where(s => s.Rule is SelectionRule && s.Rule.TailOf<Slate>() is not null))
        {
            foreach (var change in draft.WithTail(name, rule, new Nominations()))
                yield return change;
        }
        foreach (var organ in draft.About.Where(o => draft.Charter.Graph.Edges.Any(e => e.Hold == Hold.List && e.Held == o)))
        {
            foreach (var members in draft.Members)
                yield return draft.Insert(
                    new NominateTogether(
                        new Portion(new Quantity(Math.Clamp(draft.Charter.UsuallyPresent(members) / 5, 1, Together)), members),
                        organ
                    )
                );
        }
    }

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP002" when point.Rules.Powers(point.Finding, Hold.List).FirstOrDefault(list => IsOnlyLink(point, list)) is { } slate =>
                OpenBallot(point, slate.Held),
            "BAL001" => OpenBallot(point, point.Body),
            _ => null,
        };

    // Open nominations break no circle that passes through the voters too.
    private static bool IsOnlyLink(FixContext point, InfluenceEdge slate) =>
        !point.Rules.Elections(slate.Held).Any(election => point.Rules.Bodies(point.Finding).Contains(election.Holder));

    private static ProposedFix? OpenBallot(FixContext point, OrganId body)
    {
        var elections = point.Rules.Elections(body).Where(one => point.Rules.Rule(one.Provision) is Elects);
        if (elections.MaxBy(one => point.Rules.Rule(one.Provision).TailOf<Slate>() is not null) is not { } election)
            return null;
        var rule = point.Rules.Rule(election.Provision);
        var signatures = Math.Clamp(point.Rules.Charter.UsuallyPresent(election.Holder) / 5, 2, 10);
        var petition = new ProposedFix(
            $"Any {signatures} people entitled to vote in an election {(point.Rules.Charter.SizeOf(body) > 1 ? "to a seat on" : "of")} {point.Rules.The(body)} may together nominate a further candidate, who shall be on the ballot on equal terms.",
            (null, new NominateTogether(new Portion(new Quantity(signatures), point.Rules.Charter.Graph.WhoMeets(election.Holder)), body))
        );
        return rule.TailOf<Slate>() is { } slate
            ? petition with
            {
                Changes = petition.Changes.Add((election.Provision, rule with { Tails = rule.Tails.Remove(slate) })),
            }
            : petition;
    }
}
