namespace Apparat.Scenarios;

/// <summary>Reads the organs: offices, bodies, joint meetings, bodies of members.</summary>
internal static class OrganBinder
{
    private const int MostOrgans = 20_000;
    private const int MostSeats = 100_000;
    private const string AtPleasure = "at pleasure";

    /// <summary>Declares all names first, so that organs may speak of one another in any order.</summary>
    public static void Declare(BindingContext context, Node? node)
    {
        var index = 0;
        var entries = Entries(context, node);
        foreach (var (key, _) in entries)
        {
            if (!context.Names.Declare(typeof(OrganId), key.Text, index++))
                context.Diagnostics.Error(
                    "APP203",
                    key.Span,
                    $"There are two bodies or offices called \"{key.Text}\".",
                    repair: "Give one of them another name."
                );
        }
        for (var i = 0; i < entries.Length; i++)
        {
            if ((entries[i].Value["each"] ?? entries[i].Value["member"]) is { Kind: NodeKind.Text, Text.Length: > 0 } member)
                context.Names.DeclareMember<OrganId>(member.Text, i);
        }
    }

    /// <summary>The organs, and the recorded sizes of those whose seats are given by date.</summary>
    public static (ImmutableArray<Organ> Organs, ImmutableArray<(OrganId Organ, DateOnly Day, int Seats, Node Node)> Sizes) Bind(
        BindingContext context,
        Node? node
    )
    {
        var organs = ImmutableArray.CreateBuilder<Organ>();
        var sizes = ImmutableArray.CreateBuilder<(OrganId, DateOnly, int, Node)>();
        var index = 0;
        foreach (var (key, value) in Entries(context, node))
            organs.Add(One(context, new OrganId(index++), key, value, sizes));
        OrganPartBinder.Join(context, organs, node?.Entries ?? []);
        CheckInclusion(context, organs);
        return (organs.ToImmutable(), sizes.ToImmutable());
    }

    private static ImmutableArray<(Node Key, Node Value)> Entries(BindingContext context, Node? node) =>
        context.AtMost(context.Entries(node, "bodies"), MostOrgans, "bodies and offices", e => e.Key.Span);

    private static Organ One(
        BindingContext context,
        OrganId id,
        Node key,
        Node value,
        ImmutableArray<(OrganId, DateOnly, int, Node)>.Builder sizes
    )
    {
        var organ = new Organ
        {
            Id = id,
            Name = key.Text,
            Key = Key.Of(key.Text),
            Span = key.Span,
        };
        if (value.IsEmpty)
            return organ;
        if (value.Kind != NodeKind.Map)
        {
            context.Diagnostics.Error(
                "APP113",
                value.Span,
                $"Describe {key.Text} with properties, not with a word.",
                "{seats: 7}, {office of: Board} or {of: [Board, Committee]}"
            );
            return organ;
        }
        context.Know(value, "A body", ScenarioShapes.Organ);
        var before = sizes.Count;
        var range = Range(context, value["seats"]);
        var least = context.Whole(value["least"], "The fewest seats", 1, MostSeats) ?? range?.Least;
        var seats = range is not null || value["seats"] is null ? least ?? 1 : Seats(context, id, value["seats"], sizes);
        if (seats < least)
            context.Diagnostics.Error(
                "APP121",
                value["least"]!.Span,
                $"{key.Text} must have at least {least} seats, but has only {seats}.",
                repair: "Correct \"seats\" or \"least\"."
            );
        var most = Math.Max(seats, sizes.Skip(before).Select(s => s.Item3).DefaultIfEmpty(0).Max());
        var source = context.Keep($"the description of {key.Text}", key.Span, context.Cite(value, Citation.None));
        most = Math.Max(most, context.Whole(value["most"], "The most seats", 1, MostSeats) ?? range?.Most ?? 0);
        return organ with
        {
            Seats = seats,
            MostSeats = most,
            LeastSeats = least,
            IsCapped = value["most"] is not null || range is not null,
            PartOf = context.Organ(value["part of"], "The body that these seats are part of"),
            Member = Member(context, id, value),
            AlsoCalled = [.. Node.ItemsOf(value["also called"]).Select(n => n.Text)],
            Assumed = [.. Node.ItemsOf(value["assumed"]).Select(n => n.Text)],
            OfficeOf = context.Organ(value["office of"], "The body an office heads"),
            Joins = [.. Node.ItemsOf(value["of"]).Select(n => context.Organ(n, "A body in a joint meeting")).OfType<OrganId>()],
            Meets = Meetings(context, value["meets"]),
            Term = TermOf(context, value["term"]),
            ServesAtPleasure = value["term"] is { Kind: NodeKind.Text, Text: AtPleasure },
            Rank = context.Prior(value["rank"], "A rank", 0)?.Prior.Mean ?? 0,
            Turnover = context.Parameter(
                value["turnover"],
                $"{key.Text}.turnover",
                "per month",
                $"natural turnover of a seat in {key.Text}",
                source,
                0,
                1
            )
                is { } turnover
                ? turnover with
                {
                    Accrues = Accrual.Rate,
                }
                : null,
            HeadsLeave = context.Flag(value["faction leaders leave"], "\"faction leaders leave\""),
            StartsFull = context.Flag(value["starts full"], "\"starts full\""),
            AgeAtEntry = context.Prior(value["age at entry"], "An age", 0)?.Prior,
            YearsServed = context.Prior(value["years served"], "A number of years", 0)?.Prior,
            LeadsBranches = context.Flag(value["leads branches"], "\"leads branches\""),
            Counted = context.Flag(value["counted"], "\"counted\""),
            Count = HowMany(context, key, value["count"], source),
            Turnout = context.Parameter(
                value["turnout"],
                $"{key.Text}.turnout",
                "share",
                $"share of {key.Text} that turns up",
                source,
                0,
                1
            ),
            Split = SplitBy(context, value["split"]),
            Pool = [.. Node.ItemsOf(value["pool"]).Select(n => context.Organ(n, "A body of the pool")).OfType<OrganId>()],
            Closed = context.Flag(value["closed"], "\"closed\""),
            Source = source,
        };
    }

    // "member" is the older spelling of "each".
    private static string? Member(BindingContext context, OrganId id, Node value)
    {
        var node = value["each"] ?? value["member"];
        if (context.Text(node, "The name of one member") is not { Length: > 0 } name)
            return null;
        if (context.Names.Member(id.Index) != name)
            context.Diagnostics.Error(
                "APP209",
                node!.Span,
                $"\"{name}\" is already the name of something else.",
                "what one member of this body is called, such as Director",
                "Choose a name that no other body, office or group of members has."
            );
        return name;
    }

    private static AttributeId? SplitBy(BindingContext context, Node? node)
    {
        if (context.Text(node, "The attribute that splits a body") is not { } name)
            return null;
        if (context.Attributes.Any(a => a.Id.Name == name))
            return new AttributeId(name);
        context.Unknown(node!, "attribute", name, context.Attributes.Select(a => a.Id.Name));
        return null;
    }

    // "1.200" members were typed where a point stands between the thousands: nobody counts parts of people.
    private static Parameter? HowMany(BindingContext context, Node key, Node? node, Citation source)
    {
        var count = context.Parameter(node, $"{key.Text}.count", "members", $"how many {key.Text} there are", source, 0);
        if (count?.Prior is Fixed { Value: >= 1 and < 1000 and var members } && node!.Text.Split(' ')[0] is [.., '.', _, _, _])
            context.Diagnostics.Error(
                "APP121",
                node!.Span,
                Invariant($"{key.Text} cannot be {members:F3} people."),
                "a whole number, such as 1200, or a range, such as 1000..1400"
            );
        return count;
    }

    private static (int Least, int Most)? Range(BindingContext context, Node? node)
    {
        if (node is not { Kind: NodeKind.Text } || node.Text.Split("..", StringSplitOptions.TrimEntries) is not [var from, var to])
            return null;
        if (
            QuantitySyntax.TryWhole(from, out var least)
            && QuantitySyntax.TryWhole(to, out var most)
            && least > 0
            && least <= most
            && most <= MostSeats
        )
            return (least, most);
        context.Diagnostics.Error(
            "APP121",
            node.Span,
            $"Seats cannot be \"{node.Text}\".",
            $"two whole numbers from 1 to {MostSeats}, the smaller one first, such as 3..9"
        );
        return (MostSeats, MostSeats);
    }

    private static int Seats(BindingContext context, OrganId id, Node? node, ImmutableArray<(OrganId, DateOnly, int, Node)>.Builder sizes)
    {
        if (node is not { Kind: NodeKind.Map })
            // An unreadable number of seats leaves room for all holders, so that one mistake gives one message.
            return node is null ? 1 : context.Whole(node, "Seats", 1, MostSeats) ?? MostSeats;
        var first = 1;
        var earliest = DateOnly.MaxValue;
        foreach (var (day, seats) in node.Entries)
        {
            if (
                context.Date(day, "The day from which a size holds") is not { } from
                || context.Whole(seats, "Seats", 1, MostSeats) is not { } number
            )
                continue;
            if (from < earliest)
                (earliest, first) = (from, number);
            if (from > context.From)
                sizes.Add((id, from, number, day));
        }
        if (earliest > context.From && context.From != default && earliest != DateOnly.MaxValue)
            context.Diagnostics.Warning(
                "APP124",
                node.Span,
                $"There is no size for the first day, {context.From:yyyy-MM-dd}. Apparat uses {first}."
            );
        return first;
    }

    private static Meetings Meetings(BindingContext context, Node? node)
    {
        if (node is null)
            return Model.Meetings.Monthly;
        if (node.Kind == NodeKind.List)
            return new([.. node.Items.Select(n => context.Date(n, "A meeting")).OfType<DateOnly>().Order()]);
        if (node.Kind == NodeKind.Map)
        {
            context.Know(node, "\"meets\"", ScenarioShapes.Meets);
            var rhythm = Meetings(context, node["statute"]);
            return new(
                [.. Node.ItemsOf(node["dates"]).Select(n => context.Date(n, "A meeting")).OfType<DateOnly>().Order()],
                node["statute"] is null ? 0 : rhythm.EveryMonths,
                node["statute"] is null ? 0 : rhythm.EveryDays
            );
        }
        if (node.Text == "weekly")
            return new([], 1, 7);
        var words = node.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var months = words switch
        {
            ["monthly"] => 1,
            ["quarterly"] => 3,
            ["half-yearly"] => 6,
            ["yearly"] => 12,
            ["never"] => 0,
            ["every", var n, "months"] when QuantitySyntax.TryWhole(n, out var m) && m > 0 => m,
            ["every", var n, "years"] when QuantitySyntax.TryWhole(n, out var y) && y > 0 => 12 * y,
            _ => -1,
        };
        if (months < 0)
            context.Diagnostics.Error(
                "APP125",
                node.Span,
                $"Apparat does not understand \"{node.Text}\" as the time between meetings.",
                "weekly, monthly, quarterly, half-yearly, yearly, never, every 2 months, every 5 years or a list of dates"
            );
        return new([], Math.Max(0, months));
    }

    private static Term TermOf(BindingContext context, Node? node)
    {
        if (node is null || context.Text(node, "A term") is not { } text || text is AtPleasure or "for life")
            return Term.AtPleasure;
        const string until = "until next ";
        if (text.StartsWith(until, StringComparison.Ordinal))
        {
            var name = text[until.Length..];
            var index = context.Names.Find(typeof(OrganId), name);
            if (index < 0)
                context.Unknown(node, "body", name, context.Names.Of(typeof(OrganId)));
            return index < 0 ? Term.AtPleasure : new Term(Until: new OrganId(index));
        }
        var words = text.Split(' ');
        if (
            words is [var n, var unit]
            && QuantitySyntax.TryWhole(n, out var length)
            && length > 0
            && unit is "month" or "months" or "year" or "years"
        )
            return new Term(Months: unit[0] == 'y' ? 12 * length : length);
        context.Diagnostics.Error(
            "APP126",
            node.Span,
            $"Apparat does not understand \"{text}\" as a term of office.",
            "at pleasure, for life, 12 months, 4 years, or until next <body>"
        );
        return Term.AtPleasure;
    }

    // A joint meeting of itself, or an office of an office of itself, would never end.
    private static void CheckInclusion(BindingContext context, ImmutableArray<Organ>.Builder organs)
    {
        for (var i = 0; i < organs.Count; i++)
        {
            if (IncludesItself(i))
            {
                context.Diagnostics.Error(
                    "APP204",
                    organs[i].Span,
                    $"{organs[i].Name} includes itself.",
                    repair: "Remove its own name from \"of\" or \"office of\"."
                );
                organs[i] = organs[i] with { Joins = [], OfficeOf = null };
            }
            if (organs[i].OfficeOf is not null && !organs[i].Joins.IsEmpty)
                context.Diagnostics.Error(
                    "APP205",
                    organs[i].Span,
                    $"{organs[i].Name} cannot be both the head of a body and a joint meeting.",
                    repair: "Keep only one of \"office of\" and \"of\"."
                );
        }

        bool IncludesItself(int organ)
        {
            var seen = new HashSet<int>();
            var next = new Stack<int>([organ]);
            while (next.TryPop(out var one))
            {
                foreach (var part in organs[one].OfficeOf is { } headed ? organs[one].Joins.Add(headed) : organs[one].Joins)
                {
                    if (part.Index == organ)
                        return true;
                    if (seen.Add(part.Index))
                        next.Push(part.Index);
                }
            }
            return false;
        }
    }
}
