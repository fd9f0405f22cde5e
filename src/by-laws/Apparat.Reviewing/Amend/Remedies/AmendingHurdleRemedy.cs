using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Has amendments carried twice, or confirmed by members.</summary>
internal sealed class AmendingHurdleRemedy : RemedyProposer
{
    public override IEnumerable<string> For(RemedyContext draft) =>
        draft
            .Charter.Rules.Where(s => s.Rule is Amends && s.Clause.DefaultOf is null)
            .SelectMany(s =>
                draft
                    .Members.Where(m => m != ((Amends)s.Rule).Body)
                    .Select(Tail (m) => new UntilConfirmed(m))
                    .Prepend(new Successive(2))
                    .SelectMany(t => draft.WithTail(s.Name, s.Rule, t))
            );
}
