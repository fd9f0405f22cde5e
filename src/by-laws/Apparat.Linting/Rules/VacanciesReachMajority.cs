namespace Apparat.Linting;

/// <summary>More than half of a body can be appointed, one vacancy at a time.</summary>
internal sealed class VacanciesReachMajority : LintRule
{
    public override string Id => "CAP006";

    public override string Title => "a majority can be appointed to vacancies";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "NSW model constitution for associations, casual vacancies";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        // What one clause says of several parts of a body counts together, against the majority of the whole.
        foreach (
            var parts in charter.Casual.GroupBy(c =>
                (charter.Said(c.Name).Clause, c.Rule.Decider, Body: charter.Charter[c.Target].PartOf ?? c.Target)
            )
        )
        {
            var (rule, target) = (parts.First().Rule, parts.Key.Body);
            var seats = charter.Charter[target].Seats;
            // An office of one seat has no majority to be reached.
            if (seats == 1)
                continue;
            var majority = Majority.Simple.Needed(seats);
            var cap = rule.Tails.Select(t => t.Cap).FirstOrDefault(c => c is not null);
            if (parts.Sum(p => new[] { charter.SizeOf(p.Target), cap, p.Rule.NormOf<TopUpNorm>()?.Members }.Min()) < majority)
                continue;
            var caretakers = rule.Tails.Any(t => t.Ends is not null);
            var finding = Found(
                $"A majority of {charter.Name(target)} ({majority} of {seats} seats) could be appointed to vacancies without any election",
                [charter.Name(target)],
                charter.Said(parts.Select(p => p.Name)),
                cap is { } most ? $"Up to {most} can be appointed at a time." : "No limit is set on how many at a time."
            );
            yield return caretakers ? finding with { Severity = Severity.Note } : finding;
        }
    }
}
