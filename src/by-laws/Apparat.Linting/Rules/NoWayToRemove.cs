namespace Apparat.Linting;

/// <summary>Holders stay until their term ends, whatever they do.</summary>
internal sealed class NoWayToRemove : LintRule
{
    public override string Id => "TEN001";

    public override string Title => "nobody can remove the holder";

    public override LintCategory Category => LintCategory.Tenure;

    public override string Source => "Ferejohn 1986, \"electoral control\"";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var organ in charter.FilledOrgans.Where(o => charter.HasTerm(o) && !charter.RemoversOf(o).Any()))
        {
            var finding = Found(
                $"Nobody can remove {(organ.Seats == 1 ? "the holder of" : "people from")} {organ.Name} before the term ends",
                [organ.Name],
                [charter.Missing(organ.Id, "no clause says who may remove")]
            );
            // A term of a year at most ends about as soon as a removal would.
            yield return CaptureTime.Months(charter.Charter, organ) <= 12 ? finding with { Severity = Severity.Note } : finding;
        }
    }
}
