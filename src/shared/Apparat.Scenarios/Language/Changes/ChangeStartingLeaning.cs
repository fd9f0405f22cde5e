namespace Apparat.Scenarios;

/// <summary>In every branch, another share of the members leans to a leader on the first day.</summary>
internal sealed record ChangeStartingLeaning(PersonId Leader, Distribution Share) : Amendment
{
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Cast = scenario.Cast with
            {
                Branches =
                [
                    .. scenario.Cast.Branches.Select(b =>
                        b with
                        {
                            Leanings = [.. b.Leanings.Where(l => l.Head != Leader), (Leader, Share)],
                            OwnLeanings = b.OwnLeanings.Remove(Leader),
                        }
                    ),
                ],
            },
        };

    public override string Describe(Scenario scenario) => $"the starting leaning to {scenario[Leader].Name} is {Share}";

    /// <summary>Reads what follows "the starting leaning to": <c>Ada is 0.4</c>.</summary>
    public static ChangeStartingLeaning? Read(string text, Scenario scenario, ChangeNameResolver terms, Node? node)
    {
        if (
            text.Split(" is ", 2) is not [var who, var value]
            || !DistributionText.TryParse(value, out var share, out _)
            || share.Low < 0
            || share.High > 1
        )
        {
            terms.Complain(node, "A starting leaning needs a person and a share from 0 to 1.", "the starting leaning to <person> is 0.4");
            return null;
        }
        if ((who == "the holder" && scenario.Question is { } question ? question.Holder : terms.Person(who, node)) is not { } leader)
            return null;
        if (!scenario.Cast.Branches.IsEmpty && scenario.Cast.Heads.Contains(leader))
            return new(leader, share);
        terms.Complain(node, $"No members can lean to {scenario[leader].Name}.", "a faction leader in a scenario with branches");
        return null;
    }
}
