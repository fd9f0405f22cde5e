using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Has an amendment or a dissolution carried twice, or confirmed by members.</summary>
internal sealed class AmendingHurdleRemedy : RemedyProposer
{
    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        draft
            .Charter.Rules.Where(s => s.Rule is Amends && s.Clause.DefaultOf is null)
            .SelectMany(s =>
                draft
                    .Members.Where(m => m != ((Amends)s.Rule).Body)
                    .Select(Tail (m) => new UntilConfirmed(m))
                    .Prepend(new Successive(2))
                    .SelectMany(t => draft.WithTail(s.Name, s.Rule, t))
            );

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP015" when point.Rules.Members is null || point.Rules.AreMembers(point.Body) => point.With(
                "Dissolution must be resolved at two successive meetings.",
                new Successive(2)
            ),
            _ => null,
        };
}
