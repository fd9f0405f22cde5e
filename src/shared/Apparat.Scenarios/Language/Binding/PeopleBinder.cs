namespace Apparat.Scenarios;

/// <summary>Reads who acts: people, contenders, cadres, first ties, branches, and the formulas of traits.</summary>
internal static class PeopleBinder
{
    private const string LeadsBranch = "leads branch";
    private static readonly string[] Known =
    [
        "person",
        "born",
        "joined",
        "holds",
        "branch",
        LeadsBranch,
        "source",
        "known",
        "coder",
        "basis",
        "note",
    ];

    private const int MostPeople = 5_000;
    private const int MostTies = 100_000;
    private const int MostCadres = 200_000;
    public const int ReadyForASeat = 3;

    /// <summary>The people, from the table and then from the scenario itself, which may add to what the table says of one.</summary>
    /// <param name="context">The scenario.</param>
    /// <param name="people">What the scenario itself says.</param>
    /// <param name="table">The table; null if there is none.</param>
    /// <param name="traits">What is made of people's numbers: its names count, however a heading writes them.</param>
    public static ImmutableArray<Person> Bind(BindingContext context, Node? people, Node? table, Node? traits)
    {
        var all = ImmutableArray.CreateBuilder<Person>();
        if (table is not null && CsvTable.Read(context, table, "person") is { } csv)
        {
            var used = context.Attributes.Select(a => a.Id.Name).Concat(Weighed(traits)).ToLookup(TableText.KeyOf);
            // A column without a single number that nothing uses is one of remarks.
            (string, string)[] columns =
            [
                .. csv.Except(Known)
                    .Select(h => (Heading: h, Name: used[TableText.KeyOf(h)].FirstOrDefault()))
                    .Where(c => c.Name is not null || csv.Rows.Any(r => csv.Text(r.Cells, c.Heading) is { } cell && IsNumber(cell)))
                    .Select(c => (c.Heading, c.Name ?? c.Heading)),
            ];
            foreach (var row in csv.First(context, MostPeople, "people"))
                Row(context, csv, row, columns, all);
        }
        var inTable = all.Count;
        foreach (var (key, value) in context.AtMost(context.Entries(people, "people"), MostPeople, "people", e => e.Key.Span))
            Entry(context, key, value, all, inTable);
        return [.. all.Select(person => BranchBinder.WithSeat(context, person))];
    }

    private static bool IsNumber(string cell) => NumberText.IsNumber(cell) || DistributionText.TryNumber(cell, out _);

    private static IEnumerable<string> Weighed(Node? traits) =>
        from of in traits?.Entries ?? []
        from trait in of.Value.Entries
        from weight in trait.Value["plus"]?.Entries ?? []
        select weight.Key.Text;

    /// <summary>What persons may share by name, and what it can be.</summary>
    public static ImmutableArray<SharedAttribute> Attributes(BindingContext context, Node? node)
    {
        var all = ImmutableArray.CreateBuilder<SharedAttribute>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "attributes"), 100, "attributes", e => e.Key.Span))
        {
            context.Names.Declare(typeof(AttributeId), key.Text, all.Count);
            all.Add(
                new(
                    new AttributeId(key.Text),
                    [.. Node.ItemsOf(value).Select(v => context.Text(v, $"A value of {key.Text}")).OfType<string>()]
                )
            );
        }
        return all.ToImmutable();
    }

    /// <summary>Contenders, founders, cadres, ties, branches and traits.</summary>
    public static Cast BindCast(
        BindingContext context,
        Node root,
        Node? tables,
        ImmutableArray<Person> people,
        ImmutableArray<(string Name, double Start)> issues
    )
    {
        var (contenders, founders) = (Heads(context, root["contenders"]), Heads(context, root["founders"]));
        foreach (var both in contenders.Intersect(founders))
            context.Diagnostics.Error(
                "APP206",
                root["founders"]!.Span,
                $"{people[both.Index].Name} is both a contender and a founder.",
                repair: $"Leave {people[both.Index].Name} in one of the two lists."
            );
        if (contenders.Length + founders.Length > MostHeads)
            context.Diagnostics.Error(
                "APP108",
                root["founders"]!.Span,
                $"There are {contenders.Length} contenders and {founders.Length} founders. Together there can be at most {MostHeads}.",
                repair: "Leave out people with few supporters. They can stay in \"people\" without being contenders or founders."
            );
        // A scenario that is based on another may make contenders of its other leaders.
        var others = Heads(context, root["other leaders"]).RemoveRange(contenders).RemoveRange(founders);
        if (!others.IsEmpty && contenders.Length + founders.Length + others.Length > MostHeads)
            context.Diagnostics.Error(
                "APP108",
                root["other leaders"]!.Span,
                $"There are {contenders.Length + founders.Length + others.Length} faction leaders, but there can be at most {MostHeads}.",
                repair: "Leave out people with few supporters. They can stay in \"people\"."
            );
        var traits = root["traits"];
        context.Know(traits, "\"traits\"", ScenarioShapes.Traits);
        var cadres = root["other eligible people"];
        context.Know(cadres, "\"cadres\"", ScenarioShapes.Cadres);
        if (cadres is { IsEmpty: false })
            context.Keep(
                "the number of other eligible people",
                cadres.Span,
                cadres.Kind == NodeKind.Map ? context.Cite(cadres, Citation.None) : Citation.None
            );
        return new Cast
        {
            People = people,
            Contenders = contenders,
            OtherLeaders = others,
            Founders = founders,
            Cadres = context.Whole(
                cadres is { Kind: NodeKind.Map } ? cadres["number"] : cadres,
                "The number of other eligible people",
                0,
                MostCadres
            ) ?? (people.IsEmpty ? ForEverySeat(context.Organs) : 0),
            CadreName =
                cadres is { Kind: NodeKind.Map }
                    ? context.Text(cadres["called"], "What one of the other eligible people is called") ?? "a cadre"
                : people.IsEmpty && cadres is null ? "a member"
                : "a cadre",
            HeadTraits = Formulas(context, traits?["faction leaders"], "head", issues),
            CadreTraits = Formulas(context, traits?["other eligible people"], "cadre", issues),
            Ties = [.. TableTies(context, tables?["loyalties"]), .. Ties(context, root["loyalties"])],
            Branches = BranchBinder.Bind(context, root["branches"], tables?["branches"], [.. contenders, .. others, .. founders]),
            Following =
                root["branches"] is { } branches
                && branches["loyalties"] is { } ties
                && context.Prior(ties, "The strength of first loyalties", 0, 1) is { } strength
                    ? new FirstFollowing(strength.Prior, Evenly: false, context.Cite(branches, strength.Source))
                    : null,
        };
    }

    // A charter that names nobody can be played all the same: somebody stands ready for every seat.
    private static int ForEverySeat(IEnumerable<Organ> organs) =>
        Math.Min(
            MostCadres,
            ReadyForASeat * organs.Where(o => o is { Counted: false, Count: null, Joins.IsEmpty: true }).Sum(o => o.Seats)
        );

    private static void Row(
        BindingContext context,
        CsvTable csv,
        (int Line, string[] Cells) row,
        (string Heading, string Name)[] columns,
        ImmutableArray<Person>.Builder all
    )
    {
        if (
            !context.Says("A person", new(csv.File, row.Line, 1, 1), h => csv.Cell(row, h, context), "person")
            || csv.Cell(row, "person", context) is not { } person
            || Declare(context, person, all.Count) is not { } id
        )
            return;
        var attributes = ImmutableDictionary.CreateBuilder<string, double>(StringComparer.Ordinal);
        var labels = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (heading, name) in columns)
        {
            if (csv.Cell(row, heading, context) is not { } cell)
                continue;
            if (Label(context, name, cell) is { } label)
                labels[name] = label;
            else if (context.Number(cell) is not { } plain)
                continue;
            else if (DistributionText.TryNumber(plain, out var number))
                attributes[name] = number;
            else
                context.Diagnostics.Error(
                    "APP403",
                    cell.Span,
                    $"\"{cell.Text}\" is not a number, but the other cells of the column {heading} are.",
                    "a number, or an empty cell where nothing is known"
                );
        }
        var source = csv.Citation(row, context);
        all.Add(
            new Person
            {
                Id = id,
                Name = person.Text,
                Key = Key.Of(person.Text),
                Span = person.Span,
                Born = context.Date(csv.Cell(row, "born", context), "A day of birth"),
                Joined = context.Date(csv.Cell(row, "joined", context), "A day of joining"),
                Holds = csv.Cell(row, "holds", context) is { } holds ? Holds(context, holds) : [],
                Branch = context.Whole(csv.Cell(row, "branch", context), "A branch", 0),
                LeadsBranch = csv.Cell(row, LeadsBranch, context)?.Text,
                Attributes = attributes.ToImmutable(),
                Labels = labels.ToImmutable(),
                Source = context.Keep($"the description of {person.Text}", person.Span, source),
            }
        );
    }

    private static void Entry(BindingContext context, Node key, Node value, ImmutableArray<Person>.Builder all, int inTable)
    {
        var known = context.Named(typeof(PersonId), key.Text);
        if (known >= 0 && known < inTable)
        {
            all[known] = Adding(all[known], Told(context, all[known].Id, key, value));
            return;
        }
        if (Declare(context, key, all.Count) is { } id)
            all.Add(Told(context, id, key, value));
    }

    // The scenario's description of a person overrides the table's; the person holds the seats named in either.
    private static Person Adding(Person row, Person told) =>
        row with
        {
            Born = told.Born ?? row.Born,
            Joined = told.Joined ?? row.Joined,
            Holds = [.. row.Holds.Union(told.Holds)],
            Branch = told.Branch ?? row.Branch,
            LeadsBranch = told.LeadsBranch ?? row.LeadsBranch,
            Attributes = row.Attributes.SetItems(told.Attributes),
            Labels = row.Labels.SetItems(told.Labels),
        };

    private static Person Told(BindingContext context, PersonId id, Node key, Node value)
    {
        context.Know(value, "A person", ScenarioShapes.Person);
        var map = value.Kind == NodeKind.Map ? value : null;
        return new Person
        {
            Id = id,
            Name = key.Text,
            Key = Key.Of(key.Text),
            Span = key.Span,
            Born = context.Date(map?["born"], "A day of birth"),
            Joined = context.Date(map?["joined"], "A day of joining"),
            Holds = [.. Node.ItemsOf(map?["holds"]).Select(n => context.Organ(n, "What this person holds")).OfType<OrganId>()],
            Branch = context.Whole(map?["branch"], "A branch", 0),
            LeadsBranch = context.Text(map?[LeadsBranch], "The name of a branch"),
            Attributes = context
                .Entries(map?["attributes"], "attributes")
                .Where(e => !context.Attributes.Any(a => a.Id.Name == e.Key.Text))
                .Select(e => (e.Key.Text, context.Prior(e.Value, e.Key.Text)?.Prior.Mean))
                .Where(e => e.Mean is not null)
                .ToImmutableDictionary(e => e.Text, e => e.Mean!.Value, StringComparer.Ordinal),
            Labels = context
                .Entries(map?["attributes"], "attributes")
                .Select(e => (e.Key.Text, Label: Label(context, e.Key.Text, e.Value)))
                .Where(e => e.Label is not null)
                .ToImmutableDictionary(e => e.Text, e => e.Label!, StringComparer.Ordinal),
            Source = context.Keep(
                $"the description of {key.Text}",
                key.Span,
                map is null ? Citation.None : context.Cite(map, Citation.None)
            ),
        };
    }

    // The value of an attribute people share; null if the scenario declares none of that name.
    private static string? Label(BindingContext context, string name, Node value)
    {
        if (
            context.Attributes.FirstOrDefault(a => a.Id.Name == name) is not { } attribute
            || context.Text(value, $"The {name} of a person") is not { } text
        )
            return null;
        if (!attribute.Values.IsEmpty && !attribute.Values.Contains(text))
            context.Unknown(value, name, text, attribute.Values);
        return text;
    }

    private static PersonId? Declare(BindingContext context, Node name, int index)
    {
        if (context.Names.Find(typeof(PersonId), name.Text) < 0 && context.Names.Declare(typeof(PersonId), name.Text, index))
            return new PersonId(index);
        context.Diagnostics.Error("APP207", name.Span, $"{name.Text} is declared twice.", repair: "Keep one of the two.");
        return null;
    }

    private static ImmutableArray<OrganId> Holds(BindingContext context, Node cell) =>
        [
            .. cell
                .Text.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(name =>
                    context.Organ(
                        new Node
                        {
                            Kind = NodeKind.Text,
                            File = cell.File,
                            Line = cell.Line,
                            Column = cell.Column + cell.Text.IndexOf(name, StringComparison.Ordinal),
                            Text = name,
                        },
                        "What this person holds"
                    )
                )
                .OfType<OrganId>(),
        ];

    // Who is tied to whom is one bit a head, contender or founder, of a number of 32 bits.
    private const int MostHeads = 32;

    private static ImmutableArray<PersonId> Heads(BindingContext context, Node? node)
    {
        if (node is { Kind: NodeKind.Map })
        {
            context.Know(node, "This list", ScenarioShapes.Heads);
            context.Keep("who counts as a faction leader", node.Span, context.Cite(node, Citation.None));
            node = node["people"];
        }
        var named = context.AtMost(Node.ItemsOf(node), MostHeads, "people in this list of faction leaders", n => n.Span);
        return [.. named.Select(n => context.Person(n, "A contender")).OfType<PersonId>().Distinct()];
    }

    private static IEnumerable<Tie> Ties(BindingContext context, Node? node)
    {
        foreach (var tie in context.AtMost(Node.ItemsOf(node), MostTies, "loyalties", t => t.Span))
        {
            context.Know(tie, "A loyalty", ScenarioShapes.Tie);
            if (
                context.Says("A loyalty", tie.Span, h => tie[h], "from", "to", "strength")
                && context.Person(tie["from"], "A follower") is { } from
                && context.Person(tie["to"], "A faction leader") is { } to
                && context.Prior(tie["strength"], "The strength of a loyalty", -1, 1) is { } strength
            )
                yield return new Tie(from, to, strength.Prior, context.Keep("a loyalty", tie.Span, context.Cite(tie, strength.Source)));
        }
    }

    private static IEnumerable<Tie> TableTies(BindingContext context, Node? node)
    {
        if (node is null || CsvTable.Read(context, node, "from", "to", "strength", "source") is not { } csv)
            yield break;
        foreach (var row in csv.First(context, MostTies, "loyalties"))
        {
            var cells = new[] { "from", "to", "strength", "source" }.Select(h => csv.Cell(row, h, context)).ToArray();
            if (
                !context.Says("A loyalty", new(csv.File, row.Line, 1, 1), h => csv.Cell(row, h, context), "from", "to", "strength")
                || context.Person(cells[0], "A follower") is not { } from
                || context.Person(cells[1], "A faction leader") is not { } to
                || context.Prior(cells[2], "The strength of a loyalty", -1, 1) is not { } strength
            )
                continue;
            yield return new Tie(
                from,
                to,
                strength.Prior,
                context.Keep($"the loyalty of {cells[0]!.Text} to {cells[1]!.Text}", cells[0]!.Span, csv.Citation(row, context))
            );
        }
    }

    private static ImmutableArray<TraitFormula> Formulas(
        BindingContext context,
        Node? node,
        string group,
        ImmutableArray<(string Name, double Start)> issues
    )
    {
        var formulas = ImmutableArray.CreateBuilder<TraitFormula>();
        foreach (var (key, value) in context.Entries(node, "traits"))
        {
            var issue = issues.Select(i => i.Name).ToList().IndexOf(key.Text);
            Trait? trait = key.Text switch
            {
                "prestige" => Trait.Prestige,
                "competence" => Trait.Competence,
                "capacity" => Trait.Capacity,
                _ when issue >= 0 => Trait.Issue1 + issue,
                _ => null,
            };
            if (trait is null)
            {
                context.Unknown(key, "trait", key.Text, ["prestige", "competence", "capacity", .. issues.Select(i => i.Name)]);
                continue;
            }
            context.Know(value, "A trait", ScenarioShapes.Trait);
            var (low, high) = trait switch
            {
                Trait.Prestige => (0.0, 1.0),
                Trait.Competence => (-3.0, 3.0),
                Trait.Capacity => (0.0, 10.0),
                _ => (-1.0, 1.0),
            };
            var map = value.Kind == NodeKind.Map;
            if (context.Prior(map ? value["base"] : value, $"The base of {key.Text}") is not { } start)
                continue;
            var source = context.Keep($"{key.Text} of {group}s", key.Span, map ? context.Cite(value, start.Source) : start.Source);
            var weights = context
                .Entries(map ? value["plus"] : null, "plus")
                .Select(e =>
                    (
                        e.Key.Text,
                        context.Parameter(
                            e.Value,
                            $"{group}.{key.Text}.{e.Key.Text}",
                            "per unit",
                            $"what {e.Key.Text} adds to {key.Text} of a {group}",
                            source
                        )
                    )
                )
                .Where(w => w.Item2 is not null)
                .Select(w => (w.Text, w.Item2!))
                .ToImmutableArray();
            formulas.Add(
                new(
                    trait.Value,
                    start.Prior,
                    weights,
                    map && context.Prior(value["low"], "The least value") is { } least ? least.Prior.Mean : low,
                    map && context.Prior(value["high"], "The greatest value") is { } most ? most.Prior.Mean : high,
                    source
                )
            );
        }
        return formulas.ToImmutable();
    }
}
