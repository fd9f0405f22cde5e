namespace Apparat.Linting;

/// <summary>The story of the tellers: one person, or the majority of the body that counts the votes.</summary>
internal static class VoteTellerStory
{
    /// <summary>The story of a count under a provision.</summary>
    public static AttackStory Of(LintContext charter, string provision, CountNorm count)
    {
        var size = charter.SizeOf(count.By);
        var people = Majority.Simple.Needed(size);
        var organ = charter.Charter[count.To];
        var held = new HashSet<int> { charter.Graph[count.To].Index, charter.Graph[count.By].Index };
        return new AttackStory(
            size == 1 ? $"The holder of {charter.Name(count.By)}" : Invariant($"{people} of the {size} people in {charter.Name(count.By)}"),
            new People(people, people, people),
            $"falsify an election to {charter.Name(count.To)}",
            [new AttackStep(CaptureTime.Months(charter.Charter, organ) ?? 0, "they count the votes", provision)],
            [.. CaptureReversalWording.By(charter, held)],
            charter.From
        );
    }
}
