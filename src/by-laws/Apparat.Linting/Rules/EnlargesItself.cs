namespace Apparat.Linting;

/// <summary>A majority that is about to be lost can be kept by adding seats.</summary>
internal sealed class EnlargesItself : LintRule
{
    public override string Id => "CAP005";

    public override string Title => "a body can add seats to itself";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Judicial Procedures Reform Bill of 1937, \"court-packing\"";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, rule) in charter.Rules)
        {
            if (rule is not Power { Resizes: { } target } power || charter.Graph[power.Holder] != charter.Graph[target])
                continue;
            // Where the file caps the size at what it is, there is nothing to add.
            var organ = charter.Charter[target];
            if (organ.IsCapped && organ.MostSeats <= organ.Seats)
                continue;
            var atATime = rule.Tails.Select(t => t.Cap).FirstOrDefault(c => c is not null);
            yield return Found(
                $"{charter.Name(power.Holder)} can add seats to {(power.Holder == target ? "itself" : charter.Name(target))}",
                [charter.Name(power.Holder), charter.Name(target)],
                [charter.Said(name)],
                [
                    .. atATime is { } most ? [$"It can add at most {Writing.Count(most, "seat")} at a time."] : Array.Empty<string>(),
                    .. organ.IsCapped
                        ? [$"It has {organ.Seats} seats and can never have more than {organ.MostSeats}."]
                        : Array.Empty<string>(),
                    .. atATime is null && !organ.IsCapped ? ["No limit is set on how many."] : Array.Empty<string>(),
                ]
            );
        }
    }
}
