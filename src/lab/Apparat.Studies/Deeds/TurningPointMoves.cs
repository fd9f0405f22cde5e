using static Apparat.Model.InterventionKind;

namespace Apparat.Studies;

/// <summary>The deeds that are tried at a turning point. Each costs a set of runs, so they are those by or about one contender.</summary>
internal static class TurningPointMoves
{
    private const int Months = 12;

    public static IEnumerable<PossibleMove> At(Scenario scenario, Statement said, DateOnly day, IEnumerable<PersonId> seated)
    {
        var people = scenario.Cast.Contenders.Intersect(seated).ToList();
        var outcome = scenario.Outcomes.First(o => o.Name == said.Outcome);
        var centre = people
            .OrderByDescending(p => said.Columns.Contains(ColumnName.Of(outcome, scenario[p])))
            .ThenByDescending(p => p == scenario.Question?.Holder)
            .FirstOrDefault();
        var until = new[] { day.AddMonths(Months).AddDays(-1), scenario.Calendar.Until }.Min();
        return from person in people
            from deed in Of(new(StaysNeutral, person, day, until), centre, people.FindAll(p => p != person && p != centre))
            select new PossibleMove(scenario[person].Name, deed.Action(scenario), deed);
    }

    private static IEnumerable<Intervention> Of(Intervention neutral, PersonId centre, List<PersonId> others) =>
        [
            neutral,
            neutral with
            {
                Kind = PlacesSupporters,
            },
            .. neutral.Person == centre
                ? others.Select(other => neutral with { Kind = Moves, Other = other })
                : new[] { Supports, Opposes, Moves }
                    .Select(kind => neutral with { Kind = kind, Other = centre })
                    .Concat(others.Select(other => neutral with { Kind = OffersAlliance, Other = other, Against = centre })),
        ];
}
