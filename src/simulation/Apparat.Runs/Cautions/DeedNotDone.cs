namespace Apparat.Runs;

/// <summary>A deed found no occasion in some runs.</summary>
internal sealed record DeedNotDone : Caution
{
    public override string Id => "deed-not-done";

    public override int Rank => 1;

    public override IEnumerable<Warning> Meet(IAnswer answer) =>
        answer
            .Deeds.Where(d => d.Missed > 0)
            .DistinctBy(d => d.Deed)
            .Select(d => new Warning(
                Id,
                d.Deed,
                d.Text,
                "Those runs count too, so the answer is about trying the deed.",
                "A longer period gives it more occasions."
            ));
}
