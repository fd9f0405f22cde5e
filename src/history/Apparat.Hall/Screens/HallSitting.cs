using System.Globalization;

namespace Apparat.Hall;

/// <summary>Words that cannot be played now. The message says why.</summary>
internal sealed class HallMoveException(string message) : Exception(message);

/// <param name="IsCopied">The player asked for the real moves.</param>
internal sealed record HallTurn(PlayedChapter Played, bool IsCopied = false);

internal enum HallStage
{
    Plan,
    Count,
    WhatIf,
    Doubt,
    Verdict,
    Last,
}

/// <summary>Where a player is in a game. It follows from their moves alone, so those are all that is ever kept.</summary>
internal sealed record HallSitting(HallSolver Solver, HallPosition Position)
{
    public const string Vote = "vote";
    public const string Next = "next";
    public const string Undo = "undo";
    public const string Retry = "retry";
    public const string Real = "real";
    public const string RealPosition = "real position";
    public const string Back = "back";
    public const string Try = "try";
    public const string Anyway = "anyway";
    public const string Verdict = "verdict";

    public static readonly ImmutableArray<string> Verdicts = ["Hardly at all", "A little", "Part of the way", "A long way", "All the way"];

    public HallGame Game => Solver.Game;

    public HallStage Stage { get; private init; }

    /// <summary>The chapters that have been won and left.</summary>
    public ImmutableArray<HallTurn> Past { get; private init; } = [];

    public ImmutableArray<HallMove> Made { get; private init; } = [];

    /// <summary>This chapter's last vote. After a defeat it stays until the next one.</summary>
    public HallTurn? Counted { get; private init; }

    /// <summary>The places of the what-ifs that have been tried, the latest last.</summary>
    public ImmutableArray<int> Tried { get; private init; } = [];

    public int? BackedAnyway { get; private init; }

    /// <summary>A place in <see cref="Verdicts"/>.</summary>
    public int? OwnVerdict { get; private init; }

    /// <summary>The last move has put the real chapters in place of the player's own.</summary>
    public bool IsReset { get; private init; }

    public bool HasWonAll => Position.IsEnd || (Stage == HallStage.Count && Counted!.Played is { IsWon: true, Next.IsEnd: true });

    public static HallSitting Begin(HallSolver solver) => new(solver, HallPosition.Start(solver.Game));

    /// <summary>The shortest moves that lead here.</summary>
    public IEnumerable<string> Moves()
    {
        List<string> moves = [.. Past.SelectMany(turn => WordsOf(turn).Append(Next))];
        moves.AddRange(Stage == HallStage.Count ? WordsOf(Counted!) : Made.Select(move => move.Words));
        foreach (var stage in Ending().Where(stage => stage <= Stage))
        {
            string? leave = stage == Stage ? null : Next;
            string?[] there = stage switch
            {
                HallStage.WhatIf => [.. Tried.Select(tried => Numbered(Try, tried + 1)), leave],
                HallStage.Doubt => [BackedAnyway is { } dots ? Numbered(Anyway, dots) : null, leave],
                HallStage.Verdict => [OwnVerdict is { } own ? Numbered(Verdict, own + 1) : null, leave],
                _ => [],
            };
            moves.AddRange(there.OfType<string>());
        }
        return moves;
    }

    public static string Numbered(string word, int number) => Invariant($"{word} {number}");

    public bool IsHopeless(CancellationToken cancel) => Stage == HallStage.Plan && !Solver.CanWin(Position, Position.Index, cancel);

    /// <summary>The latest chapter from whose start this one could still be won. The real moves show that the first is one.</summary>
    public HallPosition LastChance(CancellationToken cancel) =>
        Past.Select(turn => turn.Played.Start).Reverse().First(start => Solver.CanWin(start, Position.Index, cancel));

    /// <exception cref="HallMoveException">These words cannot be played now.</exception>
    public HallSitting Play(string move, CancellationToken cancel)
    {
        var (now, words) = (this with { IsReset = false }, HallMoveReader.WordsOf(move));
        return Stage switch
        {
            HallStage.Plan => now.Plan(move, string.Join(' ', words), cancel),
            HallStage.Count => now.AfterTheVote(move, string.Join(' ', words), cancel),
            _ => now.InTheEnding(words),
        };
    }

    /// <summary>Leaves a count: for the next chapter after a victory, or for another try.</summary>
    public HallSitting Onward() =>
        Counted!.Played.IsWon ? At([.. Past, Counted]) : this with { Stage = HallStage.Plan, Made = [], IsReset = false };

    private static IEnumerable<string> WordsOf(HallTurn turn) =>
        turn.IsCopied ? [Real] : [.. turn.Played.Moves.Select(move => move.Words), Vote];

    private static int NumberFrom(string word, int least, int most) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : throw new HallMoveException(Invariant($"Give a number from {least} to {most}."));

    private HallSitting Plan(string move, string words, CancellationToken cancel) =>
        words switch
        {
            Vote => this with { Stage = HallStage.Count, Counted = new(new(Position, Made)) },
            Undo => Made.IsEmpty
                ? throw new HallMoveException("There is no move to undo in this chapter.")
                : this with
                {
                    Made = Made[..^1],
                },
            Retry => this with { Made = [] },
            Real => AsItHappened(),
            RealPosition => AtTheRealPosition(),
            Back when IsHopeless(cancel) => At(Past[..LastChance(cancel).Index]),
            _ => this with { Made = Made.Add(Legal(move)) },
        };

    // Any move of a chapter goes on by itself, so that a list of moves needs no "next".
    private HallSitting AfterTheVote(string move, string words, CancellationToken cancel) =>
        words switch
        {
            Retry => At(Past),
            Next when !Counted!.Played.IsWon => throw new HallMoveException("You lost this vote. Try again, or play the real moves."),
            Next => Onward(),
            _ => Onward().Play(move, cancel),
        };

    private HallSitting InTheEnding(string[] words) =>
        (Stage, words) switch
        {
            (HallStage.WhatIf, [Try, var number]) when NumberFrom(number, 1, Game.Ending.WhatIfs.Length) - 1 is var tried => this with
            {
                Tried = Tried.Remove(tried).Add(tried),
            },
            (HallStage.Doubt, [Anyway, var dots]) => this with { BackedAnyway = NumberFrom(dots, 0, Game.Ending.Doubt!.MostAnyway(Game)) },
            (HallStage.Verdict, [Verdict, var number]) when Game.Ending.Question is not null => this with
            {
                OwnVerdict = NumberFrom(number, 1, Verdicts.Length) - 1,
            },
            (HallStage.Last, _) => throw new HallMoveException("The game is over."),
            (_, [Next]) => this with { Stage = Ending().First(stage => stage > Stage) },
            _ => throw new HallMoveException("The chapters are over, and this is no move of the ending."),
        };

    private HallMove Legal(string words)
    {
        var (move, problem) = new HallMoveReader(Position.Chapter.Cards, Position.Chapter.Open, Position.Chapter.Deals).Read(words);
        problem ??= HallWording.WhyNot(Position, Made, move!);
        return problem is null ? move! : throw new HallMoveException(problem);
    }

    // The player's own earlier chapters stay if the real moves work after them.
    private HallSitting AsItHappened()
    {
        var moves = Position.Chapter.RealMoves;
        var start = Position.Allows(moves) && new PlayedChapter(Position, moves).IsWon ? this : AtTheRealPosition();
        return start with { Stage = HallStage.Count, Counted = new(new(start.Position, moves), IsCopied: true) };
    }

    // A player who found the real moves of a chapter has not copied them.
    private HallSitting AtTheRealPosition()
    {
        ImmutableArray<HallTurn> past =
        [
            .. Past.Zip(PlayedChapter.AsItHappened(Game), (own, real) =>
                new HallTurn(real, own.IsCopied || !own.Played.Moves.ToHashSet().SetEquals(real.Moves))
            ),
        ];
        return At(past) with { IsReset = past.Count(turn => turn.IsCopied) > Past.Count(turn => turn.IsCopied) };
    }

    private HallSitting At(ImmutableArray<HallTurn> past)
    {
        var position = past is [.., var last] ? last.Played.Next : HallPosition.Start(Game);
        return new(Solver, position) { Past = past, Stage = position.IsEnd ? Ending().First() : HallStage.Plan };
    }

    private IEnumerable<HallStage> Ending()
    {
        var ending = Game.Ending;
        if (!ending.WhatIfs.IsEmpty)
            yield return HallStage.WhatIf;
        if (ending.Doubt is not null)
            yield return HallStage.Doubt;
        if (!ending.Fates.IsEmpty || (ending.Afterwards ?? ending.Question) is not null)
            yield return HallStage.Verdict;
        yield return HallStage.Last;
    }
}
