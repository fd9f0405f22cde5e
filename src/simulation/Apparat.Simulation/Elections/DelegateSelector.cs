namespace Apparat.Simulation;

/// <summary>Branches send their delegates to a congress.</summary>
internal sealed class DelegateSelector(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    SeatTable seats,
    LoyaltyTable loyalties,
    ElectorClasses electorClasses,
    BranchMembership membership,
    DocumentsHeardInPart hearsay
)
{
    private static readonly Purpose Delegates = Purpose.Of("delegates");

    private readonly double[] _strength = new double[compiled.HeadCount];
    private readonly double[] _lots = new double[compiled.HeadCount + 1];

    // The first class of those whom no leader sent.
    private int Free => compiled.HeadCount + 1;

    /// <summary>Sends the delegates of every branch, the provision's share of them led by the branch's leader, the others as members lean.</summary>
    public void Send(OrganId leaders, OrganId body, Provision by, bool byLot)
    {
        var o = body.Index;
        var provision = compiled.ProvisionOf(by);
        var share = provision < 0 ? 1 : compliance.ShareNow[provision];
        if (share > 0)
            compliance.Use(provision);
        var counts = electorClasses.Counts(o);
        counts.Clear();
        var all = 0.0;
        foreach (var m in membership.BranchMembers)
            all += m;
        double reached = 0;
        var sent = 0;
        var at = compiled.ClassOffset[o];
        electorClasses.Forget(at, compiled.Classes);
        hearsay.Forget(at, compiled.Classes);
        electorClasses.FollowInTurn(at);
        electorClasses.FollowInTurn(at + Free);
        Array.Clear(_strength);
        for (var b = 0; b < membership.BranchMembers.Length; b++)
        {
            reached += membership.BranchMembers[b];
            var n = (int)Math.Round(seats.Size[o] * reached / all) - sent;
            sent += n;
            var leader = b < compiled.SeatsOf(leaders.Index) ? seats.Holder[compiled.SeatOffset[leaders.Index] + b] : -1;
            if (n == 0)
            {
                Note(b, leader, led: 0, free: []);
                continue;
            }
            draws.Chance.Opens(Delegates, Key.Mix(compiled.Scenario.Cast.Branches[b].Key, compiled.Organs[o].Key), clock.Moment, 0, _lots);
            var led = leader < 0 || byLot ? 0 : Chance.Binomial(n, share, _lots[0]);
            if (led > 0)
            {
                var h = loyalties.PatronOf(leader);
                counts[h < 0 ? compiled.HeadCount : h] += led;
                if (h >= 0)
                    _strength[h] += led * loyalties.LoyaltyTo(leader, h);
            }
            var leaning = membership.Leaning.AsSpan(b * compiled.HeadCount, compiled.HeadCount);
            SendFreely(n - led, leaning, counts[Free..]);
            if (journal.Delegations is not null)
            {
                // The same lots give the same delegates.
                var free = new int[Free];
                SendFreely(n - led, leaning, free);
                Note(b, leader, led, free);
            }
        }
        for (var h = 0; h < compiled.HeadCount; h++)
        {
            if (counts[h] > 0)
                loyalties.Set(at + h, h, _strength[h] / counts[h]);
        }
        for (var k = 0; k < counts.Length; k++)
            journal.Events.Add((ulong)counts[k]);
        electorClasses.Assembled(o, clock.Turn);
        if (journal.Trace is not null)
            TellDelegates(body, counts);

        void Note(int branch, int leader, int led, int[] free) =>
            journal.Delegations?.Add(new(new(clock.Turn), body, branch, leaders, new(leader), PatronOf(leader), led) { Free = [.. free] });
    }

    private PersonId PatronOf(int leader) =>
        leader >= 0 && loyalties.PatronOf(leader) is >= 0 and var head ? compiled.Heads[head] : PersonId.None;

    // Some delegates as members lean. Few are drawn one by one, many head by head.
    private void SendFreely(int delegates, ReadOnlySpan<double> leaning, Span<int> counts)
    {
        var lots = _lots.AsSpan(1);
        for (var d = 0; d < delegates && delegates <= lots.Length; d++)
        {
            var (h, at) = (0, lots[d]);
            while (h < leaning.Length && at >= leaning[h])
                at -= leaning[h++];
            counts[h]++;
        }
        if (delegates <= lots.Length)
            return;
        var left = 1.0;
        for (var h = 0; h < leaning.Length && delegates > 0; h++)
        {
            if (leaning[h] <= 0)
                continue;
            // Among those who lean to none of the earlier heads.
            var k = Chance.Binomial(delegates, leaning[h] < left ? leaning[h] / left : 1, lots[h]);
            left -= leaning[h];
            counts[h] += k;
            delegates -= k;
        }
        counts[leaning.Length] += delegates;
    }

    private void TellDelegates(OrganId body, ReadOnlySpan<int> counts)
    {
        var turn = new Turn(clock.Turn);
        journal.Tell(new TraceEntry(turn, TraceKind.Met, PersonId.None, PersonId.None, body, default, seats.Size[body.Index]));
        for (var h = 0; h < Free; h++)
        {
            var (led, free) = (counts[h], counts[Free + h]);
            if (led + free == 0)
                continue;
            var head = h < compiled.HeadCount ? compiled.Heads[h] : PersonId.None;
            journal.Tell(new TraceEntry(turn, TraceKind.Sent, head, PersonId.None, body, default, led + free, 0, led, free));
        }
    }
}
