using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Has appeals heard by somebody whom those appealed against neither are nor choose.</summary>
internal sealed class OtherJudgesRemedy : RemedyProposer
{
    public override IEnumerable<string> For(RemedyContext draft) =>
        from s in draft.Sentences
        where s.Rule is HearsAppeals
        let appeal = (HearsAppeals)s.Rule
        from judge in draft.Nearest(
            from other in draft.Charter.Graph.Organs
            where other.Joins.IsEmpty && !other.IsOffice && !draft.Charter.IsUnder(other.Id, appeal.Against)
            select other.Id
        )
        select draft.Redraft(s.Name, appeal with { Body = judge });
}
