namespace Apparat.Scenarios;

/// <summary>Reads the branches of the membership, and checks who leads them.</summary>
internal static class BranchBinder
{
    private const int Most = 10_000;

    /// <summary>The branches of the table, then those that the scenario names, then those that it only counts.</summary>
    public static ImmutableArray<Branch> Bind(BindingContext context, Node? node, Node? table, ImmutableArray<PersonId> heads)
    {
        context.Know(node, "\"branches\"", ScenarioShapes.Branches);
        var leanings = Leanings(context, node?["leanings"], heads);
        var source = node is null ? Citation.None : context.Keep("the branches", node.Span, context.Cite(node, Citation.None));
        var branches = ImmutableArray.CreateBuilder<Branch>();
        if (table is not null && CsvTable.Read(context, table, "branch", "members") is { } csv)
        {
            foreach (var row in csv.First(context, Most, "branches"))
            {
                if (
                    context.Says("A branch", new(csv.File, row.Line, 1, 1), h => csv.Cell(row, h, context), "branch", "members")
                    && csv.Cell(row, "branch", context) is { } name
                    && context.Prior(csv.Cell(row, "members", context), "Members", 0) is { } members
                )
                    branches.Add(new(name.Text, Key.Of(name.Text), members.Prior.Mean, leanings, source));
            }
        }
        foreach (var (name, branch) in context.AtMost(context.Entries(node?["named"], "named"), Most, "branches", e => e.Key.Span))
        {
            if (Named(context, name, branch, leanings, heads) is { } named)
                branches.Add(named);
        }
        var number = context.Whole(node?["number"], "The number of branches", 0, Most) ?? 0;
        var called = context.Text(node?["called"], "What a branch is called") ?? "Branch";
        var size = context.Prior(node?["members"], "Members", 0)?.Prior.Mean ?? 1;
        for (var i = 0; i < number; i++)
        {
            var name = Invariant($"{called} {i + 1}");
            branches.Add(new(name, Key.Of(name), size, leanings, source));
        }
        return branches.ToImmutable();
    }

    /// <summary>Anyone who leads a branch holds a seat in the body that leads them.</summary>
    public static Person WithSeat(BindingContext context, Person person) =>
        person.LeadsBranch is not null
        && context.Organs.FirstOrDefault(organ => organ.LeadsBranches) is { } bosses
        && !person.Holds.Contains(bosses.Id)
            ? person with
            {
                Holds = person.Holds.Add(bosses.Id),
            }
            : person;

    /// <summary>Reports a boss whose branch is unknown, taken or left to chance.</summary>
    public static void CheckBosses(BindingContext context, Scenario scenario)
    {
        var bosses = scenario.Charter.Organs.FirstOrDefault(organ => organ.LeadsBranches);
        var leaders = new Dictionary<string, Person>(StringComparer.Ordinal);
        foreach (var person in scenario.Cast.People)
        {
            if (person.LeadsBranch is { } branch)
            {
                CheckBranch(context, scenario.Cast, bosses, branch, person.Span);
                if (!leaders.TryAdd(branch, person))
                    context.Diagnostics.Error(
                        "APP671",
                        person.Span,
                        $"{leaders[branch].Name} and {person.Name} both lead {branch} on the first day.",
                        repair: "Keep \"leads branch\" for one of them."
                    );
            }
            else if (bosses is not null && person.Holds.Contains(bosses.Id) && person.Branch < scenario.Cast.Branches.Length)
            {
                var home = scenario.Cast.Branches[person.Branch.Value].Name;
                context.Diagnostics.Warning(
                    "APP672",
                    person.Span,
                    $"{person.Name} comes from {home}, but may lead any branch: \"branch\" says only where somebody comes from.",
                    repair: $"Add \"leads branch: {home}\" to {person.Name}."
                );
            }
        }
    }

    /// <summary>Reports a branch that no seat of a body leads on the first day.</summary>
    public static void CheckBranch(BindingContext context, Cast cast, Organ? body, string branch, SourceSpan place)
    {
        if (body is not { LeadsBranches: true })
        {
            context.Diagnostics.Error(
                "APP670",
                place,
                $"Nobody can lead {branch}, because {(body is null ? "no body leads" : $"{body.Name} does not lead")} branches.",
                repair: "Write \"leads branches: yes\" for the body in which each branch has a seat."
            );
        }
        else if (cast.BranchCalled(branch) is var number && (number < 0 || number >= body.Seats))
        {
            context.Diagnostics.Error(
                "APP670",
                place,
                $"No seat of {body.Name} leads a branch called \"{branch}\" on the first day.",
                string.Join(", ", cast.Branches.Take(Math.Min(12, body.Seats)).Select(known => known.Name)),
                "Use the name of a branch, or add it under \"branches\"."
            );
        }
    }

    private static Branch? Named(
        BindingContext context,
        Node name,
        Node branch,
        ImmutableArray<(PersonId Head, Distribution Share)> usual,
        ImmutableArray<PersonId> heads
    )
    {
        context.Know(branch, "A branch", ScenarioShapes.NamedBranch);
        if (
            !context.Says("A branch", name.Span, key => branch[key], "members")
            || context.Prior(branch["members"], "Members", 0) is not { } members
        )
            return null;
        var own = Leanings(context, branch["leanings"], heads);
        ImmutableArray<PersonId> leaders = [.. own.Select(leaning => leaning.Head)];
        var source = context.Keep($"the size of {name.Text}", name.Span, context.Cite(branch, members.Source));
        return new(name.Text, Key.Of(name.Text), members.Prior.Mean, [.. usual.ExceptBy(leaders, l => l.Head), .. own], source)
        {
            OwnLeanings = leaders,
            NextBosses = [.. Node.ItemsOf(branch["next bosses"]).Select(boss => context.Person(boss, "A next boss")).OfType<PersonId>()],
        };
    }

    private static ImmutableArray<(PersonId Head, Distribution Share)> Leanings(
        BindingContext context,
        Node? node,
        ImmutableArray<PersonId> heads
    ) =>
        [
            .. from leaning in context.Entries(node, "leanings")
            let head = context.Person(leaning.Key, "A faction leader")
            let share = context.Prior(leaning.Value, "A part of the members", 0, 1)?.Prior
            where head is not null && heads.Contains(head.Value) && share is not null
            select (head.Value, share),
        ];
}
