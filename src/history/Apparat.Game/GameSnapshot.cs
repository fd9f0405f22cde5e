namespace Apparat.Game;

/// <summary>A member of a body, and the contender whom they support, if any.</summary>
internal readonly record struct Supporter(PersonId Person, int? Of, double Loyalty)
{
    // Loyalty runs from 0 to 1.
    public bool IsFirm => Loyalty >= 0.5;
}

/// <summary>How a game stands after one turn of the model.</summary>
/// <param name="Day">The first day of that turn.</param>
/// <param name="Entries">How long the trace was by then.</param>
/// <param name="Members">For some bodies, each member and whom they support.</param>
/// <param name="People">The contenders.</param>
/// <param name="Others">Whom the other members follow.</param>
internal sealed record GameSnapshot(
    DateOnly Day,
    int Entries,
    Dictionary<OrganId, Supporter[]> Members,
    PersonState[] People,
    string Others
)
{
    /// <summary>The supporters of each contender in a body, and last all other members.</summary>
    public int[] this[Organ body] => Piles(Members[body.Id]);

    public int[] Left => Where(p => p.IsLeft);

    public int? OfficeHolder => Where(p => p.HasOffice) is [var holder, ..] ? holder : null;

    public static GameSnapshot Of(GameSetup setup, SteeredRun run, DateOnly day, Intervention[] deeds)
    {
        var bodies = setup.Board.Select(o => o.Id).Union(setup.Circle.Select(step => step.Body));
        var others = run
            .View.Heads.ToArray()
            .Where(h => setup.PlaceOf(h) is null && run.View.IsAlive(h))
            .Select(h => setup.Scenario[h].Name);
        return new(
            day,
            run.Entries.Count,
            bodies.ToDictionary(body => body, body => Supporters(setup, run.View, body)),
            [
                .. run.Contenders()
                    .OrderBy(c => setup.PlaceOf(c.Person))
                    .Select((contender, person) => State(setup, run, contender, person, deeds))
                    .Select((state, person) => setup.IsScripted ? UnderScript(state, person) : state),
            ],
            $"For {Writing.List(others.Append("nobody"), "or")}"
        );

        // A script gives every side, and no offence counts in it.
        PersonState UnderScript(PersonState state, int person)
        {
            var targets = deeds.Where(deed => deed.From <= day && day <= deed.Until).Select(deed => TargetOf(deed, setup.Id(person)));
            var target = targets.FirstOrDefault(t => !t.IsNone && run.View.Sits(t, setup.Decisive.Id), PersonId.None);
            return state with { Against = state.HasSeat ? setup.PlaceOf(target) : null, Offences = 0 };
        }
    }

    /// <summary>The contender whom more than half of a body follow.</summary>
    public int? MajorityIn(Organ body) =>
        Array.FindIndex(this[body], 0, People.Length, pile => 2 * pile > this[body].Sum()) is >= 0 and var person ? person : null;

    /// <summary>Whether no contender has more supporters in a body.</summary>
    public bool Leads(int person, Organ body) => this[body][person] == this[body][..^1].Max();

    public int[] Firm(Organ body) => Piles(Members[body.Id].Where(member => member.IsFirm));

    public int[] Against(int person) => Where(p => p.Against == person);

    public BoardView AsMoment(GameSetup setup, NewsItem[] news) =>
        new(
            DateText.MonthOf(Day),
            [.. setup.Board.Select(body => this[body])],
            [.. setup.Board.Select(Firm)],
            Others,
            People,
            news,
            SayAlliance(setup)
        );

    private int[] Where(Func<PersonState, bool> holds) => [.. Enumerable.Range(0, People.Length).Where(person => holds(People[person]))];

    private int[] Piles(IEnumerable<Supporter> members)
    {
        var piles = new int[People.Length + 1];
        foreach (var member in members)
            piles[member.Of ?? People.Length]++;
        return piles;
    }

    private static PersonId TargetOf(Intervention deed, PersonId person) =>
        deed.Kind switch
        {
            InterventionKind.Opposes when deed.Person == person => deed.Other,
            InterventionKind.Allies when deed.Person == person || deed.Other == person => deed.Against,
            _ => PersonId.None,
        };

    // Under a script, a leader who has lost their own vote calls on nobody else's.
    private static PersonId LeaderOf(GameSetup setup, WorldView view, PersonId member) =>
        view.Patron(member) is { IsNone: false } patron && (!setup.IsScripted || view.Sits(patron, setup.Decisive.Id))
            ? patron
            : PersonId.None;

    private string? SayAlliance(GameSetup setup)
    {
        var standing =
            from alliance in setup.IsScripted ? setup.Story.Alliances : []
            let members = alliance.Members.Select(setup.PlaceOf).OfType<int>().ToList()
            where alliance.From <= Day && Day <= alliance.Until && members.Count == alliance.Members.Length
            where members.TrueForAll(member => People[member].Against == setup.PlaceOf(alliance.Target))
            select $"{Writing.Capital(alliance.Name)}: {setup.Names(members)} against {setup.Scenario[alliance.Target].Name}.";
        return standing.FirstOrDefault();
    }

    private static Supporter[] Supporters(GameSetup setup, WorldView view, OrganId body) =>
        [
            .. from member in view.Holders(body).ToArray()
            where !member.IsNone
            let leader = LeaderOf(setup, view, member)
            let loyalty = leader.IsNone ? 0 : view.Loyalty(member, leader)
            select new Supporter(member, setup.PlaceOf(leader), member == leader ? 1 : loyalty),
        ];

    private static PersonState State(GameSetup setup, SteeredRun run, ContenderView contender, int person, Intervention[] deeds)
    {
        var (isLeft, hasSeat) = (setup.IsLeft(run, person), run.View.Sits(contender.Person, setup.Decisive.Id));
        var outside = hasSeat || GameSetup.IsPost(setup.Prize) ? setup.Prize : setup.Decisive;
        var hasOffice = setup.Office is { } office && contender.Seats.Contains(office.Id);
        var status = contender.Standing switch
        {
            Standing.Member => hasOffice ? setup.Office!.Name
            : isLeft ? ""
            : $"not {(GameSetup.IsPost(outside) ? "" : "in ")}{outside.Name}",
            Standing.Incapacitated => "ill",
            var other => other.ToString().ToLowerInvariant(),
        };
        // A player may oppose someone alone, outside any bloc.
        var opposed = Array.Find(deeds, d =>
            d.Kind == InterventionKind.Opposes && d.Person == contender.Person && contender.Standing == Standing.Member
        );
        return new(status, isLeft, hasOffice, setup.PlaceOf(opposed?.Other ?? contender.Against), contender.Offences)
        {
            Standing = contender.Standing,
            HasSeat = hasSeat,
            Fears = contender.Fears.FirstOrDefault(PersonId.None),
            EarnedStep = (SanctionStep)contender.EarnedStep,
        };
    }
}
