namespace Apparat.Studies;

/// <summary>It was cancelled before all runs were finished.</summary>
public sealed record NotFinished : Caution
{
    /// <inheritdoc/>
    public override string Id => "not-finished";

    /// <inheritdoc/>
    public override int Rank => 0;

    /// <inheritdoc/>
    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        if (!answer.IsComplete)
        {
            yield return new(
                Id,
                answer.Title,
                "The calculation was stopped early, so this answer uses only the finished runs.",
                "The ranges are wider, and some parts may be missing.",
                "Run the same command again: finished runs are kept."
            );
        }
    }
}
