namespace Apparat.Runs;

/// <summary>Which leaders a chronicle has so far shown as allies, and which as enemies.</summary>
internal sealed class LeaderRelations
{
    private readonly HashSet<(PersonId Member, PersonId Target)> _enmities = [];
    private readonly HashSet<(PersonId One, PersonId Other)> _friendships = [];

    public void AddAllies(List<PersonId> side) => _friendships.UnionWith(side.SelectMany(_ => side, (one, other) => (one, other)));

    /// <returns>Whether the enmity is new.</returns>
    public bool AddEnmity(PersonId member, PersonId target) => _enmities.Add((member, target));

    public bool WereAllies(PersonId one, PersonId other) => _friendships.Contains((one, other));

    public bool WereEnemies(PersonId one, PersonId other) => _enmities.Contains((one, other)) || _enmities.Contains((other, one));
}
