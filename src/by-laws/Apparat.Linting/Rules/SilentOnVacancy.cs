namespace Apparat.Linting;

/// <summary>A vacancy stays open until the electors next meet, which can take a year or more.</summary>
internal sealed class SilentOnVacancy : LintRule
{
    public override string Id => "GAP002";

    public override string Title => "the rules do not say who fills vacancies";

    public override LintCategory Category => LintCategory.Silence;

    public override Severity Severity => Severity.Note;

    public override string Source => "NSW model constitution for associations, casual vacancies";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var casual = charter
            .Rules.Select(r => r.Rule)
            .OfType<SelectionRule>()
            .Where(r => r.OnlyVacancies)
            .SelectMany(r => r.Fills)
            .ToHashSet();
        var empty = charter
            .Rules.Where(r =>
                r.Rule is SelectionRule { OnlyVacancies: false, Electors: { } e } && charter.Charter[e].Meets.EveryMonths >= 12
            )
            .SelectMany(r =>
                ((SelectionRule)r.Rule).Fills.Select(o => (r.Name, Organ: o, Electors: ((SelectionRule)r.Rule).Electors!.Value))
            )
            .Where(x => !casual.Contains(x.Organ) && !charter.Charter[x.Organ].Counted);
        foreach (var group in empty.GroupBy(x => x.Electors))
        {
            var organs = group.Select(x => charter.Name(x.Organ)).Distinct().ToList();
            yield return Found(
                $"Nothing says who fills a vacancy in {string.Join(", ", organs)} before the next meeting of {charter.Name(group.Key)}",
                organs,
                [
                    .. charter.Said(group.Select(x => x.Name)),
                    charter.Missing(group.Key, $"meets every {charter.Charter[group.Key].Meets.EveryMonths} months"),
                ]
            );
        }
    }
}
