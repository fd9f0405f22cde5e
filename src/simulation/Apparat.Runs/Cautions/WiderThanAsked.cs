namespace Apparat.Runs;

/// <summary>An interval is wider than was asked for.</summary>
internal sealed record WiderThanAsked : Caution
{
    public override string Id => "wider-than-asked";

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (answer.Precision is not { } asked)
            yield break;
        var wide = answer
            .Estimates.Where(e => e.Value.IsDefined && e.Value.HalfWidth > asked)
            .OrderByDescending(e => e.Value.HalfWidth)
            .ToArray();
        if (wide.Length == 0)
            yield break;
        var (widest, value) = wide[0];
        var times = Math.Ceiling((value.HalfWidth / asked * (value.HalfWidth / asked)) - 1e-9);
        yield return new(
            Id,
            string.Join("; ", wide.Select(w => w.Name)),
            Invariant(
                $"{wide.Length} {(wide.Length == 1 ? "result is" : "results are")} less precise than the target of ±{100 * asked:0.#} percentage points. The least precise ({widest}) has ±{100 * value.HalfWidth:0.#}."
            ),
            "A smaller difference could be chance.",
            Invariant($"About {times:0} times as many runs would reach the target.")
        );
    }
}
