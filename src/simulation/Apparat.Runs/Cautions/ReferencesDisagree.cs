namespace Apparat.Runs;

/// <summary>The answer depends, by more than chance explains, on what replaces the removed rules.</summary>
internal sealed record ReferencesDisagree : Caution
{
    public override string Id => "references-disagree";

    public override int Rank => 3;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        foreach (var (name, first, second) in answer.UnderBothReferences.Where(x => x.First.IsDefined && x.Second.IsDefined))
        {
            // Shared random draws make the two depend on each other; taking them as independent understates the disagreement, never
            // invents it.
            var error = Math.Sqrt((first.StandardError * first.StandardError) + (second.StandardError * second.StandardError));
            if (Math.Abs(first.Value - second.Value) <= 2 * error)
                continue;
            yield return new(
                Id,
                name,
                Invariant(
                    $"The answer depends on what replaces the removed rules: {name} is {100 * first.Value:0.#}% with the first replacement and {100 * second.Value:0.#}% with the second."
                ),
                "The record does not say which replacement would have applied.",
                "Quote both results, with the names of the replacements."
            );
        }
    }
}
