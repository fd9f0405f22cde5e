namespace Apparat.Linting;

/// <summary>A person appointed to a vacancy stays for the whole term, because no clause ends the appointment earlier.</summary>
internal sealed class ActingWithoutLimit : LintRule
{
    // For how many months acting officers usually may serve: 210 days in the United States, 5 U.S.C. 3346.
    private const int Usual = 7;

    public override string Id => "TEN003";

    public override string Title => "temporary appointments without a time limit";

    public override LintCategory Category => LintCategory.Tenure;

    public override string Source => "O'Connell 2020, \"Actings\"";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from casual in charter.Casual
        where !casual.Rule.Tails.Any(t => t.Ends is not null)
        let stay = CaptureTime.LongestStay(charter.Graph, charter.Charter[casual.Target])
        where stay is null || stay > Math.Max(Usual, NextElection(charter, casual.Target) ?? 0)
        select Found(
            $"Anyone appointed to a vacancy in {charter.Name(casual.Target)} stays for the rest of the term",
            [charter.Name(casual.Target)],
            [charter.Said(casual.Name)],
            stay is { } months ? $"That can be up to {months} months." : "No term is set, so that has no end."
        );

    // Months until the electors meet again.
    private static int? NextElection(LintContext charter, OrganId target) =>
        charter
            .Rules.Select(r => r.Rule)
            .OfType<SelectionRule>()
            .Where(r => !r.OnlyVacancies && r.Fills.Contains(target) && r.Electors is not null)
            .Select(r => CaptureTime.Rhythm(charter.Charter[charter.Graph.WhoMeets(r.Electors!.Value)].Meets))
            .Min();
}
