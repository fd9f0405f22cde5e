using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>Reads what is asked: behaviour, outcomes, measures, the question, the factors.</summary>
internal static partial class QuestionBinder
{
    /// <summary>
    /// The words of behaviour: those listed, or else the standard ones and those of a <see cref="ShippedBehaviour"/>, changed by <c>also</c> and
    /// <c>without</c>.
    /// </summary>
    public static ImmutableArray<Word> Behaviour(BindingContext context, Node? node, Node? shipped)
    {
        Type[] families = [.. Lexicon.Behaviour];
        var grammar = context.Grammar(families);
        if (node is { Kind: not NodeKind.Map, IsEmpty: false })
            return Read(node);
        context.Know(node, "\"behaviour\"", ShippedBehaviour.Key, "also", "without");
        var without = Read(node?["without"]);
        // A rule of alliances that is added takes the place of the standard one.
        var also = Read(node?["also"]);
        var standard = context.Lexicon.StandardBehaviour.Select(e => (Word)e.Constructor.Invoke([])).Concat(Read(shipped?["sentences"]));
        return
        [
            .. standard.Where(w =>
                !without.Concat(also).Any(x => x.GetType() == w.GetType()) && !(w is AllianceRule && also.Any(x => x is AllianceRule))
            ),
            .. also,
        ];

        ImmutableArray<Word> Read(Node? list) =>
            [
                .. Node.ItemsOf(list)
                    .Select(n => (n, context.Text(n, "A sentence about behaviour")))
                    .Where(x => x.Item2 is not null)
                    .Select(x => QuestionBinder.Read(context, grammar, x.n, x.Item2!).Word)
                    .OfType<Word>(),
            ];
    }

    public static ImmutableArray<Outcome> Outcomes(BindingContext context, Node? node)
    {
        var grammar = context.Grammar(typeof(Condition));
        var outcomes = ImmutableArray.CreateBuilder<Outcome>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "outcomes"), 100, "outcomes", e => e.Key.Span))
        {
            var match = Name().Match(key.Text);
            if (!match.Success)
            {
                context.Diagnostics.Error(
                    "APP306",
                    key.Span,
                    $"\"{key.Text}\" does not name an outcome.",
                    "a name with (X) for the person, such as defeats(X)"
                );
                continue;
            }
            if (context.Text(value, "An outcome") is { } text && Read(context, grammar, value, text) is (Condition condition, var source))
                outcomes.Add(
                    new(match.Groups["name"].Value, condition, text, context.Keep($"outcome {key.Text}", key.Span, source), key.Span)
                );
        }
        return outcomes.ToImmutable();
    }

    public static ImmutableArray<Measure> Measures(BindingContext context, Node? node, ImmutableArray<Organ> organs)
    {
        var grammar = context.Grammar(typeof(Measure));
        var measures = ImmutableArray.CreateBuilder<Measure>();
        foreach (var item in context.AtMost(Node.ItemsOf(node), 100, "measures", n => n.Span))
        {
            if (context.Text(item, "A measure") is { } text && Read(context, grammar, item, text).Word is Measure measure)
                measures.Add(measure with { About = About(measure, organs) });
        }
        return measures.ToImmutable();
    }

    public static Question? Question(BindingContext context, Node? node, ImmutableArray<Outcome> outcomes)
    {
        if (node is null)
            return null;
        context.Know(node, "\"question\"", ScenarioShapes.Question);
        string[] lacking = [.. ScenarioShapes.Question.Required.Where(k => node[k] is null)];
        if (lacking.Length > 0)
            context.Diagnostics.Error(
                "APP307",
                node.Span,
                $"The question has no {string.Join(", ", lacking.Select(k => $"\"{k}\""))}.",
                "text, office, holder (on the first day), decisive body (whose votes decide), prize (the body whose seats they compete for), main outcome (the name of an outcome)"
            );
        if (
            context.Text(node["text"], "The question") is not { } text
            || context.Organ(node["office"], "The office asked about") is not { } office
            || context.Person(node["holder"], "Its holder") is not { } holder
            || context.Organ(node["decisive body"], "The decisive body") is not { } body
            || context.Organ(node["prize"], "The prize") is not { } prize
        )
            return null;
        return new Question
        {
            Text = text,
            Office = office,
            Holder = holder,
            DecisiveBody = body,
            Prize = prize,
            Headline = OutcomeName(context, node["main outcome"], outcomes) ?? "",
            Fall = OutcomeName(context, node["fall"], outcomes),
            Branch = context.Date(node["branch"], "The day on which the second comparison starts"),
            Rivals =
            [
                .. context
                    .Entries(node["rivals"], "rivals")
                    .Select(e => new RivalGroup(
                        e.Key.Text,
                        [.. Node.ItemsOf(e.Value).Select(n => context.Person(n, "A rival")).OfType<PersonId>()]
                    )),
            ],
            Scope = [.. Node.ItemsOf(node["scope"]).Select(n => n.Text)],
        };
    }

    public static ImmutableArray<Factor> Factors(BindingContext context, Node? node, AmendmentReader amendments)
    {
        var factors = ImmutableArray.CreateBuilder<Factor>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "factors"), Factor.Most, "factors", e => e.Key.Span))
        {
            context.Know(value, "A factor", ScenarioShapes.Factor);
            FactorKind? kind = context.Text(value["kind"], "The kind of a factor") switch
            {
                "rules" => FactorKind.Rules,
                "people" => FactorKind.People,
                "events" => FactorKind.Events,
                _ => null,
            };
            if (kind is null)
            {
                context.Diagnostics.Error(
                    "APP308",
                    value["kind"]?.Span ?? key.Span,
                    $"\"{key.Text}\" needs a kind.",
                    "kind: rules, people or events"
                );
                continue;
            }
            var references = ImmutableArray.CreateBuilder<(string, Amendment)>();
            if (value["strike"] is { } strike)
            {
                var names = string.Join(", ", Node.ItemsOf(strike).Select(n => n.Text));
                foreach (var under in (string[])["", " under reference 2"])
                {
                    if (amendments.Read($"strike {names}{under}", strike) is { } change)
                        references.Add((amendments.Describe(change), change));
                }
            }
            foreach (var place in (Node?[])[value["without"], value["or"]])
            {
                if (place is not null && context.Text(place, "A change") is { } text && amendments.Read(text, place) is { } change)
                    references.Add((amendments.Describe(change), change));
            }
            if (references.Count > 0)
                factors.Add(new(key.Text, kind.Value, references.ToImmutable(), context.Flag(value["office"], "\"office\"")));
            else if (value["strike"] is null && value["without"] is null)
                context.Diagnostics.Error(
                    "APP309",
                    key.Span,
                    $"\"{key.Text}\" does not say how to remove it.",
                    "strike: C6, or without: a change such as \"there are no alliances\""
                );
        }
        return factors.ToImmutable();
    }

    private static (Word? Word, Citation Source) Read(BindingContext context, Grammar grammar, Node node, string text)
    {
        var (words, source) = context.Citation(node, text);
        return (context.Sentence(grammar, words, node), source);
    }

    private static string? OutcomeName(BindingContext context, Node? node, ImmutableArray<Outcome> outcomes)
    {
        if (context.Text(node, "An outcome") is not { } text)
            return null;
        var name = text.Split('(')[0].Trim();
        if (outcomes.Any(o => o.Name == name))
            return name;
        context.Unknown(node!, "outcome", name, outcomes.Select(o => o.Name));
        return null;
    }

    private static string About(Measure measure, ImmutableArray<Organ> organs)
    {
        var names = measure
            .GetType()
            .GetProperties()
            .Where(p => p.PropertyType == typeof(OrganId))
            .Select(p => organs[((OrganId)p.GetValue(measure)!).Index].Name);
        return string.Join('_', names).ToLowerInvariant().Replace(' ', '_').Replace('-', '_');
    }

    [GeneratedRegex(@"^(?<name>[a-z][a-z0-9_]*)\(X\)$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Name();
}
