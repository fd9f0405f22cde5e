using System.Collections.Concurrent;

namespace Apparat.Game;

/// <summary>What all games of one scenario share: the people, the rounds, and the bodies that matter.</summary>
internal sealed class GameSetup
{
    /// <summary>Every game and every replay is a run of this seed.</summary>
    public const ulong Seed = 1;

    private readonly Outcome? _mainOutcome;

    private readonly ConcurrentDictionary<string, Intervention?> _deeds = new(StringComparer.Ordinal);

    /// <exception cref="RefusedCallException">The story or the dilemmas have a mistake, or there is no recorded start.</exception>
    public GameSetup(LoadedScenario open, bool fromRecord, string? edition = null)
    {
        Edition = edition is null ? null : Edition.Named(edition, open);
        var written = Edition is null ? open.ForTheGame : open.ReadBeside(Edition.ScenarioFile);
        Scenario = GameScenarioBuilder.WithContenders(written);
        if (ReferenceEquals(Scenario, written) && open.ShippedAs is { } shipped)
            ShippedAs = Edition is null ? shipped : $"{shipped}/{Edition.Name}";
        Story = new(Scenario, open.FileBeside(GameStoryFile.FileName));
        Start = fromRecord ? Array.Find(Story.Starts, s => s.RecordUntil is not null) ?? throw GameLink.Damaged() : Story.Starts[^1];
        Scenario = Start.RecordUntil is { } day ? new Replay(day).Apply(Scenario) : Scenario;
        Rounds = Story.Rounds[Start.Round..];
        // A test checks the deeds of the shipped files, so that no visitor waits for it.
        Dilemmas = Edition is null
            ? new(Scenario, Story, open.FileBeside(DilemmaFile.FileName), checksDeeds: ShippedAs is null)
            : new(Scenario, Story, open.Required(Edition.DilemmasFile), checksDeeds: ShippedAs is null, Edition.DilemmasFile);
        People = [.. Enumerable.Range(0, Scenario.Cast.Contenders.Length)];
        var (charter, question) = (Scenario.InForce, Scenario.Question);
        Prize = question is null ? GameScenarioBuilder.MainBody(charter) : charter[question.Prize];
        Decisive = question is null || charter.HasCountedMembers(question.DecisiveBody) ? Prize : charter[question.DecisiveBody];
        Office = question is null ? charter.Organs.FirstOrDefault(o => o.OfficeOf == Prize.Id) : charter[question.Office];
        Circle = PowerCircleFinder.Of(charter, Office?.Id, Prize.Id);
        var below = Circle
            .Reverse()
            .Select(step => charter[step.Body])
            .Where(o => o.Seats > Prize.Seats && !charter.HasCountedMembers(o.Id));
        Board = [.. new[] { Prize, Decisive }.Concat(below).DistinctBy(o => o.Id).Take(3)];
        _mainOutcome = Scenario.Outcomes.FirstOrDefault(o => o.Name == question?.Headline);
    }

    public Scenario Scenario { get; }

    /// <summary>The name under which the command line finds the same scenario; null if it cannot.</summary>
    public string? ShippedAs { get; }

    public Edition? Edition { get; }

    /// <summary>Whether the other leaders follow a script. If not, the model decides for them, and offences count.</summary>
    public bool IsScripted => Dilemmas.Script.Length > 0;

    public GameStoryFile Story { get; }

    public StoryStart Start { get; }

    /// <summary>The rounds from the start on.</summary>
    public StoryRound[] Rounds { get; }

    public DilemmaFile Dilemmas { get; }

    public DateOnly FirstDay => Start.RecordUntil ?? Scenario.Calendar.From;

    /// <summary>The contenders, by their place in the scenario's list.</summary>
    public int[] People { get; }

    /// <summary>Whether the rules have motions on policy.</summary>
    public bool VotesOnPolicy => Deed($"{Name(0)} abstains on policy") is not null;

    public Organ Prize { get; }

    public Organ Decisive { get; }

    public Organ? Office { get; }

    /// <summary>The contender who holds the office on the first day.</summary>
    public int? FirstHolder =>
        Office is null ? null : PlaceOf(Scenario.Cast.Contenders.FirstOrDefault(c => Scenario[c].Holds.Contains(Office.Id), PersonId.None));

    public CircleStep[] Circle { get; }

    /// <summary>The bodies whose supporters are drawn, from the top down.</summary>
    public Organ[] Board { get; }

    /// <summary>Where those who are left are: "in the Board".</summary>
    public string InPrize => IsPost(Prize) ? $"in control of the office of {Prize.Name}" : $"in {Prize.NameInText}";

    public static bool IsPost(Organ body) => body is { Seats: 1, Count: null, Joins.IsEmpty: true };

    /// <summary>The body that some seats are part of, or else they themselves.</summary>
    public OrganId Whole(OrganId seats) => Scenario.Charter[seats].PartOf ?? seats;

    public bool IsAtTheTop(OrganId seats) => Whole(seats) == Prize.Id || seats == Office?.Id;

    public PersonId Id(int person) => Scenario.Cast.Contenders[person];

    /// <summary>A contender's place in the list; null for anyone else.</summary>
    public int? PlaceOf(PersonId id) => PersonId.Find(Scenario.Cast.Contenders.AsSpan(), id) is >= 0 and var place ? place : null;

    public string Name(int person) => Scenario[Id(person)].Name;

    public string Names(IEnumerable<int> people) => LintContext.And([.. people.Select(Name)]);

    /// <summary>What follows "remove someone": "from the Board" or "as Chair".</summary>
    public string From(OrganId body) =>
        Scenario.Charter[body] is var organ && IsPost(organ) ? $"as {organ.Name}" : $"from {organ.NameInText}";

    /// <summary>Where the members of a body are: "in the Board" or "among the Trustees".</summary>
    public static string Among(Organ body) => $"{(Inflection.IsPlural(body.Name) ? "among" : "in")} {body.NameInText}";

    public DateOnly LastDayOf(int round) => round + 1 < Rounds.Length ? Rounds[round + 1].From.AddDays(-1) : Scenario.Calendar.Until;

    /// <summary>The deed of a sentence; null if these rules do not offer it.</summary>
    public Intervention? Deed(string sentence) => _deeds.GetOrAdd(sentence, text => new DeedReader(Scenario).Read(text, []).Deed);

    /// <summary>A single post may be won through a follower, if the scenario's main outcome says so.</summary>
    public bool IsLeft(SteeredRun run, int person) =>
        run.View.Sits(Id(person), Prize.Id) || (IsPost(Prize) && _mainOutcome is not null && run.Holds(_mainOutcome, Id(person)));

    /// <summary>When a contender really held a seat at the top.</summary>
    public List<SeatPeriod> Recorded(int person) =>
        [
            .. from tenure in Scenario.Record.Tenures
            let end = Scenario.Calendar.Until
            where tenure.Person == Id(person) && tenure.Organ == Prize.Id && tenure.From <= end
            orderby tenure.From
            select new SeatPeriod(tenure.From, tenure.Until <= end ? tenure.Until : null),
        ];

    public LobbyView Lobby() =>
        new(
            Story.Title,
            [.. Story.Starts.Select(StartView)],
            Story.Note ?? "This is a simulation. It shows what the rules allow, and does not say what real people did or will do.",
            [.. Story.Chairs.Select((chair, person) => chair with { Outlook = Dilemmas.Outlook(Name(person)) })],
            [.. Board.Select(body => new BodyView(body.Name, Story.Purpose(body) ?? ""))],
            [.. Story.Rounds.Select(r => new RoundView(DateText.MonthOf(r.From), r.From.Year, r.Title, r.Text, r.Really))],
            [
                .. Story.ForTeachers,
                "Allow 10 to 15 minutes alone, and three or four minutes a round with a class. Choose \"A class\" and vote on each decision by show of hands.",
                "The address of the page holds the game. Share it in round 1 to give everyone the same start, or keep it to carry on later.",
                "Every number on the board is simulated, and is no evidence for an essay.",
            ],
            [.. Story.Sources],
            ProgramVersion.Results,
            Edition
        );

    private StartingPointView StartView(StoryStart start) =>
        new(
            DateText.MonthOf(start.RecordUntil ?? Scenario.Calendar.From),
            start.Lead,
            $"You have up to {Writing.Count(Story.Rounds.Length - start.Round, "decision")}. Can you be {InPrize} in {DateText.MonthOf(Scenario.Calendar.Until)}?",
            start.Round,
            start.RecordUntil is not null
        );
}

/// <summary>A time in a seat. It has no end if it lasts through the scenario.</summary>
internal sealed record SeatPeriod(DateOnly From, DateOnly? Until);
