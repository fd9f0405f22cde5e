namespace Apparat.Linting;

/// <summary>The holder of a veto can also stop the vote that would override it.</summary>
internal sealed class OverrideBlocked : LintRule
{
    public override string Id => "CAP011";

    public override string Title => "a body can block the override of its own veto";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "US Constitution, art. I s. 7, where the overridden has no vote";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var vetoes = charter.Norms<VetoNorm>().Where(v => !v.Norm.Overrides).ToList();
        foreach (var (name, rule, norm) in charter.Norms<VetoNorm>().Where(v => v.Norm.Overrides))
        {
            foreach (var veto in vetoes.Where(v => v.Norm.By == norm.Over))
            {
                var (office, body) = (charter.Graph[norm.Over].Index, charter.Graph[norm.By].Index);
                var (seats, own) = (charter.SizeOf(norm.By), office == body ? charter.SizeOf(norm.Over) : 0);
                var holds = charter.Graph.EdgesFrom(office).Where(e => e.Held == norm.By && e.Provision != veto.Name).ToList();
                var how =
                    norm.By == norm.Over ? $"{charter.Name(norm.By)} would override itself."
                    : seats - own < norm.Majority.Needed(seats)
                        ? $"It takes {norm.Majority.Needed(seats)} votes, and there are only {seats - own} without {charter.Name(norm.Over)}."
                    : holds.Find(e => e.Hold == Hold.Agenda) is { } agenda
                        ? $"{charter.Name(norm.Over)} decides what {charter.Name(norm.By)} can discuss (clause {agenda.Provision})."
                    : charter.Norms<CallNorm>().Where(c => c.Norm.Meeting == norm.By).ToList() is [var (calls, _, _), ..] all
                    && all.TrueForAll(c => c.Norm.By == norm.Over)
                    && !charter.Norms<InitiativeNorm>().Any(i => charter.SameMeet(i.Norm.On, norm.By))
                        ? $"{charter.Name(norm.By)} can meet only if {charter.Name(norm.Over)} calls the meeting (clause {calls})."
                    : holds.Find(e => e.Hold == Hold.Fill) is { } fills
                        ? $"{charter.Name(norm.Over)} can choose who sits in {charter.Name(norm.By)} (clause {fills.Provision})."
                    : null;
                if (how is not null)
                    yield return Found(
                        $"{charter.Name(norm.Over)} can block the override of its own veto",
                        [charter.Name(norm.Over), charter.Name(norm.By)],
                        charter.Said([veto.Name, name]),
                        how
                    );
            }
        }
    }
}
