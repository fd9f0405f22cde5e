namespace Apparat.Reviewing;

/// <summary>Strikes a sentence, or one tail of it. An appeal or an election by the members is never struck: without it nobody is safer.</summary>
internal sealed class StrikeOutRemedy : RemedyProposer
{
    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        draft
            .Sentences.Where(s => !s.Rule.Norms.OfType<AppealNorm>().Any())
            .SelectMany(s =>
            {
                var tails = s.Rule.Tails.Select(t => $"strike {s.Name}/{Charter.TailName(t)}");
                return IsElectionByMembers(s.Rule, draft.Charter.Charter) ? tails : tails.Prepend($"strike {s.Name}");
            });

    private static bool IsElectionByMembers(Rule rule, Charter charter) =>
        rule is SelectionRule { Electors: { } electors } election
        && !election.Fills.Contains(electors)
        && charter[electors].Joins.Prepend(electors).Any(o => charter[o].Count is not null || charter[o].Counted);
}
