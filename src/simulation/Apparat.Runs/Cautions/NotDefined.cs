namespace Apparat.Runs;

/// <summary>A probability of necessity or sufficiency has nothing to be counted on.</summary>
internal sealed record NotDefined : Caution
{
    public override string Id => "not-defined";

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.TellsNecessity)
            yield break;
        // One example of each is enough: the tables mark all such cases.
        if (answer.Differences.FirstOrDefault(d => d.Necessity.NecessaryUndefined is not null) is { } never)
            yield return Say(never, $"The probability of necessity (PN) is {never.Necessity.NecessaryUndefined}.");
        if (answer.Differences.FirstOrDefault(d => d.Necessity.SufficientUndefined is not null) is { } always)
            yield return Say(always, $"The probability of sufficiency (PS) is {always.Necessity.SufficientUndefined}.");

        Warning Say(Difference d, string what) =>
            new(
                Id,
                $"{d.Statement}: {d.SecondWorld}",
                what,
                "The runs contain no case on which it could be counted.",
                "Use more runs (--runs)."
            );
    }
}
