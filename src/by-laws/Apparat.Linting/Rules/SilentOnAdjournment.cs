namespace Apparat.Linting;

/// <summary>The rules do not say what happens when a meeting misses its quorum.</summary>
internal sealed class SilentOnAdjournment : LintRule
{
    public override string Id => "GAP007";

    public override string Title => "the rules do not say what happens if too few people come";

    public override LintCategory Category => LintCategory.Silence;

    public override Severity Severity => Severity.Note;

    public override string Source => "By-laws of a Scottish statutory board, reconvened quorum";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (
            var (name, _, norm) in charter.Norms<QuorumNorm>().Where(q => !q.Norm.Adjourned && charter.Charter[q.Norm.Of].Count is not null)
        )
        {
            var needed = norm.Least.In(charter.SizeOf(norm.Of));
            // One person always comes, if there is a meeting at all. Organs that hold as many votes as are needed always make up the number.
            if (needed <= 1 || needed <= charter.Meeting(norm.Of, Majority.Simple).Held)
                continue;
            if (!charter.NormsOn<QuorumNorm>(norm.Body).Any(q => q.Norm.Adjourned && q.Norm.Body == norm.Body))
                yield return Found(
                    $"Nothing says what happens if fewer than {needed} come to a meeting of {charter.Name(norm.Body)}",
                    [charter.Name(norm.Body)],
                    [charter.Said(name)]
                );
        }
    }
}
