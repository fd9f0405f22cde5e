namespace Apparat.Game;

/// <summary>Explains a lost vote by its roll: who voted, and what the player's own supporters did.</summary>
internal static class LostVoteWording
{
    // From this chance on, most people could tell which side would win.
    private const double Foreseen = 0.7;

    /// <summary>The player's side is 1 for the motion and -1 against it.</summary>
    public static string In(GameProgress course, TraceEntry vote, int chair, int side)
    {
        var (setup, lines) = (course.Setup, vote.Roll?.Lines ?? []);
        var before = course.Rounds[^1].Positions.LastOrDefault(p => p.Day < setup.Scenario.Calendar.FirstDayOf(vote.Turn))
            ?? course.Rounds[^1].Positions[0];
        var after = course.Rounds[^1].Positions.SkipWhile(p => p != before).Take(2).Last();
        var members = new MonthTrace(before, after, course.Between(before, after)).AtTheTimeOf(vote, setup.Decisive).Members[
            setup.Decisive.Id
        ];
        var own = members.Where(member => member.Of == chair && member.Person != setup.Id(chair)).ToList();
        var gone = own.FindAll(VotedAgainst);
        var allies = course
            .ChoicesOf(chair)
            .Last()
            .Deeds.Where(deed =>
                deed.Kind == InterventionKind.OffersAlliance
                && course.ResultOf(deed) is { Occasions: > 0, Obstacle: not Obstacle.Abandoned }
            )
            .Select(deed => setup.PlaceOf(deed.Other))
            .ToList();
        var sentences = new List<string>();
        if (side > 0 && vote.UnearnedSteps > 0)
            sentences.Add($"{setup.Scenario[vote.Person].Name} had too few offences to deserve this, and others feared being next.");
        else if (gone.Count > 0 && (side > 0 ? 1 - vote.Forecast : vote.Forecast) >= Foreseen)
            sentences.Add("Your cause looked lost, and people fear being seen on the losing side.");
        else if (2 * gone.Count > own.Count)
            sentences.Add("Loyalty to you counted for less than their other ties and their careers.");
        sentences.Add(Count(own, gone));
        if (members.Count(member => allies.Contains(member.Of) && VotedAgainst(member)) is > 0 and var others)
            sentences.Add($"Of your allies' votes, {others} went to the other side.");
        if (vote.Organ != setup.Decisive.Id && vote.Yes + vote.No > members.Length)
            sentences.Add($"{Writing.Capital(setup.Scenario.Charter[vote.Organ].NameInText)} has more voters than the board shows.");
        return string.Join(' ', sentences);

        bool VotedAgainst(Supporter member) => lines.Any(line => line.Voter == member.Person && (side > 0 ? line.No : line.Yes) > 0);
    }

    private static string Count(List<Supporter> own, List<Supporter> gone) =>
        own.Count == 0 ? "You had no supporters to call on."
        : gone.Count == 0 ? "None of your supporters deserted, but they were too few."
        : $"Besides yourself you had {Writing.Count(own.Count, "supporter")}, and {gone.Count} voted against you ({gone.Count(member => !member.IsFirm)} soft).";
}
