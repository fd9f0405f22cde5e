namespace Apparat.Scenarios;

/// <summary>Reads what really happened to the seats.</summary>
internal static class SeatRecordBinder
{
    private const int MostTenures = 100_000;

    /// <summary>The bodies of which the record has every member.</summary>
    public static ImmutableArray<OrganId> Covers(BindingContext context, Node? node) =>
        [.. Node.ItemsOf(node?["covers"]).Select(n => context.Organ(n, "A body that the record covers")).OfType<OrganId>()];

    /// <summary>The recorded seats, from the table and then from the scenario itself.</summary>
    public static Record Bind(BindingContext context, Node? node, Node? table, Cast cast)
    {
        context.Know(node, "\"record\"", ScenarioShapes.Record);
        var covers = Covers(context, node);
        var tenures = ImmutableArray.CreateBuilder<Tenure>();
        var places = new List<SourceSpan>();
        if (table is not null && CsvTable.Read(context, table, "person", "organ", "from", "until", "source") is { } csv)
        {
            foreach (var row in csv.First(context, MostTenures, "recorded seats"))
                Add(
                    context,
                    tenures,
                    places,
                    key => csv.Cell(row, HeadingOf(key), context),
                    new(csv.File, row.Line, 1, 1),
                    csv.Citation(row, context)
                );
        }
        foreach (var seat in context.AtMost(Node.ItemsOf(node?["seats"]), MostTenures, "recorded seats", s => s.Span))
        {
            context.Know(seat, "A recorded seat", ScenarioShapes.RecordedSeat);
            Add(context, tenures, places, h => seat[h], seat.Span, context.Cite(seat, Citation.None));
        }
        // A failed export must not count as proof that nobody ever held a seat.
        if (table is not null && tenures.Count == 0 && !covers.IsEmpty && !context.Diagnostics.HasErrors)
        {
            context.Diagnostics.Warning(
                "APP147",
                table.Span,
                $"{table.Text} has no rows, so the record says nothing about who held a seat.",
                repair: "Export the table again, or add its rows."
            );
            covers = [];
        }
        CheckOverlaps(context, tenures, places, cast.People);
        foreach (var (tenure, place) in tenures.Zip(places))
        {
            if (tenure.Branch is { } branch)
                BranchBinder.CheckBranch(context, cast, context.Organs[tenure.Organ.Index], branch, place);
        }
        return new Record(tenures.ToImmutable(), covers, []) { DeathsAreGiven = context.Flag(node?["deaths given"], "\"deaths given\"") };
    }

    // A table may have a column "branch" for its author's own use.
    private static string HeadingOf(string key) => key == "branch" ? "leads branch" : key;

    private static void Add(
        BindingContext context,
        ImmutableArray<Tenure>.Builder tenures,
        List<SourceSpan> places,
        Func<string, Node?> cell,
        SourceSpan place,
        Citation source
    )
    {
        if (
            !context.Says("A recorded seat", place, cell, "person", "organ", "from")
            || context.Organ(cell("organ"), "A body or office") is not { } organ
            || context.Date(cell("from"), "The first day of a tenure") is not { } from
        )
            return;
        var until = context.Date(cell("until"), "The last day of a tenure");
        if (until < from)
            context.Diagnostics.Error("APP603", cell("until")!.Span, "This tenure ends before it begins.");
        // Those who rose later are cadres of the story: the record names them, the cast does not.
        var name = cell("person")?.Text ?? "";
        var index = context.Named(typeof(PersonId), name);
        if (source.Keys.IsEmpty)
            context.Diagnostics.Warning(
                "APP504",
                place,
                $"There is no source for the seat of {name} in {context.Organs[organ.Index].Name}.",
                repair: "Write the key of a source in sources.bib into the column source."
            );
        tenures.Add(
            new(index < 0 ? PersonId.None : new PersonId(index), organ, from, until, source) { Name = name, Branch = cell("branch")?.Text }
        );
        places.Add(place);
    }

    private static void CheckOverlaps(
        BindingContext context,
        IEnumerable<Tenure> tenures,
        IEnumerable<SourceSpan> places,
        ImmutableArray<Person> people
    )
    {
        foreach (var same in tenures.Zip(places).Where(t => !t.First.Person.IsNone).GroupBy(t => (t.First.Person, t.First.Organ)))
        {
            var ordered = same.OrderBy(t => t.First.From).ToList();
            for (var i = 1; i < ordered.Count; i++)
            {
                if ((ordered[i - 1].First.Until ?? DateOnly.MaxValue) > ordered[i].First.From)
                    context.Diagnostics.Warning(
                        "APP604",
                        ordered[i].Second,
                        $"The record has {people[same.Key.Person.Index].Name} twice in the same body around {ordered[i].First.From:yyyy-MM-dd}."
                    );
            }
        }
    }
}
