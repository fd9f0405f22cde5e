using System.Globalization;
using static Apparat.Game.LegacyLinkMoveKind;

namespace Apparat.Game;

/// <summary>Each value is the letter that stands for it in links, and must not change.</summary>
internal enum LegacyLinkMoveKind
{
    Support = 's',
    Oppose = 'o',
    ForceVote = 'v',
    OfferAlliance = 'a',
    PlacePeople = 'p',
    StayOut = 'n',
}

/// <summary>A move in a link of version 0.2.0. No game offers these any more, but such links still open.</summary>
/// <param name="Kind">The kind of move.</param>
/// <param name="Other">The contender it is about.</param>
/// <param name="Object">The contender whom an alliance is against, or the body from which a vote would remove the other.</param>
internal sealed record LegacyLinkMove(LegacyLinkMoveKind Kind, int Other = 0, int Object = 0)
{
    private string Code => (char)Kind + string.Join('_', new[] { Other, Object }.Take(Numbers));

    private int Numbers =>
        Kind switch
        {
            Support or Oppose => 1,
            ForceVote or OfferAlliance => 2,
            _ => 0,
        };

    /// <summary>The choice for the next round; null if the code is no such move. The simulation also acts for the player, as it did then.</summary>
    public static PlayerChoice? Upgrade(GameProgress game, int chair, string code)
    {
        var (setup, round) = (game.Setup, game.Rounds.Count);
        if (Parse(code, chair, setup) is not { } last || setup.Start.RecordUntil is not null)
            return null;
        var earlier = game.ChoicesOf(chair).Select(choice => Parse(choice.Code, chair, setup)).OfType<LegacyLinkMove>();
        var deeds = Stance([.. earlier, last]).Union([last]).Select(move => move.AsDeed(chair, round, setup));
        return new(last.Code, null, last.Told(setup), [.. deeds]) { NamedDeed = last.AsDeed(chair, round, setup) };
    }

    private static LegacyLinkMove? Parse(string code, int chair, GameSetup setup)
    {
        if (string.IsNullOrEmpty(code) || !Enum.IsDefined((LegacyLinkMoveKind)code[0]))
            return null;
        var numbers = code[1..]
            .Split('_')
            .Select(n => int.TryParse(n, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : 0)
            .ToList();
        var move = new LegacyLinkMove((LegacyLinkMoveKind)code[0], numbers[0], numbers.ElementAtOrDefault(1));
        var fits = move.Kind switch
        {
            Support or Oppose => IsRival(move.Other),
            ForceVote => IsRival(move.Other) && move.Object < setup.Scenario.Charter.Organs.Length,
            OfferAlliance => IsRival(move.Other) && IsRival(move.Object) && move.Other != move.Object,
            _ => true,
        };
        return fits && move.Code == code ? move : null;

        bool IsRival(int person) => person < setup.People.Length && person != chair;
    }

    /// <summary>
    /// The side that a player is on after some moves, and then the offers that stand. Placing people changes nothing. Offers add up for
    /// as long as the player stays against the same rival.
    /// </summary>
    private static LegacyLinkMove[] Stance(IEnumerable<LegacyLinkMove> moves)
    {
        LegacyLinkMove[] stance = [new(StayOut)];
        foreach (var move in moves.Where(m => m.Kind != PlacePeople))
        {
            var side = move.Kind switch
            {
                ForceVote => new(Oppose, move.Other),
                OfferAlliance => new(Oppose, move.Object),
                _ => move,
            };
            stance = side == stance[0] ? stance : [side];
            if (move.Kind == OfferAlliance)
                stance = [.. stance.Except([move]), move];
        }
        return stance;
    }

    private Intervention AsDeed(int chair, int round, GameSetup setup)
    {
        var deed = new Intervention(InterventionKind.StaysNeutral, setup.Id(chair), setup.Rounds[round].From, setup.LastDayOf(round));
        var other = setup.Id(Other);
        return Kind switch
        {
            Support => deed with { Kind = InterventionKind.Supports, Other = other },
            Oppose => deed with { Kind = InterventionKind.Opposes, Other = other },
            ForceVote => deed with { Kind = InterventionKind.Moves, Other = other, Verb = MotionVerb.Remove, Body = new OrganId(Object) },
            OfferAlliance => deed with { Kind = InterventionKind.OffersAlliance, Other = other, Against = setup.Id(Object) },
            PlacePeople => deed with { Kind = InterventionKind.PlacesSupporters },
            _ => deed,
        };
    }

    /// <summary>The move in the past tense, without a subject.</summary>
    private string Told(GameSetup setup) =>
        Kind switch
        {
            Support => $"supported {setup.Name(Other)}",
            Oppose => $"opposed {setup.Name(Other)}",
            ForceVote => $"tried to remove {setup.Name(Other)} {setup.From(new(Object))}",
            OfferAlliance => $"offered {setup.Name(Other)} an alliance against {setup.Name(Object)}",
            PlacePeople => "put supporters forward",
            _ => "stayed out",
        };
}
