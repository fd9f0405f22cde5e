namespace Apparat.Game;

/// <summary>Adds to a scenario what a game needs and by-laws do not say: contenders, and a body to compete in.</summary>
internal static class GameScenarioBuilder
{
    private const int Members = 100;

    private static readonly string[] Names = ["Ada", "Basil", "Celia"];

    public static Organ MainBody(Charter charter) =>
        PlayedRules.MainBody(charter)
        ?? throw new RefusedCallException(
            $"These rules have no board or committee with {PlayedRules.Players} seats or more, so there is nothing to compete for."
        );

    /// <summary>Seats three invented equals in the main body. The first is its head, if it has one.</summary>
    public static Scenario WithContenders(Scenario scenario)
    {
        if (scenario.Cast.Contenders.Length > 1)
            return scenario;
        if (!scenario.Cast.People.IsEmpty)
            throw new RefusedCallException("A game needs at least two contenders. List them under \"contenders\" in the scenario.");
        var (charter, body) = (scenario.Charter, MainBody(scenario.Charter));
        var office = PlayedRules.OfficeOf(charter, body);
        var people = Seats(charter, body)
            .Take(PlayedRules.Players)
            .Select(
                (seat, i) =>
                    new Person
                    {
                        Id = new(i),
                        Name = Names[i],
                        Key = Key.Of(Names[i]),
                        Holds = i == 0 && office is not null ? [seat, office.Id] : [seat],
                    }
            )
            .ToList();
        var leanings = people.Select(p => (p.Id, (Distribution)new Uniform(0.1, 0.3)));
        return scenario with
        {
            About =
                $"Three invented people compete under these rules. Each starts with a seat in {body.NameInText} and a following among the members.",
            Charter = charter with
            {
                Organs = [.. charter.Organs.Select(o => (o.PartOf ?? o.OfficeOf ?? o.Id) == body.Id ? o with { Rank = body.Rank + 1 } : o)],
            },
            Cast = scenario.Cast with
            {
                People = [.. people],
                Contenders = [.. people.Select(p => p.Id)],
                HeadTraits = [new(Trait.Prestige, new Uniform(0.2, 0.8), [], 0, 1, Citation.None)],
                Branches =
                [
                    .. scenario
                        .Cast.Branches.DefaultIfEmpty(new("Members", Key.Of("Members"), Members, [], Citation.None))
                        .Select(b => b with { Leanings = [.. leanings] }),
                ],
                Following = new(new Uniform(0.2, 0.8), Evenly: false, Citation.None),
            },
        };
    }

    private static IEnumerable<OrganId> Seats(Charter charter, Organ body) =>
        charter
            .SeatsOf(body.Id)
            .OrderByDescending(part => charter[part].Seats)
            .SelectMany(part => Enumerable.Repeat(part, charter[part].Seats));
}
