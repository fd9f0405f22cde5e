namespace Apparat.Linting;

/// <summary>Those who are chosen fill the vacancies among those who choose them.</summary>
internal sealed class SelectorsAppointedMidTerm : LintRule
{
    public override string Id => "CAP004";

    public override string Title => "a body fills vacancies in the body that chooses it";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "NSW model constitution for associations, casual vacancies";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var fills = charter.Graph.Edges.Where(e => e.Hold == Hold.Fill).ToLookup(e => e.Provision);
        foreach (var casual in charter.Casual.SelectMany(c => fills[c.Name]))
        {
            var chosen = charter.OrdinaryBetween(casual.To, casual.From).Where(e => e.Hold == Hold.Fill && e.From != e.To).ToList();
            if (chosen.Count == 0)
                continue;
            var (selectors, selected) = (charter.Name(casual.Held), charter.Name(casual.Holder));
            yield return Found(
                $"{selected} can fill vacancies in {selectors}, the body that chooses it",
                [selectors, selected],
                charter.Said([.. chosen.Select(e => e.Provision), casual.Provision])
            );
        }
    }
}
