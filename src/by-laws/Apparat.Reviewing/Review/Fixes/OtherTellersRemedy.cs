using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Has the votes counted by somebody whom those voted on neither are nor choose.</summary>
internal sealed class OtherTellersRemedy : RemedyProposer
{
    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        from s in draft.Sentences
        where s.Rule is CountsTheVotes
        let count = (CountsTheVotes)s.Rule
        from teller in draft.Nearest(
            from other in draft.Charter.Graph.Organs
            where
                other.Joins.IsEmpty
                && other.Id != count.Office
                && draft.Charter.Graph[other.Id] != draft.Charter.Graph[count.Target]
                && !draft.Charter.Graph.OrdinarySelectionOf(other.Id).Any(e => e.From == draft.Charter.Graph[count.Target].Index)
            select other.Id
        )
        select draft.Redraft(s.Name, new CountsTheVotes(teller, count.Target));

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "BAL002" => new(
                $"Votes in an election of {point.The} shall be counted by two tellers chosen by {point.Rules.The(point.Voters)}. No candidate or office-holder may be a teller.",
                (point.Cause, new CountsTheVotes(point.Voters, point.Body))
            ),
            _ => null,
        };
}
