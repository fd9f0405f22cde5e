namespace Apparat.Game;

/// <summary>The players' choices in a round, everybody's deeds, and its positions. The first is the one on which the round before ended.</summary>
internal sealed record PlayedRound(PlayerChoice[] Choices, Intervention[] Deeds, GameSnapshot[] Positions)
{
    public GameSnapshot End => Positions[^1];

    public bool IsSkipped => Choices.All(choice => choice.Code == PlayerChoice.Unasked);

    /// <summary>The reasons that a script gives for its deeds.</summary>
    public Dictionary<Intervention, string> Reasons { get; init; } = [];

    /// <inheritdoc cref="RoundDeedCollector.Motives"/>
    public Dictionary<Intervention, string> Motives { get; init; } = [];
}

/// <summary>A game so far. It uses its run until another game starts on that.</summary>
internal sealed class GameProgress
{
    private readonly bool _isWatched;
    private readonly Dictionary<int, OpenDilemma?> _dealt = [];

    /// <summary>Starts a game. One that nobody watches has a trace only if asked, and keeps only the positions that rounds and aims end on.</summary>
    public GameProgress(GameSetup setup, SteeredRun run, ulong seed, int luck, int[] chairs, bool isWatched, bool isTraced = false)
    {
        (Setup, Run, Seed, Luck, Chairs, _isWatched) = (setup, run, seed, luck, chairs, isWatched);
        run.Start(seed, luck, traced: isWatched || isTraced);
        if (setup.Start.RecordUntil is { } day)
            run.AdvanceThrough(day);
        First = GameSnapshot.Of(setup, run, setup.FirstDay, setup.IsScripted ? [.. setup.Scenario.Deeds] : []);
    }

    public GameSetup Setup { get; }

    public SteeredRun Run { get; }

    public ulong Seed { get; }

    public int Luck { get; }

    public int[] Chairs { get; }

    public GameSnapshot First { get; }

    public List<PlayedRound> Rounds { get; } = [];

    public GameSnapshot Now => Rounds is [.., var last] ? last.End : First;

    public GameSnapshot[] Positions => [First, .. Rounds.SelectMany(round => round.Positions.Skip(1))];

    /// <summary>The positions of the last round, or of all the skipped rounds that it ends.</summary>
    public GameSnapshot[] Latest =>
        Rounds is [.., { IsSkipped: false } last]
            ? last.Positions
            : Positions[Array.IndexOf(Positions, Rounds.FindLast(round => !round.IsSkipped)?.End ?? First)..];

    public Intervention[] LastDeeds => Rounds is [.., var last] ? last.Deeds : [];

    /// <summary>Whether the game has stopped because its script has nothing for a world with another office-holder.</summary>
    public bool IsCutShort { get; private set; }

    public bool IsOver => IsCutShort || Rounds.Count == Setup.Rounds.Length;

    private bool HasLeftScript =>
        Setup is { Dilemmas.ScriptEnds: not null, FirstHolder: { } holder } && !Run.View.Sits(Setup.Id(holder), Setup.Office!.Id);

    /// <summary>A person's deed, as far as it falls into the next round; null if it does not, or the rules do not offer it.</summary>
    public Intervention? InNextRound(PersonId person, string action)
    {
        var (first, last) = (Run.Today, Setup.LastDayOf(Rounds.Count));
        if (Setup.Deed($"{Setup.Scenario[person].Name} {action}") is not { } deed || deed.From > last || deed.Until < first)
            return null;
        return deed with { From = deed.From > first ? deed.From : first, Until = deed.Until < last ? deed.Until : last };
    }

    public bool IsPlayer(PersonId person) => Chairs.Any(chair => Setup.Id(chair) == person);

    public IEnumerable<PlayerChoice> ChoicesOf(int chair) => Rounds.Select(round => round.Choices[Array.IndexOf(Chairs, chair)]);

    /// <summary>What a player must decide in the next round; null if nothing is left to them.</summary>
    public OpenDilemma? DilemmaOf(int chair) =>
        _dealt.TryGetValue(chair, out var dilemma) ? dilemma : _dealt[chair] = new DilemmaSelector(this, chair).Deal();

    public bool HasVote(int person) => Run.View.IsActive(Setup.Id(person)) && Run.View.Sits(Setup.Id(person), Setup.Decisive.Id);

    /// <summary>Whether a contender has lost their seat at the top or, if they never had one, that in the decisive body.</summary>
    public bool HasFallen(int person) =>
        Now.People[person] is { IsLeft: false } now
        && Rounds.Select(round => round.End).Prepend(First).Any(p => p.People[person].IsLeft || (p.People[person].HasSeat && !now.HasSeat));

    /// <summary>Plays the next round. A game whose round was cancelled must not be continued.</summary>
    public void Play(PlayerChoice[] choices, CancellationToken cancel)
    {
        var (last, positions) = (Setup.LastDayOf(Rounds.Count), new List<GameSnapshot> { Now });
        var script = Setup.IsScripted ? new RoundDeedCollector(this, choices) : null;
        var deeds = script?.Deeds ?? [.. PlayerChoice.DeedsOf(choices)];
        var daysOfAims = Chairs.SelectMany(chair => PlayerAim.Of(Setup, chair)).Select(aim => aim.Day).ToList();
        foreach (var deed in deeds)
            Run.Do(deed);
        while (!Run.IsOver && Run.Today is var day && day <= last)
        {
            cancel.ThrowIfCancellationRequested();
            Run.Advance();
            if (HasLeftScript)
            {
                IsCutShort = true;
                positions.Add(AtTheFall(positions[^1], GameSnapshot.Of(Setup, Run, day, deeds)));
                break;
            }
            // The board moves month by month, even where the model takes shorter steps.
            var isShown = _isWatched && (Run.Today.Year, Run.Today.Month) != (day.Year, day.Month);
            var mayEndNext = Setup.Dilemmas.ScriptEnds is not null && Array.Exists(deeds, PutsOfficeToVote);
            var isJudged = Run.IsOver || Run.Today > last || daysOfAims.Exists(aim => day <= aim && aim < Run.Today);
            if (isShown || isJudged || mayEndNext)
                positions.Add(GameSnapshot.Of(Setup, Run, day, deeds));
        }
        Rounds.Add(new(choices, deeds, [.. positions]) { Reasons = script?.Reasons ?? [], Motives = script?.Motives ?? [] });
        _dealt.Clear();
    }

    private bool PutsOfficeToVote(Intervention deed) =>
        deed.From == Run.Today && (deed.Kind == InterventionKind.OffersToResign || deed.Body == Setup.Office?.Id);

    // The elections that follow in the same month are no longer part of the game.
    private GameSnapshot AtTheFall(GameSnapshot before, GameSnapshot after)
    {
        var fall = Between(before, after).FindIndex(e => e.Kind == TraceKind.Left && e.Organ == Setup.Office!.Id);
        var holder = Setup.FirstHolder;
        return before with
        {
            Day = after.Day,
            Entries = before.Entries + fall + 1,
            People = [.. before.People.Select((state, person) => person == holder ? after.People[person] : state)],
        };
    }

    public List<TraceEntry> Between(GameSnapshot from, GameSnapshot to) => [.. Run.Entries.Take(from.Entries..to.Entries)];

    /// <summary>The seats on the board that others got thanks to a contender.</summary>
    public int SeatsGiven(int person, IEnumerable<TraceEntry> entries) =>
        entries.Count(e => e.Kind == TraceKind.Placed && e.By == Setup.Id(person) && e.Person != e.By && IsOnBoard(e.Organ));

    public DeedResult ResultOf(Intervention deed) => Run.Results.Last(result => result.Deed == deed);

    private bool IsOnBoard(OrganId body) => Setup.Board.Any(o => o.Id == Setup.Whole(body));
}
