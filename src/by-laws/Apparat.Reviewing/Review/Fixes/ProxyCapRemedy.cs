using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Caps how many absent members one person may vote for.</summary>
internal sealed class ProxyCapRemedy : RemedyProposer
{
    private const int Most = 3;

    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        draft.Sentences.Where(s => s.Rule is Proxy).SelectMany(s => draft.WithTail(s.Name, s.Rule, new EachAtMost(Most)));

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "BAL004" => point.With("No person may hold more than two proxies in any election or other vote.", new EachAtMost(2)),
            _ => null,
        };
}
