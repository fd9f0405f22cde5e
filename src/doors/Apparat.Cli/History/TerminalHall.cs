using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>The hall in a terminal: it takes moves by their words or by their numbers in the menu.</summary>
internal sealed class TerminalHall(HallGame game, CancellationToken cancel)
{
    private readonly List<(HallScreen Screen, int? Guess)> _unread = [];
    private HallSitting _sitting = HallSitting.Begin(new(game));
    private int? _toldChapter;

    public string Help =>
        "Type the number of a move, or its words: appoint NAME to PLACE, deal NAME, undo, vote or real. "
        + $"\"vote 12\" says that you have counted 12 dots for you.\nThe rules:\n{string.Join('\n', game.Rules.Select(rule => $"  {rule}"))}";

    public string Player => game.You.Name;

    public bool IsOver => _sitting.Stage == HallStage.Last;

    public IEnumerable<string> Moves => _sitting.Moves();

    private HallScreen Screen => HallScreens.Of(_sitting, cancel);

    /// <exception cref="UsageException">A move cannot be played.</exception>
    public void Follow(ImmutableArray<string> script)
    {
        foreach (var (at, move) in script.Index())
        {
            // A list of moves never sees the menu of a count, so its numbers are those of the screen after it.
            if (_sitting is { Stage: HallStage.Count, HasWonAll: false } && Number(move.Trim()) is not null)
                _sitting = _sitting.Onward();
            try
            {
                Answer(move);
            }
            catch (UsageException e)
            {
                var possible = string.Join("\n  ", Options(_sitting.Stage == HallStage.Count ? _sitting.Onward() : _sitting));
                throw new UsageException(
                    Invariant($"Move {at + 1}, \"{move}\": {e.Message}{(possible is "" ? "" : $" Possible moves:\n  {possible}")}")
                );
            }
        }
        // After the last vote, "next" is a move of the ending too, so the player must give it.
        if (_sitting is { Stage: HallStage.Count, HasWonAll: false })
            _sitting = _sitting.Onward();
    }

    /// <exception cref="UsageException">The line is no move here.</exception>
    public void Answer(string line)
    {
        var (move, guess) = HallMoveReader.WordsOf(line) switch
        {
            [var number] when Number(number) is { } place => (OnTheMenu(place), null),
            [HallSitting.Vote, var number] when Number(number) is { } dots => (HallSitting.Vote, dots),
            _ => (line, (int?)null),
        };
        try
        {
            _sitting = _sitting.Play(move, cancel);
        }
        catch (HallMoveException e)
        {
            throw new UsageException(e.Message);
        }
        if (_sitting.Stage == HallStage.Count)
            _unread.Add((Screen, guess));
    }

    /// <summary>The votes that have not been shown yet, and then the screen with its menu.</summary>
    public string Read(int width)
    {
        var text = new HallText(width);
        if (_toldChapter is null)
            text.Opening(game);
        if (_sitting.Stage != HallStage.Count)
            _unread.Add((Screen, null));
        foreach (var (screen, guess) in _unread)
        {
            var chapter = (screen as PlanScreen)?.Chapter;
            text.Show(screen, guess, tellsTheStory: chapter != _toldChapter);
            _toldChapter = chapter ?? _toldChapter ?? 0;
        }
        text.Menu(_unread[^1].Screen);
        _unread.Clear();
        return text.ToString();
    }

    public JsonObject ToJson()
    {
        var turns = _sitting.Past.Concat(_sitting.Counted is { } last ? [last] : []);
        return new()
        {
            ["schema"] = "apparat/hall/1",
            ["title"] = game.Title,
            ["you"] = game.You.Name,
            ["ended"] = _sitting.HasWonAll,
            ["when"] = _sitting.HasWonAll ? null : _sitting.Position.Chapter.When,
            ["moves"] = JsonArrays.Of(Options(_sitting)),
            ["played"] = JsonArrays.Of(Moves),
            ["chapters"] = JsonArrays.Of(turns, turn => ToJson(turn.Played)),
        };
    }

    private static int? Number(string word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private IEnumerable<string> Options(HallSitting sitting) =>
        HallScreens.OptionsOn(HallScreens.Of(sitting, cancel)).Select(option => option.Move);

    private string OnTheMenu(int place) =>
        Options(_sitting).ElementAtOrDefault(place - 1) ?? throw new UsageException(Invariant($"The menu has no number {place}."));

    private JsonObject ToJson(PlayedChapter played) =>
        new()
        {
            ["when"] = played.Start.Chapter.When,
            ["moves"] = JsonArrays.Of(played.Moves, move => move.Words),
            ["won"] = played.IsWon,
            ["votes"] = JsonArrays.Of(played.Counts, count => new JsonObject
            {
                ["room"] = game.RoomNames[count.Room],
                ["dots_for"] = count.For,
                ["dots_against"] = count.Against,
                ["won"] = count.IsWon,
            }),
        };
}
