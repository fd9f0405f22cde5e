namespace Apparat.Simulation;

/// <summary>The police silence the leaders of a condemned faction, and exile those who are expelled.</summary>
internal sealed class Police(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    LoyaltyTable loyalties,
    AllianceState blocs,
    BranchMembership membership,
    ConflictMemory struggle,
    SettledQuestionsAndBans precedents,
    WorldEdit editor
)
{
    private static readonly Purpose Exiling = Purpose.Of("exiled by the police");

    private readonly (PolicePower Effect, CompiledRule Rule)[] _forces =
    [
        .. compiled.EffectsBy<PolicePower>(p => p.Body).SelectMany(f => f),
    ];

    // How far each head is kept from canvassing in this turn.
    private readonly double[] _silenced = new double[compiled.HeadCount];

    // A bit per head whom they have ever silenced.
    private uint _known;

    public bool IsUsed => _forces.Length > 0;

    public void Reset()
    {
        Array.Clear(_silenced);
        _known = 0;
    }

    /// <summary>The part of some leaders' canvassing that the police let pass, in [0,1].</summary>
    public double Allow(ReadOnlySpan<PersonId> leaders)
    {
        var silenced = 0.0;
        foreach (var leader in leaders)
            silenced += _silenced[compiled.HeadNumber(leader)];
        return silenced == 0 ? 1 : 1 - (silenced / leaders.Length);
    }

    public void Run()
    {
        Array.Clear(_silenced);
        if (clock.IsReplaying)
            return;
        foreach (var (force, rule) in _forces)
        {
            for (var head = 0; head < compiled.Contenders && compliance.ShareNow[rule.Provision] > 0; head++)
            {
                var standing = population.Standing[compiled.Heads[head].Index];
                if (standing is not (Standing.Dead or Standing.Exiled) && IsCondemned(head) && !HasMajority(head, force.Body.Index))
                    Silence(head, force, rule);
                if (standing == Standing.Expelled && !struggle.Recants(head))
                    ConsiderExile(compiled.Heads[head], force, rule);
            }
        }
    }

    private bool IsCondemned(int head) => double.IsFinite(struggle.SinceInFaction(head)) && precedents.IsBanEnforced();

    // A leader's allies and their clients count too.
    private bool HasMajority(int head, int body)
    {
        var camp = blocs.Side[head] == AllianceSide.Bloc ? blocs.Members(AllianceSide.Bloc) : 1u << head;
        var (own, all) = (0, 0);
        foreach (var seat in compiled.MemberSeats[body])
        {
            if (seats.Holder[seat] is not (>= 0 and var member))
                continue;
            all++;
            own += loyalties.PatronOf(member) is >= 0 and var patron && (camp >> patron & 1) != 0 ? 1 : 0;
        }
        return 2 * own > all;
    }

    private void Silence(int head, PolicePower force, CompiledRule rule)
    {
        compliance.Use(rule.Provision);
        var (leader, share) = (compiled.Heads[head], compliance.ShareNow[rule.Provision]);
        if ((_known >> head & 1) == 0)
        {
            _known |= 1u << head;
            journal.Note(FingerprintEventKind.Silenced, compiled.PersonKey[leader.Index], 0);
            journal.Tell(
                new(new(clock.Turn), TraceKind.Policed, leader, PersonId.None, force.Body, rule.Clause, membership.LeaningTo(head))
            );
        }
        _silenced[head] = Math.Max(_silenced[head], share);
        membership.FallAway(head, share * draws[force.Drift]);
    }

    private void ConsiderExile(PersonId leader, PolicePower force, CompiledRule rule)
    {
        compliance.Use(rule.Provision);
        var chance = compliance.ShareNow[rule.Provision] * draws[force.Exile];
        if (!draws.Chance.Happens(chance, Exiling, compiled.PersonKey[leader.Index], clock.Moment))
            return;
        journal.Means = rule.Clause;
        editor.Stand(leader, Standing.Exiled);
        journal.Means = default;
    }
}
