using System.Collections.Concurrent;

namespace Apparat.Game;

/// <summary>Plays the game of a link. It keeps the run, so a link that adds a round to the last one costs only that round.</summary>
internal sealed class GameLinkRunner(GameSetup setup, ulong seed = GameSetup.Seed)
{
    // The third body of the board comes in this round at the latest.
    private const int WholeBoardFrom = 2;

    private readonly Lock _oneAtATime = new();
    private GameProgress? _course;

    public GameSetup Setup => setup;

    /// <summary>Whether every dilemma and option is put, so that the moves of a script keep their places.</summary>
    public bool AsksAlways { get; init; }

    private SteeredRun Run => field ??= new(setup.Scenario);

    private GameReplayer Replays => field ??= new(setup, seed);

    public static GameLinkRunner Of(LoadedScenario open, GameLink link) =>
        open.Kept(_ => new ConcurrentDictionary<(bool FromRecord, string? Edition), GameLinkRunner>())
            .GetOrAdd((link.FromRecord, link.Edition), kind => new(new(open, kind.FromRecord, kind.Edition)));

    public GameView View(GameLink link, CancellationToken cancel) => Play(link, course => View(course, link, cancel), cancel);

    public ReplaysView WithOtherLuck(GameLink link, int runs, int count, CancellationToken cancel) =>
        Play(link, course => Replays.WithOtherLuck(course, runs, count, cancel), cancel);

    public string Otherwise(GameLink link, CancellationToken cancel) =>
        Play(link, course => Replays.WithOtherChoice(course, cancel), cancel);

    /// <summary>The motives behind some votes, by name. The run is told again to get them, so a game that does not ask pays nothing.</summary>
    public VoteExplanation[] Explain(GameLink link, int[] votes, CancellationToken cancel)
    {
        var (deeds, rounds) = Play(link, game => (game.Run.Results.Select(result => result.Deed).ToList(), game.Rounds.ToList()), cancel);
        var world = setup.Scenario with { Deeds = [.. deeds] };
        var trace = setup.Story.Rename(Histories.TellWithMotives(world, seed, link.Luck));
        var phrases = new TraceEntryWording(trace);
        return
        [
            .. from vote in votes.Select(number => trace.Entries.ElementAtOrDefault(number))
            from weighed in (vote.Roll?.Motives ?? []).OrderBy(weighed => phrases.Name(weighed.Voter), StringComparer.Ordinal)
            select new VoteExplanation(phrases, vote, weighed) { MotiveOfDeed = MotiveOf(weighed.Deed) },
        ];

        string MotiveOf(Intervention? deed) =>
            deed is null ? ""
            : rounds.Find(round => round.Motives.ContainsKey(deed)) is { } scripted ? scripted.Motives[deed]
            : rounds.Exists(round => PlayerChoice.DeedsOf(round.Choices).Contains(deed))
                ? $"The player of {phrases.Name(deed.Person)} chose that."
            : "The game fixes this side in advance, whatever the players do.";
    }

    private T Play<T>(GameLink link, Func<GameProgress, T> read, CancellationToken cancel)
    {
        link.Check(setup);
        lock (_oneAtATime)
        {
            var course =
                _course is not null && Continues(link, _course) ? _course : new(setup, Run, seed, link.Luck, link.Chairs, isWatched: true);
            _course = null;
            foreach (var codes in link.Moves.Skip(course.Rounds.Count).TakeWhile(_ => !course.IsOver))
            {
                var choices = PlayerChoice.Read(course, codes);
                if (!choices.All(choice => choice.WasOffered))
                    break;
                course.Play(choices, cancel);
            }
            _course = course;
            return read(course);
        }
    }

    private static bool Continues(GameLink link, GameProgress course) =>
        link.Luck == course.Luck
        && link.Chairs.SequenceEqual(course.Chairs)
        && link.Moves.Take(course.Rounds.Count)
            .SelectMany(codes => codes)
            .SequenceEqual(course.Rounds.SelectMany(r => r.Choices).Select(c => c.Code));

    private GameView View(GameProgress course, GameLink link, CancellationToken cancel)
    {
        var unplayed = Unplayed(course, link);
        var results = MoveResultWriter.Of(course);
        var moments = RoundNewsWriter.Moments(course, [.. results.SelectMany(result => result.Votes)]);
        var headlines = moments.SelectMany(m => m.News).Where(n => n.IsMajor).Select(n => $"{n.Text} {n.Vote?.Result}");
        return new(
            moments,
            [
                .. setup.Board.Select(body =>
                    body == setup.Decisive || course.Rounds.Count >= (body == setup.Prize ? 1 : WholeBoardFrom) || HasPlaced(course)
                ),
            ],
            setup.Story.Glossary([.. headlines, .. results.SelectMany(result => result.Lines)]),
            results,
            [
                .. course.Rounds.Select(round =>
                    string.Join(' ', course.Chairs.Zip(round.Choices, (chair, choice) => MoveResultWriter.Told(course, chair, choice)))
                ),
            ],
            course.Rounds is [.., { IsSkipped: true }] ? $"The game moves on to {moments[^1].When}. {SayWhySkipped(course)}" : null,
            OutcomeExplainer.JustClosed(course),
            LeadStoryFinder.Of(course, moments),
            unplayed,
            course.IsOver ? null : NextRoundBuilder.Of(course, Replays, AsksAlways || link.IsOld == true || unplayed.Length > 0, cancel),
            course.IsOver ? EndingViewBuilder.Of(course) : null
        );
    }

    private static string[] Unplayed(GameProgress course, GameLink link) =>
        [
            .. from round in link.Moves.Index().Skip(course.Rounds.Count)
            where !course.IsOver
            select string.Join(
                ' ',
                course.Chairs.Zip(round.Item, (chair, code) =>
                    MoveResultWriter.Told(course, chair, PlayerChoice.Unplayed(course, chair, code, round.Index))
                )
            ),
        ];

    private static string SayWhySkipped(GameProgress course) =>
        course.Chairs.All(chair => !course.Latest[0].People[chair].HasSeat)
            ? "Without a seat, you can only watch."
            : "Until then you keep quiet: you have no move that is likely to change anything.";

    private static bool HasPlaced(GameProgress course) => course.Rounds.SelectMany(round => round.Choices).Any(choice => choice.Places);
}
