namespace Apparat.Simulation;

/// <summary>
/// A scenario laid out in flat arrays, made once and shared by all workers. It holds no state of any run.
/// Order in the arrays never reaches chance: every draw is addressed by keys.
/// </summary>
internal sealed partial class CompiledScenario
{
    public CompiledScenario(Scenario scenario)
    {
        Scenario = scenario;
        Organs = [.. scenario.Charter.Organs];
        OrgansByKey = [.. Organs.OrderBy(o => o.Key).Select(o => o.Id.Index)];
        ElectionOrder = ElectionOrderSorter.Of(Organs, OrgansByKey, Scenario.Rules.SelectMany(r => r.Effects()).OfType<SuccessionNorm>());
        Parameters = new ParameterTable(scenario);
        LayOutPersons();
        LayOutSeats();
        LayOutTime();
        LayOutRules();
        Traits = new TraitSampler(scenario, Parameters);
        Question = QuestionOf();
        Record = new CompiledSeatRecord(scenario);
        TurnoverSlot =
        [
            .. Organs.Select(o =>
                o.Turnover is { } p ? Parameters.Slot(p)
                : AtPleasure(o) && o.YearsServed is null ? Parameters.Slot(scenario.Pace.Turnover)
                : -1
            ),
        ];
        CountSlot = [.. Organs.Select(o => o.Count is { } p ? Parameters.Slot(p) : -1)];
        TurnoutSlot = [.. Organs.Select(o => o.Turnout is { } p ? Parameters.Slot(p) : -1)];
    }

    public Scenario Scenario { get; }
    public Organ[] Organs { get; }

    /// <summary>Organs in order of key, so that the order of the file never reaches chance.</summary>
    public int[] OrgansByKey { get; }
    public ParameterTable Parameters { get; }
    public TraitSampler Traits { get; }
    public (int DecisiveBody, int Prize) Question { get; }
    public CompiledSeatRecord Record { get; }
    public int[] TurnoverSlot { get; }

    /// <summary>For each organ, the number of its ordinary members; -1 where members are persons or delegates.</summary>
    public int[] CountSlot { get; }

    /// <summary>For each organ, the share that turns up; -1 where everyone does.</summary>
    public int[] TurnoutSlot { get; }

    private static bool AtPleasure(Organ organ) =>
        organ.Term == Term.AtPleasure && !organ.IsOffice && organ.Joins.IsEmpty && !organ.Counted;

    private (int, int) QuestionOf()
    {
        if (Scenario.Question is { } q)
            return (q.DecisiveBody.Index, q.Prize.Index);
        var prize = Organs
            .Where(o => !o.IsOffice && !o.Counted && o.PartOf is null && (o.Joins.IsEmpty || Scenario.Charter.HasParts(o.Id)))
            .MaxBy(o => (o.Rank, o.Key))
            ?.Id.Index
            ?? 0;
        return (prize, prize);
    }
}
