namespace Apparat.Studies;

/// <summary>What this page leaves to other commands, with the commands.</summary>
internal static class FurtherCommandsSection
{
    public static Section Of(Scenario scenario, Frame frame) => new("further", "To look further", [new Items([.. Lines(scenario, frame)])]);

    private static IEnumerable<string> Lines(Scenario scenario, Frame frame)
    {
        var name = frame.Named;
        if (frame.Companions is null)
            yield return $"Add turning points, supporters in every body, a newcomer in the office, other offices and rival interpretations to this page: apparat explain {name} --everything";
        if (!scenario.Cards.IsEmpty)
        {
            yield return $"For schools: the question as cards, with an essay plan and a lesson: apparat cards {name}";
            yield return $"A page on which you can switch each card on and off: apparat cards {name} --all --html cards.html";
        }
        var run = scenario.RealSeats is null ? " --run 17" : "";
        yield return $"The story of one run, month by month: apparat tell {name}{run}";
        yield return $"The answer under other model designs: apparat robustness {name}";
        yield return $"When one run was decided: apparat decided {name}{run}";
        yield return $"Which claims about the case are true: apparat claims {name}";
    }
}
