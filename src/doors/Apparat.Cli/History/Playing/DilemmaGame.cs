using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>The site's game "Who will be left?" as text: each player who has a dilemma answers, and then the round is played.</summary>
internal sealed class DilemmaGame
{
    public const string Help =
        "Type the number of an option. Or type why and a name to see the motives behind a vote, pass to do nothing, accept to take another player's offer, end to let the computer finish, or quit.";

    private readonly GameLinkRunner _game;
    private readonly GameSetup _setup;
    private readonly CancellationToken _cancel;
    private readonly Dictionary<int, string> _chosen = [];
    private readonly List<string> _unread = [];
    private readonly HashSet<string> _explained = new(StringComparer.Ordinal);

    // The votes that were told since the last decision.
    private readonly SortedSet<int> _votes = [];
    private bool _hasToldOfWhy;
    private GameLink _link;
    private GameView _view;

    // The news of skipped rounds, which is told together.
    private string[] _meanwhile = [];

    public DilemmaGame(GameSetup setup, int[] chairs, ulong seed, int run, CancellationToken cancel)
    {
        (_game, _setup, _cancel) = (new(setup, seed) { AsksAlways = true }, setup, cancel);
        _link = new(run, chairs, [], setup.Start.RecordUntil is not null) { Edition = setup.Edition?.Name };
        _view = _game.View(_link, cancel);
        if (setup.Edition is { } edition)
            _unread.Add($"{edition.Title}: {edition.Says}");
        _unread.AddRange([setup.Start.Lead, .. setup.Story.Note is { } note ? [note] : Array.Empty<string>()]);
        _unread.AddRange(chairs.Select(chair => setup.Dilemmas.Outlook(setup.Name(chair))).OfType<string>());
        PlayOn();
    }

    public bool IsOver => _view.Next is null;

    public bool HasVotes => _votes.Count > 0;

    public string Player => _setup.Name(Turn!.Person);

    /// <summary>The answers that were accepted so far.</summary>
    public List<string> Answers { get; } = [];

    /// <summary>What there is to say about the moves of a script.</summary>
    public List<string> Remarks { get; } = [];

    public GameSetup Setup => _setup;

    private PlayerTurn? Turn => _view.Next?.Turns.FirstOrDefault(turn => !_chosen.ContainsKey(turn.Person));

    /// <summary>Takes the number or name of an option, "pass", "accept" for another player's offer, or "end".</summary>
    /// <exception cref="UsageException">It is none of these. Nothing has changed then.</exception>
    public void Answer(string line)
    {
        var (word, options) = (line.Trim().ToLowerInvariant(), Turn!.Dilemma.Options);
        var code = int.TryParse(word, CultureInfo.InvariantCulture, out var number) ? options.ElementAtOrDefault(number - 1)?.Code : word;
        if (
            code is not (TerminalGame.End or PlayerChoice.Pass or PlayerChoice.Accept or PlayerChoice.Unasked)
            && !options.Any(option => option.Code == code)
        )
            throw new UsageException($"\"{line}\" is no option now. The options are {string.Join(", ", options.Select(o => o.Code))}.");
        // A round without a decision adds to the last report.
        if (code != PlayerChoice.Unasked)
            _votes.Clear();
        Take(code!);
    }

    /// <summary>Why the first voter whom some words name voted as they did since the last decision.</summary>
    /// <exception cref="UsageException">They cast no vote.</exception>
    public VoteExplanation[] Why(string words)
    {
        var all = _game.Explain(_link, [.. _votes], _cancel);
        if (all.Length == 0)
            throw new UsageException("There is no vote to explain in the last report.");
        var voters = $"You can ask about {Writing.List(all.Select(vote => vote.Voter).Distinct(), "or")}.";
        var named = all.Select(vote => vote.Voter).Where(voter => PlaceOf(voter) >= 0).MinBy(voter => (PlaceOf(voter), -voter.Length));
        return named is not null
            ? Array.FindAll(all, vote => vote.Voter == named)
            : throw new UsageException(words.Length == 0 ? voters : $"\"{words}\" names nobody who voted in the last report. {voters}");

        int PlaceOf(string name) => Spaced(words).IndexOf(Spaced(name), StringComparison.OrdinalIgnoreCase);

        static string Spaced(string text) => $" {string.Concat(text.Select(c => char.IsLetterOrDigit(c) ? c : ' '))} ";
    }

    /// <summary>Takes an answer given beforehand. If the run has led to another dilemma than the one that it is for, the player passes.</summary>
    public void AnswerFromScript(string line)
    {
        var (word, round) = (line.Trim().ToLowerInvariant(), _link.Moves.Length);
        // All runs begin alike, so a wrong first move is a mistake.
        var isDisplaced =
            round > 0
            && !Turn!.Dilemma.Options.Any(option => option.Code == word)
            && _setup.Dilemmas.All.Any(d => d.IsFor(Player, _setup.Rounds[round].From) && d.Options.Any(option => option.Key == word));
        if (isDisplaced)
            Remarks.Add($"The move \"{line}\" is not on offer in this run, so {Player} passes round {_link.Moves.Length + 1}.");
        Answer(isDisplaced ? PlayerChoice.Pass : line);
    }

    private bool IsInvited(int person) =>
        _view.Next!.Turns.SelectMany(turn => turn.Dilemma.Options).SelectMany(o => o.Invites).Any(offer => offer.Person == person)
        && _view.Next.Turns.Any(turn => turn.IsLive);

    private void Take(string code)
    {
        Answers.Add(code);
        if (code == TerminalGame.End)
        {
            string[] later = [.. _link.Chairs.Select(_ => PlayerChoice.LeftToModel)];
            var rounds = Enumerable.Range(0, _setup.Rounds.Length - _link.Moves.Length);
            Play([.. rounds.Select(round => round == 0 ? Codes(PlayerChoice.LeftToModel) : later)]);
        }
        else
            _chosen[Turn!.Person] = code;
        PlayOn();
    }

    /// <summary>All that has happened since the last call, and then the next live dilemma or the ending.</summary>
    public string Read()
    {
        while (Turn is { IsLive: false } turn && !IsInvited(turn.Person))
            Take(PlayerChoice.Unasked);
        var text = string.Join('\n', [.. _unread, .. _meanwhile, .. _view.Ending is { } ending ? Ending(ending) : Dilemma(Turn!)]);
        _unread.Clear();
        _meanwhile = [];
        return text + "\n";
    }

    public JsonObject ToJson(ulong seed) => new DilemmaOutput(_setup, _view).ToJson(seed, _link.Luck, Turn);

    private string[] Codes(string otherwise) => [.. _link.Chairs.Select(chair => _chosen.GetValueOrDefault(chair, otherwise))];

    private void PlayOn()
    {
        while (!IsOver && Turn is null)
        {
            Play([Codes(PlayerChoice.Unasked)]);
            if (_view.Meanwhile is null)
                _unread.AddRange([.. _meanwhile, .. Report()]);
            _meanwhile = _view.Meanwhile is { } heading ? [$"\n{heading}", .. Headlines(), .. RealHistory()] : [];
        }
    }

    private void Play(string[][] rounds)
    {
        _link = _link with { Moves = [.. _link.Moves, .. rounds] };
        _view = _game.View(_link, _cancel);
        _chosen.Clear();
        _votes.UnionWith(_view.Moments.SelectMany(moment => moment.News).Select(item => item.Vote?.Number).OfType<int>());
    }

    private IEnumerable<string> Dilemma(PlayerTurn turn)
    {
        var (round, now) = (_setup.Rounds[_link.Moves.Length], _view.Moments[^1]);
        var decisive = Array.IndexOf(_setup.Board, _setup.Decisive);
        yield return $"\nRound {_link.Moves.Length + 1} of {_setup.Rounds.Length}, {round.From.Year}: {_view.Next!.Title ?? round.Title}";
        var isBrief = _view.Next.IsBrief;
        if (!isBrief)
            yield return $"{(_view.Next.Title is null ? round.Text : "")} {_view.Next.Election}".Trim();
        yield return $"\nVotes in {_setup.Decisive.NameInText} (loyalties are simulated):";
        foreach (var (person, state) in now.People.Index())
        {
            var remarks = new[]
            {
                _setup.IsScripted ? "" : $"{now.Firm[decisive][person]} firm",
                state.Status,
                state is { HasSeat: true, Offences: > 0 } ? Writing.Count(state.Offences, "offence") : "",
                !(isBrief && now.Alliance is not null) && state.Against is { } target ? $"against {_setup.Name(target)}" : "",
            };
            var said = string.Join(", ", remarks.Where(r => r.Length > 0));
            yield return $"  {_setup.Name(person)} {now.Piles[decisive][person]}{(said.Length > 0 ? $" ({said})" : "")}";
        }
        yield return $"  {now.Others} {now.Piles[decisive][^1]}";
        if (now.Alliance is { } alliance)
            yield return alliance;
        if (!isBrief)
            yield return $"{turn.Situation}\nYour aims: {Aims(turn.Aims)}";
        yield return $"\n{turn.Dilemma.Text}\n{turn.Dilemma.Question}";
        foreach (var (i, option) in turn.Dilemma.Options.Index())
        {
            var lines = new[] { $"Gain: {option.Gain}", $"Price: {option.Price}", option.Odds?.Text }.OfType<string>();
            yield return $"  {i + 1}. {option.Label} [{option.Code}]{string.Concat(lines.Select(line => $"\n     {line}"))}";
        }
    }

    private IEnumerable<string> Headlines() =>
        from item in _view.Moments.SelectMany(moment => moment.News)
        where item.IsMajor && !item.IsInResults
        select $"{item.When}: {item.Text}{(item.Vote is { } vote ? $" {vote.Result}." : "")}";

    private IEnumerable<string> Report()
    {
        yield return $"\n{_view.Lead!.Headline}.";
        if (_view.Lead.Vote is { } vote)
            yield return $"{Bar("For", vote.YesPiles, vote)}\n{Bar("Against", vote.NoPiles, vote)}";
        foreach (var result in _view.Results)
            yield return $"\n{string.Join("\n  ", result.Lines.Prepend(result.Headline))}";
        foreach (var headline in Headlines())
            yield return headline;
        foreach (var word in _view.Glossary.Where(_explained.Add))
            yield return $"({word})";
        if (_game.Otherwise(_link, _cancel) is { Length: > 0 } otherwise)
            yield return otherwise;
        foreach (var really in RealHistory())
            yield return really;
        if (_votes.Count > 0 && !_hasToldOfWhy && !IsOver)
            yield return "To see why somebody voted as they did, type why and their name.";
        _hasToldOfWhy |= _votes.Count > 0;
    }

    private string[] RealHistory() =>
        _setup.Rounds[_link.Moves.Length - 1].Really is { } really ? [$"In real history: {really.Text} {really.Source}"] : [];

    private string Bar(string label, int[] piles, VoteView vote)
    {
        const double Width = 24;
        var sides = piles
            .Index()
            .Where(pile => pile.Item > 0)
            .Select(pile => $"{(pile.Index < _setup.People.Length ? $"{_setup.Name(pile.Index)}'s side" : "others")} {pile.Item}");
        var bar = new string('#', (int)Math.Ceiling(Width * piles.Sum() / Math.Max(1, vote.Yes + vote.No)));
        return $"  {label, -7} {piles.Sum(), 3} {bar} {string.Join(", ", sides)}".TrimEnd();
    }

    private IEnumerable<string> Ending(EndingView ending)
    {
        yield return $"\n{ending.Headline}.\n{ending.Summary}";
        foreach (var why in ending.Whys)
            yield return $"\n{_setup.Name(why.Person)}: {Aims(why.Aims)}\n{string.Join('\n', [why.Question, .. why.Reasons, Circle(why.Stations)])}";
        foreach (var (person, career) in ending.Careers.Index().Where(c => c.Item.Fate is not null))
            yield return $"{_setup.Name(person)}, in real history: {career.Fate!.Text} {career.Fate.Source}";
    }

    /// <summary>How the same choices do with other luck.</summary>
    public IEnumerable<string> Replays(int runs)
    {
        var replays = _game.WithOtherLuck(_link, runs, 2 * runs, _cancel);
        return replays.Tallies.Select(t => $"  {_setup.Name(t.Person)}: {t.Aim}. {t.Text}. {t.Comparison}.").Prepend($"\n{replays.Note}");
    }

    private static string Circle(PowerCircleStepView[] stations) =>
        string.Concat(
            stations.Select(
                (s, i) => $"  {s.Body} ({s.Text}){(s.Does.Length > 0 ? $" {s.Does} -> {stations[(i + 1) % stations.Length].Body}" : "")}\n"
            )
        );

    private static string Aims(AimView[] aims) =>
        string.Join("; ", aims.Select(aim => aim.IsMet is { } met ? $"{aim.Text} ({(met ? "met" : "missed")})" : aim.Text)) + ".";
}
