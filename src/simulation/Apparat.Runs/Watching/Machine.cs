namespace Apparat.Runs;

/// <summary>An office that fills seats, its holder, and the bodies through which those seats become votes.</summary>
internal sealed class Machine
{
    // More branches than this cannot each have a block.
    private const int MostRegions = 12;

    private Machine(Scenario scenario, OrganId office, PersonId holder)
    {
        (Scenario, Office, Holder) = (scenario, office, holder);
        Bodies = SupporterColumns.Of(scenario)?.Bodies ?? BodiesWithoutDelegates();
        Regions = RegionsOf(scenario.Cast.Branches);
    }

    public Scenario Scenario { get; }

    public OrganId Office { get; }

    public PersonId Holder { get; }

    /// <summary>From the bottom up.</summary>
    public ImmutableArray<OrganId> Bodies { get; }

    public StageRegion[] Regions { get; }

    public OrganId Top => Bodies[^1];

    public ImmutableArray<string> Powers => OfficePowers.Of(Charter, Office);

    /// <summary>The office's powers to appoint or nominate, each with its clause.</summary>
    public IEnumerable<(string Name, ClauseId Clause)> PowersOverSeats => PowersBehind(Filled(Charter, Office));

    /// <summary>Those of them that the picture's arrow stands for. It leads to the lowest body over whose seats the office has any power.</summary>
    public IEnumerable<string> PowersOfTheArrow =>
        PowersBehind(Bodies.Select(StrongestHolds).FirstOrDefault(holds => holds.Count > 0) ?? []).Select(power => power.Name);

    /// <summary>Another office that appoints the lowest body of the picture; null if there is none.</summary>
    public Organ? OtherAppointer => Charter.Organs.FirstOrDefault(one => one.Id != Office && IsOnePerson(one) && Fills(one.Id, Bodies[0]));

    public int Months => MonthOf(Scenario.Calendar.Until) + 1;

    public Stage Stage =>
        new(
            Scenario.Cast.Heads.IndexOf(Holder),
            Charter[Office].Name,
            Bodies.Index().Where(body => Fills(body.Item, Office)).Select(body => (int?)body.Index).FirstOrDefault(),
            [.. Enumerable.Range(0, Months).Select(FirstDayOf).Select(day => new StageMonth(Figures.Month(day), DateText.MonthOf(day)))],
            [.. Bodies.Select(BodyOnStage)],
            Regions,
            [.. Scenario.Cast.Heads.Select(head => new StageLeader(head.Index, Scenario.Cast.Contenders.Contains(head)))],
            [.. Scenario.Cast.People.Select(person => person.Name)]
        );

    private Charter Charter => Scenario.Charter;

    /// <summary>That of the question, or else the first office that fills seats and is held by a leader. Null if there is none.</summary>
    public static Machine? Of(Scenario scenario)
    {
        var offices = scenario.Question is { } question
            ? [(question.Office, question.Holder)]
            : scenario.Cast.Heads.SelectMany(head => scenario[head].Holds.Select(office => (Office: office, Holder: head)));
        return offices
            .Where(one => scenario.Cast.Heads.Contains(one.Holder))
            .Where(one =>
                scenario.Question is not null || (IsOnePerson(scenario.Charter[one.Office]) && Filled(scenario.Charter, one.Office).Any())
            )
            .Select(one => new Machine(scenario, one.Office, one.Holder))
            .FirstOrDefault(machine => !machine.Powers.IsEmpty);
    }

    public int MonthOf(DateOnly day) => (12 * (day.Year - Scenario.Calendar.From.Year)) + day.Month - Scenario.Calendar.From.Month;

    public int MonthOf(Turn turn) => Math.Max(0, MonthOf(Scenario.Calendar.FirstDayOf(turn)));

    public DateOnly FirstDayOf(int month) => new DateOnly(Scenario.Calendar.From.Year, Scenario.Calendar.From.Month, 1).AddMonths(month);

    public StageBodyKind KindOf(OrganId body) =>
        Charter[body].Counted || Charter.HasCountedMembers(body) ? StageBodyKind.Counted
        : Charter[body].LeadsBranches ? StageBodyKind.Bosses
        : StageBodyKind.Seated;

    private static bool IsOnePerson(Organ organ) => organ.IsOffice || (organ.MostSeats == 1 && organ.Count is null && organ.Joins.IsEmpty);

    private static IEnumerable<(Clause Clause, Influence Influence)> Filled(Charter charter, OrganId office) =>
        charter.Influences.Where(hold =>
            hold.Influence is { Hold: Hold.Fill or Hold.List, From: var by, To: var seats }
            && (by == office || (by == charter[office].OfficeOf && (seats != by || hold.Influence.Hold == Hold.List)))
            && !IsOnePerson(charter[seats])
        );

    private static StageRegion[] RegionsOf(ImmutableArray<Branch> branches)
    {
        var named = branches.Index().Where(one => branches.Length <= MostRegions || !one.Item.IsNumbered);
        var own = named.OrderByDescending(one => one.Item.Members).Take(MostRegions).OrderBy(one => one.Index).ToList();
        int[] others = [.. Enumerable.Range(0, branches.Length).Except(own.Select(one => one.Index))];
        return
        [
            .. own.Select(one => new StageRegion(one.Item.Name, [one.Index], one.Item.IsSizeAssumed)),
            .. others.Length == 0
                ? []
                : new StageRegion[]
                {
                    new(
                        KindOfRest() + Inflection.Plural(CareerWording.Kind(branches[others[^1]])),
                        others,
                        others.Any(at => branches[at].IsSizeAssumed)
                    ),
                },
        ];

        string KindOfRest() =>
            own.Count == 0 ? ""
            : own.TrueForAll(one => one.Item.Members > branches[others[^1]].Members) ? "smaller "
            : "other ";
    }

    private ImmutableArray<OrganId> BodiesWithoutDelegates()
    {
        var filled = Filled(Charter, Office).Select(hold => Charter[hold.Influence.To].PartOf ?? hold.Influence.To).ToList();
        OrganId[] upper = Scenario.Question is { } question
            ? [question.DecisiveBody, question.Prize]
            : [Charter[Office].OfficeOf ?? filled[0]];
        var electors = Charter.Organs.Where(body => !IsOnePerson(body) && Fills(body.Id, upper[0])).Select(body => body.Id);
        return [.. filled.Take(1).Concat(electors.Take(1)).Except(upper).Concat(upper).Distinct()];
    }

    private IEnumerable<(string Name, ClauseId Clause)> PowersBehind(IEnumerable<(Clause Clause, Influence Influence)> holds)
    {
        var (powers, clauses) = (Powers, holds.Select(hold => hold.Clause.Id).ToHashSet());
        return Charter.Provisions.Where(p => clauses.Contains(p.Clause.Id) && powers.Contains(p.Name)).Select(p => (p.Name, p.Clause.Id));
    }

    // The office's powers to appoint members of a body, or else those to nominate them.
    private List<(Clause Clause, Influence Influence)> StrongestHolds(OrganId body)
    {
        var holds = Filled(Charter, Office).Where(hold => IsIn(hold.Influence.To, body)).ToList();
        return holds.FindAll(hold => hold.Influence.Hold == Hold.Fill) is [_, ..] appointing ? appointing : holds;
    }

    private bool Fills(OrganId by, OrganId seats) =>
        Charter.Influences.Any(hold => hold.Influence.Hold == Hold.Fill && hold.Influence.From == by && IsIn(hold.Influence.To, seats));

    // Alone, or in a joint meeting.
    private bool Removes(OrganId by, OrganId seats) =>
        Charter.Influences.Any(hold =>
            hold.Influence is { Hold: Hold.Remove, From: var meeting }
            && Charter[meeting].Joins.Add(meeting).Contains(by)
            && IsIn(hold.Influence.To, seats)
        );

    private bool IsIn(OrganId part, OrganId body) => part == body || Charter[part].PartOf == body;

    private StageBody BodyOnStage(OrganId body, int place)
    {
        var kind = KindOf(body);
        var holds = StrongestHolds(body).ConvertAll(hold => hold.Influence.Hold);
        return new(
            kind == StageBodyKind.Bosses && !Scenario.Lesson.Terms.IsEmpty ? "Local bosses" : Charter[body].Name,
            kind,
            place + 1 == Bodies.Length || !Fills(body, Bodies[place + 1]) ? ""
                : kind == StageBodyKind.Bosses ? "pick the delegates"
                : Removes(body, Bodies[place + 1]) ? "elects and removes"
                : "elects",
            holds.Contains(Hold.Fill) ? "appoints"
                : holds.Count > 0 ? "nominates"
                : ""
        );
    }
}
