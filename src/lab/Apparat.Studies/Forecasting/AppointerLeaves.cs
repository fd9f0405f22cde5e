namespace Apparat.Studies;

/// <summary>An office that nothing fills again loses its holder by turnover, and the body that it appoints then drains.</summary>
internal sealed record AppointerLeaves : Caution
{
    public override string Id => "appointer-leaves";

    public override int Rank => 0;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        var scenario = answer.Scenario;
        var rules = scenario.Rules.OfType<SelectionRule>().ToList();
        return rules
            .SelectMany(r => r.AllInfluences.Select(i => i.From))
            .Except(rules.SelectMany(r => r.Fills))
            .Except(scenario.Cast.Contenders.SelectMany(p => scenario[p].Holds))
            .Select(id => scenario.Charter[id])
            .Where(o => o is { Seats: 1, Count: null, Joins.IsEmpty: true } && o.Turnover?.Prior.High != 0)
            .Select(office => new Warning(
                Id,
                "the bodies",
                $"No contender holds {office.Name} on the first day, and no clause fills it.",
                "Anyone else may leave by turnover. The office then chooses nobody, and seats stay empty.",
                $"Let a contender hold {office.Name}, or give it \"turnover: 0\"."
            ));
    }
}
