using static Apparat.Model.InterventionKind;

namespace Apparat.Cli;

/// <summary>A game in rounds of some months: each player who can act answers once, then the model plays the round.</summary>
internal sealed class TerminalGame
{
    public const string Pass = "pass";
    public const string End = "end";

    private readonly ImmutableArray<PersonId> _players;
    private readonly int _months;
    private readonly Queue<PersonId> _waiting = new();

    public TerminalGame(SteeredRun run, ImmutableArray<PersonId> players, int months)
    {
        (Run, _players, _months) = (run, players, months);
        CallPlayers();
        PlayOn();
    }

    public SteeredRun Run { get; }

    public Scenario Scenario => Run.Scenario;

    public PersonId Player => _waiting.Peek();

    /// <summary>The deeds of the players so far.</summary>
    public List<Intervention> Deeds { get; } = [];

    /// <summary>The answers that were accepted so far.</summary>
    public List<string> Answers { get; } = [];

    /// <summary>What has happened so far, a sentence a line.</summary>
    public List<string> News { get; } = [];

    /// <summary>The last day of this round, which ends with a turn.</summary>
    public DateOnly Until
    {
        get
        {
            var (calendar, now) = (Scenario.Calendar, Scenario.Calendar.At(Run.Today));
            var next = Math.Max(
                now.Index + 1,
                calendar.After(now, Math.Min(_months, 12 * (calendar.Until.Year + 1 - Run.Today.Year))).Index
            );
            return next >= calendar.Turns ? calendar.Until : calendar.FirstDayOf(new Turn(next)).AddDays(-1);
        }
    }

    public ImmutableArray<Offer> Offers => Run.Offers(Player, Until);

    /// <summary>Takes the answer of the player whose turn it is: moves separated by semicolons, "pass" or "end".</summary>
    /// <exception cref="UsageException">A move is refused. Nothing has changed then.</exception>
    public void Answer(string line)
    {
        line = PlainText.Of(line).Trim() is { Length: > 0 } typed ? typed : Pass;
        var ends = line.Equals(End, StringComparison.OrdinalIgnoreCase);
        var moves =
            ends || line.Equals(Pass, StringComparison.OrdinalIgnoreCase)
                ? []
                : line.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var deeds = moves.Select(Read).ToList();
        deeds.ForEach(Run.Do);
        Deeds.AddRange(deeds);
        Answers.Add(line);
        _waiting.Dequeue();
        if (ends)
            PlayThrough(Scenario.Calendar.Until);
        PlayOn();
    }

    private Intervention Read(string move)
    {
        var name = Scenario[Player].Name;
        if (PeriodText.Split(move) is not (var words, null, null))
            throw new UsageException($"A move holds for this round. Leave the date out of \"{move}\".");
        var diagnostics = new Diagnostics();
        if (!new AmendmentReader(Scenario, Words.Lexicon, diagnostics).IsDeed(Sentence(name, words), null, out var deed))
            throw new UsageException($"Apparat cannot read the move \"{move}\".");
        if (deed is null)
            throw new UsageException(string.Join(' ', diagnostics.All.Select(d => $"{d.Message} {d.Repair}".Trim())));
        if (deed is { Kind: Allies, Against.IsNone: true })
            throw new UsageException($"Say against whom: \"offer {Scenario[deed.Other].Name} an alliance against Y\".");
        deed = deed with { Kind = deed.Kind == Allies ? OffersAlliance : deed.Kind, From = Run.Today, Until = Until };
        return Offers.Any(o => Covers(o, deed))
            ? deed
            : throw new UsageException($"The rules do not offer {name} the move \"{move}\" now.");
    }

    // "oppose Ada", "opposes Ada" and "I oppose Ada" mean the same.
    private static string Sentence(string player, string move)
    {
        var words = move.Split(' ');
        if (words is ["I" or "i", _, ..])
            words = words[1..];
        var verb = words[0].ToLowerInvariant() switch
        {
            "ally" => "allies",
            "try" => "tries",
            "elect" => "votes to elect",
            ("remove" or "dismiss" or "expel" or "censure") and var motion => $"moves to {motion}",
            var other => other.TrimEnd('s') + "s",
        };
        return string.Join(' ', [player, verb, .. words[1..].Select(w => w is "me" or "myself" ? player : w)]);
    }

    private static bool Covers(Offer offer, Intervention deed) =>
        deed.Kind switch
        {
            Appoints => offer.Decides && offer.Bodies.Contains(deed.Body!.Value),
            PlacesSupporters => offer.Deed.Kind == PlacesSupporters && (deed.Body is not { } body || offer.Bodies.Contains(body)),
            StaysOutOfAlliances => offer.Deed.Kind == StaysNeutral,
            VotesToElect => offer.Deed == deed with { Other = deed.Person },
            Proposes when deed.Topic is { Document: null } policy => policy.Overlaps(offer.Deed.Topic),
            VotesYes or VotesNo or Proposes => offer.Deed.Kind == Abstains,
            Moves => offer.Deed == deed with { Verb = deed.Verb ?? offer.Deed.Verb, Body = deed.Body ?? offer.Deed.Body },
            _ => offer.Deed == deed with { Body = null },
        };

    private void PlayOn()
    {
        while (_waiting.Count == 0 && !Run.IsOver)
        {
            PlayThrough(Until);
            CallPlayers();
        }
    }

    private void CallPlayers()
    {
        foreach (var player in _players.Where(Run.View.IsActive))
            _waiting.Enqueue(player);
    }

    private void PlayThrough(DateOnly until)
    {
        var from = Run.Today;
        Run.AdvanceThrough(until);
        // The whole run is told again, since a sentence may depend on earlier ones.
        News.AddRange(Chronicle.Of(Run.Trace()).Entries.Where(l => l.Act is not null && l.Day >= from).Select(l => $"{l.When}. {l.Text}"));
        News.AddRange(Run.Results.Where(r => r.Deed.Until >= from && r.Deed.Until <= until).Select(r => r.InWords(Scenario)));
    }
}
