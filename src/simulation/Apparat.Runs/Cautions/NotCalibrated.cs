namespace Apparat.Runs;

/// <summary>The parameters come from assumed ranges and were not fitted to real data.</summary>
internal sealed record NotCalibrated : Caution
{
    public override string Id => "not-calibrated";

    public override int Rank => 0;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.IsCalibrated)
        {
            yield return new(
                Id,
                answer.Title,
                answer.HasFit
                    ? "These results follow from assumed inputs, because the fit to real data fails its checks."
                    : "These results follow from assumed inputs; the model has not been fitted to real data.",
                "They show what the assumptions imply, not what is known about the real case.",
                "Change an assumed range in the scenario to see how much depends on it."
            );
        }
    }
}
