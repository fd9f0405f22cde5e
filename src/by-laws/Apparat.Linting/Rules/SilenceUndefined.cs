namespace Apparat.Linting;

/// <summary>Nothing says whether silence grants or refuses, so either side can wait the other out.</summary>
internal sealed class SilenceUndefined : LintRule
{
    public override string Id => "GAP003";

    public override string Title => "a decision can stay open because nobody has to answer";

    public override LintCategory Category => LintCategory.Silence;

    public override string Source => "US Constitution, art. I s. 7, where silence is defined";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var consents in charter.Graph.Edges.Where(e => e.Hold == Hold.Confirm).GroupBy(e => (e.Provision, e.Holder)))
        {
            var rule = charter.Graph.Index[consents.Key.Provision].Head;
            if (rule.Tails.Any(t => t.SettlesSilence))
                continue;
            var targets = consents.Select(e => charter.Name(e.Held)).Distinct().ToList();
            yield return Found(
                $"{charter.Name(consents.Key.Holder)} can hold up appointments to {string.Join(", ", targets)} by never answering: nothing says what happens then",
                [charter.Name(consents.Key.Holder), .. targets],
                [charter.Said(consents.Key.Provision)]
            );
        }
    }
}
