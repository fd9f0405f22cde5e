namespace Apparat.Game;

/// <summary>What an option mainly does. It gives the icon, and lets a replay choose alike where another dilemma comes up.</summary>
internal enum OptionKind
{
    Fight,
    Ally,
    Appoint,
    Follow,
    Wait,
}

/// <summary>A decision as its file states it. Texts, conditions and deeds may name people by their <see cref="DilemmaRoleResolver"/>.</summary>
/// <param name="Key">Its name in the file.</param>
/// <param name="Rounds">The first days of the rounds in which it may come up; none for any round.</param>
/// <param name="Chairs">The names of those who may face it; none for anyone.</param>
/// <param name="Conditions">How the run must stand.</param>
/// <param name="Text">What is at stake.</param>
/// <param name="Question">What the player is asked.</param>
/// <param name="Options">Of those that make no enemy, the most cautious comes last.</param>
/// <param name="Recurs">Whether it counts as new every time.</param>
/// <param name="NeedsVotes">Whether it is put only to a player who could win a motion or form a strong alliance.</param>
internal sealed record Dilemma(
    string Key,
    DateOnly[] Rounds,
    string[] Chairs,
    Precondition[] Conditions,
    string Text,
    string Question,
    DilemmaOption[] Options,
    bool Recurs,
    bool NeedsVotes
)
{
    public bool IsFor(string chair, DateOnly round) =>
        (Rounds.Length == 0 || Rounds.Contains(round)) && (Chairs.Length == 0 || Chairs.Contains(chair));
}

/// <summary>An option is offered only if all its <paramref name="Deeds"/> are possible. <paramref name="Also"/> are done if they are.</summary>
internal sealed record DilemmaOption(string Key, OptionKind Kind, string Label, string Gain, string Price, string[] Deeds, string[] Also)
{
    /// <summary>How likely leaders who follow a script are to accept its offers.</summary>
    public double ChanceOfYes { get; init; }
}

/// <summary>A dilemma that a player faces now, with the options that the run allows. It has a title unless it was written for the round.</summary>
internal sealed record OpenDilemma(string Key, string? Title, string Text, string Question, OpenOption[] Options)
{
    /// <summary>The player has already won, or cannot get the votes that it needs.</summary>
    public bool IsSettled { get; init; }

    /// <summary>Whether <see cref="GameReplayer.IsWorthAsking"/> may try its options before it is put.</summary>
    public bool IsTriedFirst { get; init; }

    public OpenOption[] Hopeful => Array.FindAll(Options, option => !option.IsHopeless);

    /// <summary>Whether it is worth asking: at least two of its options can come to something, and being bold, where that is offered, is not hopeless.</summary>
    public bool IsLive => !IsSettled && Hopeful.Length > 1 && (Hopeful.Any(option => !option.LiesLow) || Hopeful.Length == Options.Length);

    /// <summary>The last option that makes no enemy, or else the last of all.</summary>
    public OpenOption Cautious => Options.LastOrDefault(option => option.Kind is not (OptionKind.Fight or OptionKind.Ally), Options[^1]);

    /// <summary>What a player does who is not asked: they put supporters forward if any option would, and take nobody's side.</summary>
    public Intervention[] Routine =>
        [.. Options.SelectMany(o => o.Prospects).Select(p => p.Deed).Where(d => d.Kind == InterventionKind.PlacesSupporters).TakeLast(1)];
}

internal sealed record OpenOption(string Key, OptionKind Kind, string Label, string Gain, string Price, DeedProspect[] Prospects)
{
    /// <summary>What the option turns on: its hardest motion, or else its likeliest offer.</summary>
    public DeedProspect? Crux =>
        Prospects.Where(p => p.Deed.Kind == InterventionKind.Moves).MinBy(p => p.Chance)
        ?? Prospects.Where(p => p.Deed.Kind == InterventionKind.OffersAlliance).MaxBy(p => p.Chance ?? 1);

    public bool IsHopeless => Crux?.IsHopeless == true;

    public bool LiesLow => Kind is OptionKind.Follow or OptionKind.Wait && Crux is null;
}

/// <summary>What a player can expect of a deed.</summary>
/// <param name="Chance">That of its motion or offer, as things stand. For a motion it allows for the allies who may join.</param>
/// <param name="Doubt">Why the person asked might refuse.</param>
internal sealed record DeedProspect(Intervention Deed, double? Chance = null, string Doubt = "")
{
    public const double LeastHope = 0.05;

    public bool IsHopeless => Chance < LeastHope;

    /// <summary>The chance of a motion if all whom its option asks for an alliance join; null if it asks nobody.</summary>
    public double? WithAllies { get; init; }
}

/// <summary>A scripted way to play a chair: the first of some options that is offered, and whose motions have a chance.</summary>
internal sealed record ScriptedStrategy(string[] Prefers, double LeastChance)
{
    public OpenOption Pick(OpenDilemma dilemma) =>
        Prefers.SelectMany(key => dilemma.Options.Where(option => option.Key == key)).FirstOrDefault(CanWin) ?? dilemma.Cautious;

    private bool CanWin(OpenOption option) =>
        !option.Prospects.Any(p => p.Deed.Kind == InterventionKind.Moves && (p.WithAllies ?? p.Chance) < LeastChance);
}
