namespace Apparat.Scenarios;

/// <summary>
/// Reads the law a charter stands under, and takes from it the clauses on matters of which the charter says nothing. What the law says of organs
/// the charter does not have is not taken.
/// </summary>
internal static class LawBinder
{
    /// <summary>The one term that a law may define for the clauses under it.</summary>
    public const string SpecialResolution = "special resolution";

    /// <summary>Opens the law. This comes before the charter's own clauses, because the law defines words that they use.</summary>
    public static Node? Open(BindingContext context, Node? under)
    {
        if (under is null || under.IsEmpty)
            return null;
        if (under.Kind == NodeKind.Map)
            context.Know(under, "\"under\"", ScenarioShapes.Under);
        var place = under.Kind == NodeKind.Map ? under["law"] : under;
        if (place is null || context.Text(place, "The file of a law") is not { } file)
        {
            if (place is null)
                context.Diagnostics.Error(
                    "APP140",
                    under.Span,
                    "The name of the law's file is missing.",
                    "law: a file of default clauses in the same folder"
                );
            return null;
        }
        var open = context.Open;
        if (ShippedLaw.Open($"{file}.yaml") is not null && open(file) is null)
            (file, open) = ($"{file}.yaml", ShippedLaw.Open);
        if (open(file) is not { } bytes)
        {
            context.Diagnostics.Error(
                "APP130",
                place.Span,
                $"There is no file \"{file}\" in the scenario's folder.",
                $"a file of default clauses, or one of {string.Join(", ", ShippedLaw.All.Select(l => l.Id))}"
            );
            return null;
        }
        var yaml = YamlText.Read(file, bytes, context.Diagnostics);
        context.Lines[file] = yaml.Lines;
        if (yaml.Root is not { Kind: NodeKind.Map } law)
        {
            if (yaml.Root is { } other)
                context.Diagnostics.Error("APP114", other.Span, "A law must be a list of names with values.", "law: its title");
            return null;
        }
        context.Know(law, "A law", ScenarioShapes.Law);
        if (context.Text(law["law"], "The title of a law") is not { Length: > 0 })
        {
            context.Diagnostics.Error("APP115", law.Span, "This law has no title.", "law: its title");
            return null;
        }
        if (context.Text(law["sources"], "The bibliography of a law") is { } bibliography)
            ReadSources(context, law["sources"]!, bibliography, open);
        if (context.Text(law[SpecialResolution], "The majority for a special resolution") is { } majority)
            context.Definitions[SpecialResolution] = majority;
        return law;
    }

    /// <summary>The clauses that an opened law adds to the charter's own, and what there is to say about the law.</summary>
    public static (ImmutableArray<Clause> Clauses, GoverningLaw? Law) Bind(
        BindingContext context,
        Node? law,
        Node? roles,
        ImmutableArray<Clause> own
    )
    {
        if (law is null)
            return ([], null);
        var here = Names(context, roles, law, [.. context.Organs]);
        var sections = LawSection.AllOf(context, law, Playing(context, law, here, "Members") is { } members ? SizeOf(members) : 0);
        var binding = Node.ItemsOf(law["binding"]).Select(b => b.Text).ToHashSet();
        var about = new GoverningLaw(
            law["law"]!.Text,
            context.Text(law["text of"], "The date of a law") ?? "",
            context.Text(law["left out"], "What a law leaves out") ?? "",
            [.. sections.Select(s => (s.Id, s.Number.Text))],
            [.. sections.Where(s => binding.Contains(s.Number.Text)).Select(s => s.Id)]
        )
        {
            BySize = [.. sections.Where(s => s.IsBySize).Select(s => s.Id)],
        };
        return (Taken(context, about, law, sections, here, own), about);

        double SizeOf(OrganId body) =>
            context.Organs[body.Index] is var organ && organ.Joins.IsEmpty
                ? organ.Count?.Prior.Mean ?? organ.Seats
                : organ.Joins.Sum(SizeOf);
    }

    // The organ that stands for a body of the law. The members of the law's Board are not its Members, whatever they are called.
    private static OrganId? Playing(BindingContext context, Node law, DeclaredNames here, string role) =>
        here.Find(typeof(OrganId), role) is >= 0 and var named ? new OrganId(named)
        : here.FirstOrgan(here.AsDeclared(role)) is { } organ
        && context.Entries(law["bodies"], "bodies").All(b => here.Find(typeof(OrganId), b.Key.Text) != organ.Index)
            ? organ
        : null;

    // What is said of the members' meeting is said of the members. Each right to call it is a matter of its own: that the board
    // admits members or calls their meetings does not settle whether the members can call one.
    private static IEnumerable<(string Matter, OrganId? About)> Matters(Rule rule, Organ[] organs)
    {
        var calls = rule.Norms.OfType<InitiativeNorm>().Select(n => ($"called by {People(n.Who.Of)}", People(n.On))).ToList();
        return calls.Count > 0 ? calls : rule.Matters.Select(m => (m.Matter, People(m.About)));

        OrganId? People(OrganId? organ) =>
            organ is not { } id ? null
            : organs[id.Index] is { Joins: [var members] } && organs[members.Index].PartOf is null ? members
            : organs[id.Index].PartOf ?? id;
    }

    // Clauses that speak of an organ the charter lacks can be read with the law's own names only.
    private static ImmutableArray<Clause> Taken(
        BindingContext context,
        GoverningLaw about,
        Node law,
        ImmutableArray<LawSection> sections,
        DeclaredNames here,
        ImmutableArray<Clause> own
    )
    {
        var (grammar, lawsOwn) = (
            Grammar.For(context.Lexicon, here, Grammar.RuleFamilies),
            Grammar.For(context.Lexicon, LawsOwn(context, law, _ => true), Grammar.RuleFamilies)
        );
        var settled = own.SelectMany(c => c.Rules).SelectMany(r => Matters(r, context.Organs)).ToHashSet();
        var taken = ImmutableArray.CreateBuilder<Clause>();
        var lacking = LawsOwn(context, law, role => Playing(context, law, here, role) is null);
        foreach (var (id, key, value, _) in sections)
        {
            var apart = new BindingContext(context.Lexicon, new Diagnostics(), context.Open) { From = context.From };
            foreach (var source in context.Sources)
                apart.Sources[source.Key] = source.Value;
            var clause = ClauseBinder.One(apart, grammar, id, key, value);
            var sentences = Node.ItemsOf(value["means"] ?? value).Select(s => (s["means"] ?? s).Text);
            if (apart.Diagnostics.HasErrors || sentences.Any(s => lacking.FirstOrgan(s) is not null))
            {
                var read = new BindingContext(context.Lexicon, context.Diagnostics, context.Open) { From = context.From };
                foreach (var source in context.Sources)
                    read.Sources[source.Key] = source.Value;
                ClauseBinder.One(read, lawsOwn, clause.Id, key, value);
                continue;
            }
            ImmutableArray<Rule> open =
            [
                .. clause.Rules.Where(r => about.Binding.Contains(clause.Id) || !Matters(r, context.Organs).Any(settled.Contains)),
            ];
            if (open.IsEmpty)
                continue;
            taken.Add(clause with { Rules = open, DefaultOf = about.Title });
            context.Data.AddRange(apart.Data);
        }
        return taken.ToImmutable();
    }

    // The organs here, and the law's names for those of them that are meant.
    private static DeclaredNames Names(BindingContext context, Node? map, Node law, ImmutableArray<Organ> organs)
    {
        var names = new DeclaredNames { Organs = organs };
        // A charter may use a name of the law for something else, such as an office called Director.
        var reserved = context
            .Entries(law["bodies"], "bodies")
            .Where(b => map?[b.Key.Text] is not null)
            .SelectMany(b => new[] { b.Key.Text, b.Value["each"]?.Text })
            .ToHashSet();
        foreach (var organ in organs)
            names.Declare(typeof(OrganId), reserved.Contains(organ.Name) ? $"Own {organ.Name}" : organ.Name, organ.Id.Index);
        foreach (var (role, target) in context.Entries(map, "as"))
        {
            if (!context.Entries(law["bodies"], "bodies").Any(o => o.Key.Text == role.Text))
                context.Unknown(role, "body in this law", role.Text, context.Entries(law["bodies"], "bodies").Select(o => o.Key.Text));
            else if (context.Organ(target, "A body of this scenario") is { } organ)
                names.Declare(typeof(OrganId), role.Text, organ.Index);
        }
        foreach (var organ in organs.Where(o => o.Member is not null && !reserved.Contains(o.Member)))
            names.DeclareMember<OrganId>(organ.Member!, organ.Id.Index);
        foreach (var (role, value) in context.Entries(law["bodies"], "bodies"))
        {
            if (
                context.Text(value["each"], "What one member is called") is { } member
                && names.Find(typeof(OrganId), role.Text) is var index and >= 0
            )
                names.DeclareMember<OrganId>(member, index);
        }
        return names;
    }

    private static DeclaredNames LawsOwn(BindingContext context, Node law, Func<string, bool> isWanted)
    {
        var names = new DeclaredNames();
        var index = 0;
        foreach (var (role, value) in context.Entries(law["bodies"], "bodies").Where(b => isWanted(b.Key.Text)))
        {
            names.Declare(typeof(OrganId), role.Text, index);
            if (value["each"] is { Kind: NodeKind.Text } member)
                names.DeclareMember<OrganId>(member.Text, index);
            index++;
        }
        return names;
    }

    private static void ReadSources(BindingContext context, Node place, string name, Func<string, byte[]?> open)
    {
        if (open(name) is not { } bytes)
        {
            context.Diagnostics.Error(
                "APP505",
                place.Span,
                $"There is no bibliography \"{name}\" in the scenario's folder.",
                "a BibTeX file"
            );
            return;
        }
        context.AddSources(name, bytes);
    }
}
