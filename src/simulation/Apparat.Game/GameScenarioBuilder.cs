using Apparat.Model;
using Apparat.Numerics;

namespace Apparat.Game;

/// <summary>Adds to a scenario what a game needs and by-laws do not say: contenders, and a body to compete in.</summary>
internal static class GameScenarioBuilder
{
    private const int Members = 100;

    private static readonly string[] Names = ["Ada", "Basil", "Celia"];

    /// <summary>The body of highest rank. Without ranks, it is the one with the most powers.</summary>
    public static Organ MainBody(Charter charter)
    {
        var powers = charter.Influences.ToLookup(i => i.Influence.From);
        return charter
                .Organs.Where(o => !charter.HasCountedMembers(o.Id) && o.PartOf is null && (o.Joins.IsEmpty || charter.HasParts(o.Id)))
                .Where(o => Seats(charter, o).Skip(Names.Length - 1).Any())
                .MaxBy(o => (o.Rank, powers[o.Id].Count()))
            ?? throw new RefusedCallException(
                $"These rules have no board or committee with {Names.Length} seats or more, so there is nothing to compete for."
            );
    }

    /// <summary>Seats three invented equals in the main body. The first is its head, if it has one.</summary>
    public static Scenario WithContenders(Scenario scenario)
    {
        if (scenario.Cast.Contenders.Length > 1)
            return scenario;
        if (!scenario.Cast.People.IsEmpty)
            throw new RefusedCallException("A game needs at least two contenders. List them under \"contenders\" in the scenario.");
        var (charter, body) = (scenario.Charter, MainBody(scenario.Charter));
        var office = charter.Organs.Where(o => o.OfficeOf == body.Id).Select(o => o.Id).Take(1);
        var people = Seats(charter, body)
            .Take(Names.Length)
            .Select(
                (seat, i) =>
                    new Person
                    {
                        Id = new(i),
                        Name = Names[i],
                        Key = Key.Of(Names[i]),
                        Holds = i == 0 ? [seat, .. office] : [seat],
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
