using System.Collections.Concurrent;

namespace Apparat.Site;

/// <summary>Give the screen that some moves lead to. It stops before a move that cannot be played, and says so.</summary>
internal sealed record HallCall(string Scenario, string[] Moves) : Call
{
    private static readonly ConcurrentDictionary<string, HallSolver> Solvers = new(StringComparer.Ordinal);

    public static HallSolver SolverOf(string scenario) =>
        Solvers.GetOrAdd(scenario, name =>
            new(ChaptersFile.Of(ChaptersFile.FileName, LoadedScenario.Shipped(name).Required(ChaptersFile.FileName)).Usable)
        );

    public HallScreen Answer(CancellationToken cancel)
    {
        var sitting = HallSitting.Begin(SolverOf(Scenario));
        foreach (var move in Moves)
        {
            try
            {
                sitting = sitting.Play(move, cancel);
            }
            catch (HallMoveException)
            {
                return HallScreens.Of(sitting, cancel) with
                {
                    Notice = "A move cannot be played here, so the game goes on from the move before it.",
                };
            }
        }
        return HallScreens.Of(sitting, cancel);
    }
}

/// <summary>Give all that stays the same during a game, and its first screens. It is answered when the site is built.</summary>
internal sealed record ChaptersCall(string Scenario) : Call
{
    // Enough to play for as long as the engine takes to arrive. Every visitor of the site downloads them.
    private const int MostScreens = 72;

    public ChaptersView Answer(CancellationToken cancel)
    {
        var solver = HallCall.SolverOf(Scenario);
        var game = solver.Game;
        var people = game.People.Select(person => new HallPersonView(
            person.Name,
            Portraits.Of(person.Name, person.Look).ToString(),
            person.Source,
            person.Assumed
        ));
        var (screens, replies) = FirstScreens(HallSitting.Begin(solver), cancel);
        return new(Scenario, game.Title, game.Note, game.Invented, [.. game.Rules], game.Chapters.Length)
        {
            Leaders = [.. game.Leaders.Select(leader => leader.Name)],
            People = [.. people],
            OurVerdict = game.Ending.OurVerdict,
            Screens = screens,
            Replies = replies,
        };
    }

    // The earliest chapters first. A screen after a reset has a notice that its shortest moves do not give, so it is left to the engine.
    private static (HallScreen[] Screens, Dictionary<string, int> Replies) FirstScreens(HallSitting start, CancellationToken cancel)
    {
        List<(HallSitting Sitting, HallScreen Screen)> found = [(start, HallScreens.Of(start, cancel))];
        var replies = new Dictionary<string, int>(StringComparer.Ordinal) { [""] = 0 };
        var unopened = new PriorityQueue<int, (int Chapter, int Found)>([(0, (0, 0))]);
        while (unopened.TryDequeue(out var at, out _))
        {
            var (sitting, screen) = found[at];
            foreach (var option in HallScreens.OptionsOn(screen))
            {
                var next = sitting.Play(option.Move, cancel);
                var key = KeyOf(next.Moves());
                if (next.IsReset || (!replies.ContainsKey(key) && found.Count == MostScreens))
                    continue;
                if (replies.TryAdd(key, found.Count))
                {
                    unopened.Enqueue(found.Count, (next.Position.Index, found.Count));
                    found.Add((next, HallScreens.Of(next, cancel)));
                }
                replies[KeyOf([.. screen.Moves, option.Move])] = replies[key];
            }
        }
        return ([.. found.Select(one => one.Screen)], replies);
    }

    private static string KeyOf(IEnumerable<string> moves) => string.Join(';', moves);
}

internal sealed record ChaptersView(string Scenario, string Title, string? Note, string Invented, string[] Rules, int Chapters)
{
    /// <summary>The player first. Each has the colour of their place.</summary>
    public required string[] Leaders { get; init; }

    public required HallPersonView[] People { get; init; }

    public string? OurVerdict { get; init; }

    public required HallScreen[] Screens { get; init; }

    /// <summary>For moves joined by semicolons, the place of their screen.</summary>
    public required Dictionary<string, int> Replies { get; init; }
}

internal sealed record HallPersonView(string Name, string Face, string? Source, string? Assumed);
