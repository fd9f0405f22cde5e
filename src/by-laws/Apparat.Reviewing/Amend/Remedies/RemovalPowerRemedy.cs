using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets those who choose an organ, members or another body that votes remove its holders by two thirds.</summary>
internal sealed class RemovalPowerRemedy : RemedyProposer
{
    public override IEnumerable<string> For(RemedyContext draft) =>
        from organ in draft.About
        where draft.Charter.Charter[organ].Count is null
        from remover in draft
            .Charter.Graph.OrdinarySelectionOf(organ)
            .Where(e => e.Hold == Hold.Fill)
            .Select(e => e.Holder)
            .Concat(draft.Members)
            .Concat(draft.Nearest(draft.Charter.VotingBodies.Select(b => b.Id).Where(b => !draft.About.Contains(b))))
            .Distinct()
        where
            !draft
                .Charter.RemoversOf(draft.Charter.Charter[organ])
                .Any(e => e.Hold == Hold.Remove && e.Held == organ && e.Holder == remover)
        select draft.Insert(new Dismisses(remover, [organ]) { Tails = [new Threshold(Threshold.Kind.TwoThirds)] });
}
