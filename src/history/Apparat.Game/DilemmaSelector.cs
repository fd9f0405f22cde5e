using static Apparat.Model.InterventionKind;

namespace Apparat.Game;

/// <summary>Finds the dilemma that one player faces in the next round: the first that makes sense and leaves a choice.</summary>
internal sealed class DilemmaSelector(GameProgress game, int chair)
{
    private readonly GameSetup _setup = game.Setup;
    private readonly DilemmaRoleResolver _roles = new(game, chair);
    private readonly PersonId _player = game.Setup.Id(chair);
    private readonly DateOnly _until = game.Setup.LastDayOf(game.Rounds.Count);

    // A player who has lost their vote as well as the top has no say left.
    private bool IsInPlay => game.Run.View.IsActive(_player) && (game.HasVote(chair) || !game.HasFallen(chair));

    private bool HasWon =>
        game is { First.Left.Length: > 1, Now.Left: [var last] }
        && (last, game.Now.OfficeHolder, game.Now.MajorityIn(_setup.Decisive)) == (chair, chair, chair);

    // Looking at the offers weighs every motion, so it is put off until a deed needs them.
    private Offer[] Offers => field ??= [.. game.Run.Offers(_player, _until)];

    /// <summary>A dilemma comes back only if no new one fits, and never for a player who has no say left.</summary>
    public OpenDilemma? Deal()
    {
        var faced = _setup.Dilemmas.All.ToLookup(dilemma =>
            !dilemma.Recurs && game.ChoicesOf(chair).Any(choice => choice.Dilemma?.Key == dilemma.Key)
        );
        return faced[false].Concat(IsInPlay ? faced[true] : []).Where(MakesSense).Select(Open).FirstOrDefault(d => d.Options.Length > 1);
    }

    private bool MakesSense(Dilemma dilemma) =>
        dilemma.IsFor(_setup.Name(chair), _setup.Rounds[game.Rounds.Count].From)
        && dilemma.Conditions.All(condition => condition.Holds(game, _roles))
        && _roles.Fit(dilemma.Text, dilemma.Question);

    private OpenDilemma Open(Dilemma dilemma) => Open(dilemma, [.. dilemma.Options.Select(Open).OfType<OpenOption>()]);

    private OpenDilemma Open(Dilemma dilemma, OpenOption[] options) =>
        new(
            dilemma.Key,
            _setup.IsScripted || dilemma.Rounds.Length == 1 || _setup.Rounds[game.Rounds.Count].Text.Length == 0
                ? null
                : Writing.Capital(dilemma.Key),
            _roles.Fill(dilemma.Text),
            _roles.Fill(dilemma.Question),
            options
        )
        {
            IsTriedFirst = !_setup.IsScripted && (dilemma.Rounds.Length > 0 || dilemma.NeedsVotes),
            IsSettled = HasWon || (dilemma.NeedsVotes && !options.Any(HasWeight)),
        };

    // A motion that may pass, or an alliance with half its target's votes. A fifth will do for allies who have half at the top.
    private bool HasWeight(OpenOption option)
    {
        var offers = option.Prospects.Where(p => p is { Deed.Kind: OffersAlliance, IsHopeless: false }).Select(p => p.Deed).ToList();
        var isLeft = game.Now.People[chair].IsLeft;
        return option.Crux is { Deed.Kind: Moves, IsHopeless: false }
            || ((isLeft || game.HasFallen(chair)) && Weighs(_setup.Decisive, isLeft && Weighs(_setup.Prize, 2) ? 5 : 2));

        bool Weighs(Organ body, int times) =>
            offers is [var first, ..]
            && times * (Votes(body, _player) + offers.Sum(o => Votes(body, o.Other))) >= Votes(body, first.Against);

        int Votes(Organ body, PersonId person) => game.Now[body][_setup.PlaceOf(person)!.Value];
    }

    private OpenOption? Open(DilemmaOption option)
    {
        Func<string, DeedProspect?> expect = _setup.IsScripted ? action => UnderScript(action, option) : Prospect;
        var needed = option.Deeds.Select(expect).ToList();
        if (needed.Contains(null) || !_roles.Fit(option.Label, option.Gain, option.Price))
            return null;
        var all = needed.Concat(option.Also.Select(expect)).OfType<DeedProspect>().DistinctBy(p => p.Deed).ToList();
        DeedProspect[] offers = _setup.IsScripted ? [] : [.. all.Where(p => p.Deed.Kind == OffersAlliance)];
        // A motion that the option can do without is put only if it may pass.
        var prospects =
            from alone in all
            let prospect = alone.Deed.Kind == Moves && offers.Length > 0 ? Backed(alone, offers) : alone
            where needed.Contains(alone) || prospect is not { Deed.Kind: Moves, IsHopeless: true }
            // Today's odds say nothing of a motion that waits for a vote on policy.
            let waits = alone.Deed.From > game.Run.Today && all.Exists(p => p.Deed.Kind == Proposes)
            select waits ? new(alone.Deed) : prospect;
        return new(option.Key, option.Kind, _roles.Fill(option.Label), _roles.Fill(option.Gain), _roles.Fill(option.Price), [.. prospects]);
    }

    // The mean over all the ways in which the offers may be answered. Where nobody can tell, a yes is as likely as a no.
    private DeedProspect Backed(DeedProspect motion, DeedProspect[] offers)
    {
        return motion with { Chance = Mean(offers, []), WithAllies = Mean([], [.. offers.Select(offer => offer.Deed.Other)]) };

        double? Mean(DeedProspect[] open, PersonId[] allies)
        {
            if (open is not [var offer, .. var rest])
                return game.Run.ChanceWith(motion.Deed, allies);
            var yes = offer.Chance ?? 0.5;
            return (yes * Mean(rest, [.. allies, offer.Deed.Other])) + ((1 - yes) * Mean(rest, allies));
        }
    }

    private Intervention? Read(string action) => _roles.Fit(action) ? game.InNextRound(_player, _roles.Fill(action)) : null;

    // The sides change with each round of a script, so today's odds say nothing. An option that is shown gets those of its day.
    private DeedProspect? UnderScript(string action, DilemmaOption option) =>
        Read(action) switch
        {
            { Kind: OffersAlliance } offer when !IsVoter(offer.Other) => null,
            { Kind: OffersAlliance } offer when game.IsPlayer(offer.Other) => new(offer),
            { Kind: OffersAlliance } offer => new(offer, SharesTarget(offer) ? 1 : option.ChanceOfYes),
            { Kind: Moves, Other.IsNone: false, Body: { } body } motion when !game.Run.View.Sits(motion.Other, body) => null,
            { Kind: Moves or Proposes or PlacesSupporters } deed => IsInPlay ? new(deed) : null,
            _ => Prospect(action),
        };

    private bool SharesTarget(Intervention offer) =>
        game.Now.People[_setup.PlaceOf(offer.Other)!.Value].Against == _setup.PlaceOf(offer.Against);

    private bool IsVoter(PersonId person) => _setup.PlaceOf(person) is { } place && game.HasVote(place);

    // Null if the deed is not possible now.
    private DeedProspect? Prospect(string action)
    {
        if (Read(action) is not { } deed)
            return null;
        var view = game.Run.View;
        if (deed.Kind == Recants)
            return view.StandingOf(_player) == Standing.Expelled ? new(deed) : null;
        if (!IsInPlay || (!deed.Other.IsNone && !view.IsActive(deed.Other)))
            return null;
        if (deed is { Kind: VotesToElect, Body: { } body } && body == _setup.Office?.Id && !game.Run.IsEligible(deed.Other, body))
            return null;
        if (deed is { Kind: Proposes, Topic.Document: null })
            return Offers.Any(offer => offer.Deed.Kind == Proposes) ? new(deed) : null;
        if (deed.Kind is not (Moves or OffersAlliance or PlacesSupporters))
            return new(deed);
        if (deed is { Kind: Moves, Other.IsNone: true })
            return game.Run.ChanceWith(deed, []) is { } chance ? new(deed, chance) : null;
        return (deed.Kind, Offers.FirstOrDefault(offer => Covers(offer.Deed, deed))) switch
        {
            (_, null) => null,
            // Offers come likeliest first. That one is put, since its chance is the one that the player sees.
            (Moves, var motion) => new(deed with { Verb = motion.Deed.Verb, Body = motion.Deed.Body }, motion.Chance),
            (OffersAlliance, { Chance: { } yes }) when !game.IsPlayer(deed.Other) => new(deed, WasRefused(deed) ? 0 : yes, Doubt(deed)),
            _ => new(deed),
        };
    }

    // Asking again helps only if the reasons have changed, as when the person has since turned against the target.
    private bool WasRefused(Intervention offer) =>
        !SharesTarget(offer)
        && game.ChoicesOf(chair)
            .LastOrDefault()
            ?.Deeds.Any(deed => Covers(deed, offer) && game.ResultOf(deed).Obstacle == Obstacle.Declined) == true;

    private static bool Covers(Intervention offered, Intervention deed) =>
        (offered.Kind, offered.Other, offered.Against) == (deed.Kind, deed.Other, deed.Against)
        && (deed.Kind != Moves || ((deed.Verb ?? offered.Verb) == offered.Verb && (deed.Body ?? offered.Body) == offered.Body));

    // The person asked compares the target with the one who asks: by fear, by friendship and by policy.
    private string Doubt(Intervention offer)
    {
        var (view, asked, target) = (game.Run.View, offer.Other, offer.Against);
        var (name, other) = (_setup.Scenario[asked].Name, _setup.Scenario[target].Name);
        if (SharesTarget(offer))
            return $"{name} is against {other} too, but will not be tied to you.";
        var fears = game.Run.Contenders().First(c => c.Person == asked).Fears;
        if (fears.FirstOrDefault(p => p == _player || p == target, PersonId.None) == _player)
            return $"{name} is more afraid of you than of {other}.";
        if (view.Loyalty(asked, target) > view.Loyalty(asked, _player))
            return $"{name} feels closer to {other} than to you.";
        return Distance(target) < Distance(_player)
            ? $"{name} is more afraid of {other} than of you, but disagrees with you even more on policy."
            : $"{name} is more afraid of {other} than of you, but any alliance is a risk.";

        double Distance(PersonId to) =>
            Enumerable
                .Range(0, _setup.Scenario.Issues.Length)
                .Select(i => view.Position(asked, i) - view.Position(to, i))
                .Sum(gap => gap * gap);
    }
}
