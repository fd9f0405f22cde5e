namespace Apparat.Runs;

/// <summary>Where a leader stands on a motion, as far as its vote shows.</summary>
internal static class PublicStand
{
    /// <summary>1 for it, -1 against it, and 0 if the leader neither moves it, nor is its target, nor votes.</summary>
    public static int Of(PersonId leader, TraceEntry vote)
    {
        if (vote.Move.Kind == MoveKind.Removal && vote.Move.Struck.Contains(leader))
            return -1;
        if (vote.By == leader)
            return 1;
        var own = (vote.Roll?.Lines ?? []).FirstOrDefault(line => line.Voter == leader);
        return own.Side != 0 ? own.Side : Math.Sign(own.Yes - own.No);
    }
}
