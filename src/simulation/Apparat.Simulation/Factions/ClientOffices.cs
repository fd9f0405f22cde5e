namespace Apparat.Simulation;

/// <summary>Which leader an office serves while one of their clients holds it. That is settled when a turn begins, and holds for the turn.</summary>
internal sealed class ClientOffices(
    CompiledScenario compiled,
    ChangeCounters revision,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    Population population,
    Situation scene
)
{
    private readonly (uint Patron, double Share)[] _serves = new (uint, double)[compiled.Organs.Length];

    private readonly int[] _powerful =
    [
        .. compiled.Influences.Where(i => LeaderPowerOverOrgans.Counts(i.Hold)).Select(i => i.From).Distinct(),
    ];

    // The share for a wholly loyal client.
    private double _fullShare;

    /// <summary>The bit of the leader whom an organ's holder serves, and the share of its powers that lies with that leader; else nothing.</summary>
    public (uint Patron, double Share) Of(int organ) => (_serves[organ].Patron & population.ActiveHeads, _serves[organ].Share);

    public void Reset()
    {
        Array.Clear(_serves);
        _fullShare = 0;
        foreach (var bond in compiled.Bonds)
            _fullShare = Math.Max(_fullShare, bond.PatronsShareOfOffice(scene));
    }

    public void BeginTurn()
    {
        if (_fullShare <= 0)
            return;
        foreach (var organ in _powerful)
        {
            var serves = Served(officers.ActorOf(organ));
            if (serves == _serves[organ])
                continue;
            _serves[organ] = serves;
            revision.PowersChanged();
        }
    }

    private (uint Patron, double Share) Served(int holder)
    {
        if (holder < 0 || compiled.HeadNumber(new(holder)) >= 0 || !population.IsActive(holder))
            return default;
        return loyalties.CreditOf(holder, out var tie) is >= 0 and var patron ? (1u << patron, Math.Min(1, _fullShare * tie)) : default;
    }
}
