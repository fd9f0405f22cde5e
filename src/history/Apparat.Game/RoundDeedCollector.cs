using static Apparat.Model.InterventionKind;

namespace Apparat.Game;

/// <summary>What some leaders do when nobody plays them.</summary>
/// <param name="Rounds">The first days of the rounds in which it holds; none for every round.</param>
/// <param name="Leaders">Who does it.</param>
/// <param name="Conditions">How the run must stand, and what must have been decided in this round.</param>
/// <param name="Deeds">The deeds, without their subject.</param>
/// <param name="Why">What the news gives as their reason.</param>
/// <param name="Motive">Their reason, for a player who asks about a vote.</param>
internal sealed record UnplayedLeaderScript(
    DateOnly[] Rounds,
    PersonId[] Leaders,
    Precondition[] Conditions,
    string[] Deeds,
    string Why,
    string Motive
);

/// <summary>The deeds of one round: those of the players, and what the script has the other leaders do about them.</summary>
internal sealed class RoundDeedCollector
{
    private static readonly ulong Answer = Key.Of("answer to an offer");

    private readonly GameProgress _game;
    private readonly GameSetup _setup;
    private readonly List<Intervention> _deeds;
    private readonly HashSet<(PersonId Asked, PersonId Against)> _refusals = [];

    public RoundDeedCollector(GameProgress game, PlayerChoice[] choices)
    {
        (_game, _setup, _deeds) = (game, game.Setup, [.. PlayerChoice.DeedsOf(choices)]);
        var players = game.Chairs.Where((_, i) => choices[i].Code != PlayerChoice.LeftToModel).Select(_setup.Id);
        var others = _setup.Scenario.Cast.Heads.Except(players).ToList();
        var offers = choices.SelectMany(choice => choice.Option?.Prospects ?? []).Where(p => p.Deed.Kind == OffersAlliance);
        foreach (var offer in offers.Where(offer => others.Contains(offer.Deed.Other)))
            AnswerOffer(offer);
        var today = _setup.Rounds[game.Rounds.Count].From;
        foreach (var entry in _setup.Dilemmas.Script.Where(entry => entry.Rounds.Length == 0 || entry.Rounds.Contains(today)))
        {
            foreach (var leader in entry.Leaders.Intersect(others))
                Follow(entry, leader);
        }
        _deeds.InsertRange(0, [.. others.SelectMany(HoldingBack)]);
    }

    /// <summary>A leader's side must be known before a supporter can follow it.</summary>
    public Intervention[] Deeds => [.. _deeds.OrderBy(deed => deed.Kind == Supports)];

    /// <summary>The script's reason for each deed that has one.</summary>
    public Dictionary<Intervention, string> Reasons { get; } = [];

    /// <summary>Why the other leaders do each deed, for a player who asks.</summary>
    public Dictionary<Intervention, string> Motives { get; } = [];

    private static bool IsSide(Intervention deed) => deed.Kind is Supports or Opposes or StaysNeutral;

    private bool HasSide(PersonId leader) => _deeds.Exists(deed => deed.Person == leader && IsSide(deed));

    // One draw a round, so that all who are asked together answer alike.
    private void AnswerOffer(DeedProspect offer)
    {
        const int Lots = 1000;
        var (deed, run) = (offer.Deed, Key.Mix(_game.Seed, (ulong)_game.Luck));
        if (Key.Mix(Key.Mix(run, Answer), (ulong)_game.Rounds.Count) % Lots >= Lots * offer.Chance)
        {
            _refusals.Add((deed.Other, deed.Against));
            return;
        }
        var side = new Intervention(Opposes, deed.Other, deed.From, deed.Until) { Other = deed.Against };
        var pact = deed with { Kind = Allies, Person = deed.Other, Other = deed.Person };
        Add([side, pact], $"{_setup.Scenario[deed.Other].Name} accepted {_setup.Scenario[deed.Person].Name}'s offer of an alliance.");
    }

    private void Add(List<Intervention> deeds, string motive)
    {
        _deeds.AddRange(deeds);
        foreach (var deed in deeds)
            Motives[deed] = motive;
    }

    // A leader keeps the first side that they take in a round.
    private void Follow(UnplayedLeaderScript entry, PersonId leader)
    {
        var roles = new DilemmaRoleResolver(_game, _setup.PlaceOf(leader));
        if (!roles.Fit(entry.Deeds) || !entry.Conditions.All(condition => condition.Holds(_game, roles, _deeds)))
            return;
        var deeds = entry.Deeds.Select(action => _game.InNextRound(leader, roles.Fill(action))).OfType<Intervention>().ToList();
        var goesBackOnRefusal = deeds.Exists(deed => deed.Kind == Opposes && _refusals.Contains((leader, deed.Other)));
        if (goesBackOnRefusal || (deeds.Exists(IsSide) && HasSide(leader)))
            return;
        deeds.RemoveAll(IsMovedAlready);
        Add(deeds, roles.Fill(entry.Motive));
        // The reason goes with the first deed, and with every motion.
        foreach (var deed in deeds.Where((deed, place) => place == 0 || deed.Kind is Moves or Proposes))
            Reasons[deed] = roles.Fill(entry.Why);
    }

    private bool IsMovedAlready(Intervention motion) =>
        _deeds.Exists(deed =>
            deed.Kind == Moves && (deed.Kind, deed.Verb, deed.Other, deed.Body) == (motion.Kind, motion.Verb, motion.Other, motion.Body)
        );

    // The model starts nothing for a leader, and gives them no side.
    private IEnumerable<Intervention> HoldingBack(PersonId leader)
    {
        var passive = new Intervention(TakesNoInitiative, leader, _game.Run.Today, _setup.LastDayOf(_game.Rounds.Count));
        return HasSide(leader) ? [passive] : [passive, passive with { Kind = StaysNeutral }];
    }
}
