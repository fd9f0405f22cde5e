namespace Apparat.Game;

/// <summary>Who stands for each role of a dilemma, as one player sees the game now. A role may be empty.</summary>
internal sealed class DilemmaRoleResolver
{
    public static readonly string[] All = ["<player>", "<rival>", "<second>", "<third>", "<offender>", "<weakest>"];

    private readonly GameSetup _setup;
    private readonly Dictionary<string, int> _cast;

    public DilemmaRoleResolver(GameProgress game, int? player)
    {
        _setup = game.Setup;
        var (people, votes) = (game.Now.People, game.Now[_setup.Decisive]);
        // Where one post is the prize, the contest is among all who may vote on it.
        var rivals = _setup
            .People.Where(p => p != player && (HasPower(p) || (GameSetup.IsPost(_setup.Prize) && game.HasVote(p))))
            .OrderByDescending(p => (people[p].HasOffice, HasPower(p), votes[p]))
            .ToList();
        // A rival has power, but an ally needs only a vote.
        var others = _setup
            .People.Except(rivals)
            .Where(p => p != player && rivals.Count > 0 && game.HasVote(p))
            .OrderByDescending(p => (people[p].Against == rivals[0], votes[p]));
        _cast = All[1..^2].Zip([.. rivals, .. others]).ToDictionary(StringComparer.Ordinal);
        if (player is { } own)
            _cast[All[0]] = own;
        if (rivals is [.., var weakest])
            _cast[All[^1]] = weakest;
        if (rivals.Count > 1 && rivals.MaxBy(p => people[p].Offences) is var offender && offender != rivals[0])
            _cast[All[^2]] = offender;

        bool HasPower(int p) => people[p].IsLeft || people[p].HasOffice || game.Now.MajorityIn(_setup.Decisive) == p;
    }

    /// <summary>The contender with a role or a name.</summary>
    public int? this[string who] =>
        _cast.TryGetValue(who, out var person) ? person : _setup.People.Cast<int?>().FirstOrDefault(p => _setup.Name(p!.Value) == who);

    /// <summary>Whether every role that some texts name is filled.</summary>
    public bool Fit(params string[] texts) =>
        All.Except(_cast.Keys).All(empty => !texts.Any(text => text.Contains(empty, StringComparison.Ordinal)));

    /// <summary>A text of another run, where nobody knows who had which role.</summary>
    public static string LeaveOpen(string text, string player) =>
        All.Aggregate(text, (filled, role) => filled.Replace(role, role == All[0] ? player : "a rival", StringComparison.Ordinal));

    public string Fill(string text) =>
        _cast.Aggregate(text, (filled, role) => filled.Replace(role.Key, _setup.Name(role.Value), StringComparison.Ordinal));
}
