namespace Apparat.Linting;

/// <summary>What the agenda setter does not put forward cannot be decided.</summary>
internal sealed class AgendaMonopoly : LintRule
{
    public override string Id => "INF003";

    public override string Title => "one office alone sets the agenda";

    public override LintCategory Category => LintCategory.Information;

    public override string Source => "Romer and Rosenthal 1978, \"agenda control\"";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var agenda in charter.Graph.Edges.Where(e => e.Hold == Hold.Agenda).GroupBy(e => e.Held))
        {
            var setters = agenda.Select(e => e.Holder).Distinct().ToList();
            // A share below one leaves part of the motions to the members.
            if (setters is not [var setter] || setter == agenda.Key || agenda.Any(e => charter.Mean(e.Share) < 1))
                continue;
            var finding = Found(
                $"{charter.Name(agenda.Key)} can discuss only what {charter.Name(setter)} puts on the agenda",
                [charter.Name(setter), charter.Name(agenda.Key)],
                charter.Said(agenda.Select(e => e.Provision))
            );
            // A chair commonly sets the agenda of their own body, and that body can replace them.
            yield return charter.Graph.IsWithin(setter, agenda.Key) ? finding with { Severity = Severity.Note } : finding;
        }
    }
}
