using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets a body of members outside fill seats that were filled from inside.</summary>
internal sealed class OutsideElectionRemedy : RemedyProposer
{
    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        from s in draft.Sentences
        where s.Rule is SelectionRule { OnlyVacancies: false, ByVirtueOf: null }
        from members in draft.Outside
        let selection = (SelectionRule)s.Rule
        where selection.Electors != members
        select draft.Redraft(s.Name, new Elects(members, selection.Fills) { Tails = [new Threshold(Threshold.Kind.Majority)] });

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP001" when point.Rules.Members is { } members => new(
                $"{point.The} shall be elected by {point.Rules.The(members)}.",
                (point.Cause, new Elects(members, [point.Body]))
            ),
            _ => null,
        };
}
