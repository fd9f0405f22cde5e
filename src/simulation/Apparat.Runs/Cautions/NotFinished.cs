namespace Apparat.Runs;

/// <summary>It was cancelled before all runs were finished.</summary>
internal sealed record NotFinished : Caution
{
    public override string Id => "not-finished";

    public override int Rank => 0;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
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
