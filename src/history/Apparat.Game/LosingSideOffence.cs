using static Apparat.Simulation.SanctionStep;

namespace Apparat.Game;

/// <summary>A contender stood on the losing side of an open vote. It counts twice for the members of a forbidden faction.</summary>
internal sealed record LosingSideOffence(int Person, TraceEntry Vote, int Count)
{
    /// <summary>The offences between two positions. The model counts one affair at a time, so the first defeat is the one.</summary>
    public static IEnumerable<LosingSideOffence> Between(GameProgress course, GameSnapshot before, GameSnapshot after) =>
        from person in course.Setup.People
        let count = after.People[person].Offences - before.People[person].Offences
        where count > 0
        from vote in Defeats(course.Between(before, after), course.Setup.Id(person)).Take(1)
        select new LosingSideOffence(person, vote, count);

    /// <summary>Whether a person has offended, and colleagues would find it fair to take their highest seat.</summary>
    public static bool Expose(PersonState person) => person.Offences > 0 && person.EarnedStep >= NextStep(person);

    /// <summary>What a player's offences may cost them; empty if they have none, or no seat to lose.</summary>
    public static string Warning(GameSetup setup, PersonState player)
    {
        if (player.Offences == 0 || !(player.IsLeft || player.HasSeat))
            return "";
        var vote = $"a vote to remove you {setup.From((player.IsLeft ? setup.Prize : setup.Decisive).Id)} would seem fair";
        return $"You have {OnRecord(player)}. {(Expose(player) ? "Already" : $"With {(int)NextStep(player)},")} {vote}.";
    }

    /// <summary>A player's offences at a fall by a vote and, if they were few, which of its backers feared them most.</summary>
    public static string Behind(GameSetup setup, ContenderDownfall fall, int player)
    {
        var afraid = setup
            .People.Where(p => fall.Before.People[p].Fears == setup.Id(player) && SideOf(setup.Id(p), fall.Vote!.Value) > 0)
            .ToList();
        var fear =
            afraid.Count == 0 || fall.After.People[player].Offences >= (int)LossOfPrize
                ? ""
                : $" {setup.Names(afraid)} saw you as the main threat.";
        var unearned = fall.Vote is { UnearnedSteps: > 0, Second.IsNone: true }
            ? " That was too little to deserve it, but it did not stop the majority."
            : "";
        return $"You had {OnRecord(fall.After.People[player])}.{unearned}{fear}";
    }

    public static bool IsTrial(TraceEntry entry) =>
        entry is { Kind: TraceKind.Voted, By.IsNone: false, Move: { By.Open: true, Kind: MoveKind.Removal or MoveKind.Policy } };

    public static int SideOf(PersonId leader, TraceEntry vote) =>
        (vote.Roll?.Lines ?? []).FirstOrDefault(line => line.Voter == leader).Side;

    public static string OnRecord(PersonState person) =>
        $"{(person.Offences == 0 ? "no offences" : Writing.Count(person.Offences, "offence"))} on record";

    private static SanctionStep NextStep(PersonState person) => person.IsLeft ? LossOfPrize : LossOfVote;

    // A leader can take a side without a seat among the voters. The roll does not show that, so such votes come last.
    private static IEnumerable<TraceEntry> Defeats(List<TraceEntry> entries, PersonId person) =>
        from vote in entries
        where IsTrial(vote)
        let sides = (vote.Roll?.Lines ?? []).Where(line => line.Voter == person).Select(line => line.Side).ToList()
        where !vote.Move.Struck.Contains(person) && (sides.Count == 0 || sides.Contains(vote.Value > 0 ? -1 : 1))
        orderby sides.Count == 0, sides.Count == 0 && vote.Move.Kind == MoveKind.Policy
        select vote;
}
