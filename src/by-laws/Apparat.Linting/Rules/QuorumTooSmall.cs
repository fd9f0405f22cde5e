namespace Apparat.Linting;

/// <summary>The quorum is so low that two meetings could contradict each other, or so high that no meeting reaches it.</summary>
internal sealed class QuorumTooSmall : LintRule
{
    public override string Id => "MTG002";

    public override string Title => "the quorum is too low, or too high to reach";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "Robert's Rules of Order, section 40, quorum";

    internal override IEnumerable<Finding> Check(LintContext charter) => OfBodies(charter).Concat(OfMatters(charter));

    private static string Turnout(LintContext charter, OrganId body) =>
        $"usually only {charter.UsuallyPresent(body)} come"
        + (
            charter.MostRepresented(body) > charter.UsuallyPresent(body)
                ? $", who count as {charter.MostRepresented(body)} with all the proxies that they may hold"
                : ""
        );

    private IEnumerable<Finding> OfMatters(LintContext charter) =>
        from quorum in charter.Norms<MatterQuorumNorm>()
        let body = quorum.Norm.Body
        let needed = quorum.Norm.Least.In(charter.SizeOf(body))
        // Dissolving is meant to take more than a usual meeting.
        where needed > (quorum.Rule.NormOf<DissolutionNorm>() is null ? charter.MostRepresented(body) : charter.SizeOf(body))
        select Found(
            $"{charter.Name(body)} cannot use clause {quorum.Name} with fewer than {needed} people, but {Turnout(charter, body)}",
            [charter.Name(body)],
            [charter.Said(quorum.Name)]
        );

    private IEnumerable<Finding> OfBodies(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<QuorumNorm>().Where(q => !q.Norm.Adjourned))
        {
            var size = charter.SizeOf(norm.Of);
            var (needed, usual) = (norm.Least.In(size), charter.UsuallyPresent(norm.Of));
            var body = charter.Name(norm.Body);
            if (needed > charter.MostRepresented(norm.Of))
                yield return Found(
                    $"{body} cannot decide with fewer than {needed} people, but {Turnout(charter, norm.Of)}",
                    [body],
                    [charter.Said(name)],
                    charter.NormsOn<QuorumNorm>(norm.Body).FirstOrDefault(q => q.Norm.Adjourned && q.Norm.Body == norm.Body)
                        is { Norm: { } second } again
                    && second.Least.In(charter.SizeOf(second.Of)) <= charter.MostRepresented(second.Of)
                        ? $"It can decide only at the next meeting, called because too few came (clause {again.Name})."
                        : "It can decide nothing, or has to break its own rules."
                );
            else if (2 * needed <= usual)
            {
                var finding = Found(
                    $"{needed} {(needed == 1 ? "person is" : "people are")} enough for {body} to decide, although {usual} {(usual < size ? "usually come" : "belong to it")}",
                    [body],
                    [charter.Said(name)],
                    needed == 1
                        ? "One person who comes alone can decide for all."
                        : $"If no more than {needed} come, {(needed / 2) + 1} votes can decide for all."
                );
                // A third is what many model rules ask for.
                yield return 3 * needed >= usual ? finding with { Severity = Severity.Note } : finding;
            }
        }
    }
}
