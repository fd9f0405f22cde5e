using static Apparat.Model.InterventionKind;

namespace Apparat.Game;

/// <summary>What one player did in one round.</summary>
/// <param name="Code">What stands for it in a link.</param>
/// <param name="Option">The option taken; null if it was none of a dilemma's.</param>
/// <param name="Told">The choice in the past tense, without a subject.</param>
/// <param name="Deeds">All that it gives to the model.</param>
internal sealed record PlayerChoice(string Code, OpenOption? Option, string Told, Intervention[] Deeds)
{
    /// <summary>The code for doing nothing.</summary>
    public const string Pass = "pass";

    /// <summary>The code for accepting another player's offer, in place of one's own choice.</summary>
    public const string Accept = "accept";

    /// <summary>The code for a round that the model plays for the player.</summary>
    public const string LeftToModel = "x";

    /// <summary>The code for a round in which a player has no live choice.</summary>
    public const string Unasked = "u";

    public static PlayerChoice ByModel { get; } = new(LeftToModel, null, "let the computer play", []);

    public OpenDilemma? Dilemma { get; init; }

    /// <summary>The deed that its code names, if that names no option of a dilemma. Nothing has checked that the deed is possible.</summary>
    public Intervention? NamedDeed { get; init; }

    /// <summary>False for an option of a link that this run does not offer. Play stops before it.</summary>
    public bool WasOffered { get; init; } = true;

    public bool Places => Deeds.Any(deed => deed.Kind == PlacesSupporters);

    public bool Backs(PersonId person) => Deeds.Any(deed => deed.Kind == Supports && deed.Other == person);

    /// <summary>Takes an option, or does nothing if there is none.</summary>
    public static PlayerChoice Of(GameProgress game, int chair, OpenDilemma? dilemma, OpenOption? option) =>
        new(
            option?.Key ?? Pass,
            option,
            option is null ? "did nothing" : $"chose \"{option.Label}\"",
            Alone(game, chair, [.. option?.Prospects.Select(p => p.Deed) ?? []])
        )
        {
            Dilemma = dilemma,
        };

    /// <summary>Picks an option if the player has a live choice, and else goes on with their routine.</summary>
    public static PlayerChoice IfLive(GameProgress game, int chair, Func<OpenDilemma, OpenOption?> pick) =>
        game.DilemmaOf(chair) is { IsLive: true } dilemma ? Of(game, chair, dilemma, pick(dilemma)) : Routine(game, chair);

    public static PlayerChoice Routine(GameProgress game, int chair)
    {
        var deeds = game.DilemmaOf(chair)?.Routine ?? [];
        return new(Unasked, null, deeds.Length == 0 ? "kept quiet" : "kept quiet, and put supporters forward", Alone(game, chair, deeds));
    }

    /// <summary>The choices of all players for the next round, from their codes.</summary>
    /// <exception cref="RefusedCallException">A code means nothing.</exception>
    public static PlayerChoice[] Read(GameProgress game, string[] codes)
    {
        var own = game.Chairs.Zip(codes, (chair, code) => Read(game, chair, code)).ToArray();
        return [.. game.Chairs.Select((chair, i) => codes[i] == Accept ? Accepting(game, chair, own) : own[i])];
    }

    /// <summary>
    /// The deeds of all players. A later deed overrules an earlier one, so enemies and allies decide no vote on policy, but a position
    /// or a leader does. A choice with a named deed keeps its own order.
    /// </summary>
    public static IEnumerable<Intervention> DeedsOf(PlayerChoice[] choices) =>
        from choice in choices
        from deed in choice.Deeds
        orderby choice.NamedDeed is not null ? 0 : Precedence(deed.Kind)
        select deed;

    private static int Precedence(InterventionKind kind) =>
        kind switch
        {
            TakesNoInitiative or StaysNeutral or Opposes or OffersAlliance => 0,
            Abstains => 1,
            TakesPosition => 2,
            _ => 3,
        };

    private static PlayerChoice Read(GameProgress game, int chair, string code)
    {
        if (code == Unasked)
            return Routine(game, chair);
        if (code is LeftToModel or Pass or Accept)
            return code == LeftToModel ? ByModel : Of(game, chair, null, null);
        if (game.Setup.Dilemmas.OptionKeys.Contains(code))
        {
            var dilemma = game.DilemmaOf(chair);
            return dilemma?.Options.FirstOrDefault(o => o.Key == code) is { } option
                ? Of(game, chair, dilemma, option)
                : Unplayed(game, chair, code, game.Rounds.Count);
        }
        return LegacyLinkMove.Upgrade(game, chair, code) ?? throw GameLink.Damaged();
    }

    /// <summary>A move of a link that play has not reached.</summary>
    /// <exception cref="RefusedCallException">The code means nothing.</exception>
    public static PlayerChoice Unplayed(GameProgress game, int chair, string code, int round) =>
        game.Setup.Dilemmas.OptionKeys.Contains(code)
            ? new(code, null, $"chose \"{LabelOf(game, chair, code, round)}\"", []) { WasOffered = false }
            : Read(game, chair, code) with
            {
                NamedDeed = null,
            };

    // A link does not hold the dilemma. Its code stands for the option that this player came closest to meeting in this round.
    private static string LabelOf(GameProgress game, int chair, string code, int round)
    {
        var (name, day) = (game.Setup.Name(chair), game.Setup.Rounds[round].From);
        var roles = new DilemmaRoleResolver(game, chair);
        var options = game
            .Setup.Dilemmas.All.OrderBy(dilemma => (!dilemma.IsFor(name, day), dilemma.Conditions.Count(c => !c.Holds(game, roles))))
            .SelectMany(dilemma => dilemma.Options);
        return DilemmaRoleResolver.LeaveOpen(options.First(option => option.Key == code).Label, name);
    }

    private static PlayerChoice Accepting(GameProgress game, int chair, PlayerChoice[] others)
    {
        var setup = game.Setup;
        if (others.SelectMany(c => c.Deeds).FirstOrDefault(d => d.Kind == OffersAlliance && d.Other == setup.Id(chair)) is not { } offer)
            return Of(game, chair, null, null) with { Code = Accept };
        var answer = offer with { Person = offer.Other, Other = offer.Person };
        return new(
            Accept,
            null,
            $"joined {setup.Scenario[offer.Person].Name} against {setup.Scenario[offer.Against].Name}",
            Alone(game, chair, [answer])
        );
    }

    // The model starts nothing for the player. A player who names no side takes none, and one who seeks allies opposes their target.
    private static Intervention[] Alone(GameProgress game, int chair, Intervention[] deeds)
    {
        var passive = new Intervention(TakesNoInitiative, game.Setup.Id(chair), game.Run.Today, game.Setup.LastDayOf(game.Rounds.Count));
        Intervention[] side =
            deeds.Any(deed => deed.Kind is Supports or Opposes) ? []
            : deeds.FirstOrDefault(deed => deed.Kind == OffersAlliance) is { } offer
                ? [passive with { Kind = Opposes, Other = offer.Against }]
            : [passive with { Kind = StaysNeutral }];
        Intervention[] silence = game.Setup.VotesOnPolicy ? [passive with { Kind = Abstains, Topic = new() }] : [];
        return [passive, .. side, .. silence, .. deeds];
    }
}
