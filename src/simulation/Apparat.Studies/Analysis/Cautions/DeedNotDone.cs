namespace Apparat.Studies;

/// <summary>A deed found no occasion in some runs.</summary>
public sealed record DeedNotDone : Caution
{
    /// <inheritdoc/>
    public override string Id => "deed-not-done";

    /// <inheritdoc/>
    public override int Rank => 1;

    /// <inheritdoc/>
    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        return answer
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
}
