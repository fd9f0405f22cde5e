namespace Apparat.Linting;

/// <summary>Elected people take their seats only if the sitting members agree.</summary>
internal sealed class IncumbentsRefuseSuccessors : LintRule
{
    public override string Id => "CAP014";

    public override string Title => "members can refuse the people chosen to replace them";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Powell v. McCormack 1969: a house may not refuse members who were duly elected";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var consents in charter.Graph.Edges.Where(e => e.Hold == Hold.Confirm).GroupBy(e => (e.Provision, e.Holder, e.Held)))
        {
            var (provision, holder, held) = consents.Key;
            var node = charter.Graph[held].Index;
            var sitting = consents.Where(e => e.From == node).Sum(e => e.Part) > 0.5;
            var appointees = sitting ? null : charter.AppointeesOf(held);
            // A body that agrees to its own chair judges somebody else; one that fills its seats itself has nobody to refuse.
            if (
                charter.Charter[held].OfficeOf == holder
                || appointees?.Include(holder) == false
                || charter.Graph.OrdinarySelectionOf(held).Any(e => e.Hold == Hold.Fill && e.From == node)
            )
                continue;
            var elections = charter.Graph.OrdinarySelectionOf(held).Where(e => e.Hold == Hold.Fill).Select(e => e.Provision);
            var rule = charter.Graph.Provisions.First(p => p.Name == provision).Head;
            var link =
                appointees is not null ? $", and {charter.Name(held)} can decide who sits in {charter.Name(holder)}"
                : holder == held ? ""
                : ", where the same people sit";
            yield return Found(
                $"{charter.Name(holder)} can refuse the people who are chosen to replace members of {charter.Name(held)}{link}",
                [charter.Name(holder), charter.Name(held)],
                charter.Said(elections.Prepend(provision).Concat(appointees?.ProvisionsTo(holder) ?? [])),
                rule.Tails.Select(t => t.OnSilence).FirstOrDefault(s => s is not null) is { } silence
                    ? silence.Granted
                        ? [$"Without an answer within {silence.Days} days, they count as accepted."]
                        : [$"Without an answer within {silence.Days} days, they count as refused."]
                    : []
            );
        }
    }
}
