namespace Apparat.Model;

// The hooks of version 0.1. Each answers from the effects of the word; LegacyHookAdapter reads those that a word overrides.
public abstract partial record SelectionRule
{
    /// <summary>The head's own choice for a seat that no tail named anyone for; nobody leaves it empty.</summary>
    protected virtual PersonId Choose(Ballot ballot, Seat seat) => Effect<SeatChoice>()?.Pick(ballot, seat) ?? PersonId.None;

    /// <summary>
    /// Fills the open seats of the ballot: qualifiers name first, then the rule chooses, and seats that are counted together come last.
    /// Qualifiers may refuse the person chosen.
    /// </summary>
    public virtual void Fill(Ballot ballot)
    {
        if (Effect<SeatFilling>() is { } filling)
        {
            filling.Fill(ballot);
            return;
        }

        ElectionCount? together = null;
        for (var i = 0; i < ballot.Open.Length; i++)
        {
            var seat = ballot.Open[i];
            var chosen = PersonId.None;
            foreach (var tail in Tails)
            {
                if (chosen.IsNone)
                    chosen = tail.Names(ballot, seat);
            }
            if (chosen.IsNone && Electors is not null && CountOf(ballot, seat) is { } count)
            {
                together = count;
                ballot.PutTogether(seat);
                continue;
            }
            Install(ballot, seat, chosen.IsNone ? Choose(ballot, seat) : chosen);
        }
        if (together is null)
            return;
        while (ballot.NextElected(Electors!.Value, together, out var seat, out var winner))
            Install(ballot, seat, winner);
    }

    /// <summary>Seats the person chosen, unless a qualifier refuses them.</summary>
    public void Install(Ballot ballot, Seat seat, PersonId chosen)
    {
        foreach (var tail in Tails)
        {
            if (!chosen.IsNone && !tail.Lets(ballot, seat, chosen))
                chosen = PersonId.None;
        }
        ballot.Take(seat, chosen);
    }

    private ElectionCount? CountOf(Ballot ballot, Seat seat)
    {
        foreach (var tail in Tails)
        {
            if (tail.CountsBy is { } count && ballot.Decides(tail, seat))
                return count;
        }
        return null;
    }

    internal Func<Ballot, Seat, PersonId> ChooseHook => Choose;
}
