namespace Apparat.Linting;

/// <summary>The rules let a body shrink below its quorum before anybody has to fill a seat, or may.</summary>
internal sealed class VacanciesBreakQuorum : LintRule
{
    public override string Id => "MTG009";

    public override string Title => "empty seats can leave a body without its quorum";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "UK model articles for private companies, article 11: fewer directors than the quorum";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, quorum) in charter.Norms<QuorumNorm>().Where(q => !q.Norm.Adjourned && q.Norm.Of == q.Norm.Body))
        {
            var body = charter.Charter[quorum.Body];
            var needed = quorum.Least.In(body.Seats);
            if (needed > body.Seats)
                continue;
            if (body.LeastSeats is { } least && least < quorum.Least.In(least))
                yield return Found(
                    $"{body.Name} may have as few as {least} seats, but needs {needed} people to decide",
                    [body.Name],
                    [charter.Said(name)]
                );
            var filling = charter.Graph.Index.Filling(body.Id).Where(r => r.Head is SelectionRule { ByVirtueOf: null }).ToList();
            if (filling.Exists(r => r.Head is SelectionRule { OnlyVacancies: true }))
                filling.RemoveAll(r => r.Head is SelectionRule { OnlyVacancies: false });
            if (filling.Count > 0 && filling.TrueForAll(r => Left(body, r.Head) < needed))
                yield return Found(
                    $"{body.Name} can be left with {filling.Max(r => Left(body, r.Head))} people and no way to fill a seat, but needs {needed} to decide",
                    [body.Name],
                    charter.Said([name, .. filling.Select(r => r.Name)])
                );
        }
    }

    // The fewest who must be able to act; null if every seat is filled as it falls vacant. A body that fills its own seats does so with one fewer.
    private static int? Left(Organ body, Rule rule) =>
        new[] { body.Seats - rule.NormOf<BatchNorm>()?.Seats + 1, rule.NormOf<TopUpNorm>()?.Members }.Min() is { } waiting
            ? Math.Max(0, rule.Decider == body.Id ? waiting - 1 : waiting)
            : null;
}
