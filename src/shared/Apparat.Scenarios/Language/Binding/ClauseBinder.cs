namespace Apparat.Scenarios;

/// <summary>Reads clauses: one or several sentences, the document's own words, how far each provision really decides, and what decides otherwise.</summary>
internal static class ClauseBinder
{
    private const int MostClauses = 40_000;
    private const int MostSentences = 100;

    public static ImmutableArray<Clause> Bind(BindingContext context, Node? node)
    {
        var entries = context.AtMost(context.Entries(node, "clauses"), MostClauses, "clauses", e => e.Key.Span);
        for (var i = 0; i < entries.Length; i++)
            Declare(context, entries[i].Key, i);
        var grammar = context.Grammar(Grammar.ClauseFamilies);
        return [.. entries.Select(e => One(context, grammar, new ClauseId(e.Key.Text), e.Key, e.Value))];
    }

    // A slash separates a clause from its sentences and tails (C2/2, C2/slate), commas and semicolons separate clauses.
    private static void Declare(BindingContext context, Node key, int index)
    {
        context.Names.Declare(typeof(ClauseId), key.Text, index);
        if (key.Text.Length == 0 || key.Text.IndexOfAny(['/', ',', ';']) >= 0 || key.Text.Any(char.IsWhiteSpace))
            context.Diagnostics.Error(
                "APP312",
                key.Span,
                $"\"{key.Text}\" cannot be the number of a clause.",
                "digits, letters, dots and brackets, such as 3.10 or 5.3(b)(ii)",
                key.Text.Contains('/')
                    ? "Apparat numbers the sentences of a clause itself: in means: [first, second] the second is C2/2."
                    : null
            );
    }

    /// <summary>One clause, read with a grammar that knows the names it may use.</summary>
    public static Clause One(BindingContext context, Grammar grammar, ClauseId id, Node key, Node value)
    {
        var map = value.Kind == NodeKind.Map ? value : null;
        var rules = ImmutableArray.CreateBuilder<Rule>();
        var (declared, noRule) = (new List<string>(), (string?)null);
        var (leftOut, mustMeet) = (new List<string>(), new List<OrganId>());
        var citation = Citation.None;
        var sentences = context.AtMost(Node.ItemsOf(map is null ? value : map["means"]), MostSentences, $"sentences in clause {id}", s =>
            s.Span
        );
        var says = context.Text(map?["says"], "The document's words");
        var gist = context.Text(map?["gist"], "What the document says in short");
        var aside = context.Text(map?["aside"], "The reason for setting a clause aside");
        if (aside is not null && !sentences.IsEmpty)
            context.Diagnostics.Error(
                "APP314",
                map!["aside"]!.Span,
                $"Clause {id} is set aside, but it also has a meaning.",
                "only one of means and aside"
            );
        else if (sentences.IsEmpty && aside is null && (says ?? gist) is not null)
            context.Diagnostics.Warning(
                "APP313",
                key.Span,
                $"Clause {id} has the words of the document, but does not yet say what they mean.",
                "means: a sentence, or aside: not about power"
            );
        else if (sentences.IsEmpty && aside is null)
            context.Diagnostics.Error(
                "APP304",
                key.Span,
                $"Clause {id} is empty.",
                "a sentence, a list of sentences, or {means: sentence, followed: 0.2..0.5}"
            );
        foreach (var sentence in sentences)
        {
            var own = sentence.Kind == NodeKind.Map ? sentence : null;
            if (context.Text(own is null ? sentence : own["means"], "A sentence") is not { } text)
            {
                if (own is { } && own["means"] is null)
                    context.Diagnostics.Error(
                        "APP304",
                        own.Span,
                        $"A sentence of clause {id} is empty.",
                        "{means: sentence, followed: 0.2..0.5}"
                    );
                continue;
            }
            var place = own?["means"] ?? sentence;
            var (words, source) = context.Citation(place, text);
            var cited = own is null ? source : context.Cite(own, source);
            citation = new Citation(
                [.. citation.Keys, .. cited.Keys],
                cited.KnownFrom ?? citation.KnownFrom,
                cited.Coder ?? citation.Coder,
                cited.Interpretation || citation.Interpretation
            );
            var said = context.Prose.Read(grammar, words, place, leftOut);
            foreach (var declaration in said.OfType<Declaration>())
            {
                declared.Add(Declared(context, grammar, declaration, place));
                noRule ??= declaration.Aside;
                if (declaration.RequiresMeetings)
                    mustMeet.Add(declaration.Organ);
            }
            if (own is not null && said.OfType<Rule>().ToList() is [_, ..] stated)
                KnowShares(context, own, $"A sentence of clause {id}", ScenarioShapes.Sentence, stated);
            foreach (var rule in said.OfType<Rule>())
                rules.Add(Shared(context, id, rules.Count, rule, own, map, grammar));
        }
        if (map is not null)
        {
            KnowShares(context, map, $"Clause {id}", ScenarioShapes.Clause, rules);
            citation = context.Cite(map, citation);
        }
        var onlyDeclares = rules.Count == 0 && declared.Count > 0;
        // Words quoted with their place in the document need no other source.
        if (!citation.Keys.IsEmpty || says is null || (map?["number"] ?? map?["heading"]) is null)
            citation = context.Keep($"clause {id}", key.Span, citation);
        var origin = map is null ? ClauseOrigin.None : Origin(context, map);
        return new Clause(id, rules.ToImmutable(), says, citation, key.Span)
        {
            Gist = gist ?? (onlyDeclares && says is null ? string.Join(' ', declared) : null),
            Aside = aside ?? (onlyDeclares ? noRule : null),
            MustMeet = [.. mustMeet],
            Origin = leftOut.Count == 0 ? origin : origin with { LeftOut = [.. origin.LeftOut, .. leftOut] },
        };
    }

    private static ClauseOrigin Origin(BindingContext context, Node map) =>
        new()
        {
            Number = context.Text(map["number"], "The number in the document"),
            Heading = context.Text(map["heading"], "The heading") ?? "",
            IsRecognised = context.Flag(map["recognised"], "\"recognised\""),
            LeadIn = context.Text(map["lead-in"], "The clause that opens the list"),
            LeftOut = [.. Node.ItemsOf(map["left out"]).Select(n => n.Text)],
            AddsTo = context.Text(map["adds to"], "The clause that it adds to"),
            Describes = [.. Node.ItemsOf(map["describes"]).Select(n => n.Text)],
        };

    // A clause may repeat what an organ declares, and must not contradict it.
    private static string Declared(BindingContext context, Grammar grammar, Declaration said, Node place)
    {
        var organs = context.Names.Organs;
        if (!said.IsDeclared(organs))
        {
            context.Diagnostics.Add(IdiomRefusal.Undeclared(organs[said.Organ.Index].Name, said.Field(organs)).At(place.Span));
        }
        return grammar.ReadBack(said);
    }

    private static void KnowShares(BindingContext context, Node map, string what, FieldsShape shape, IReadOnlyCollection<Rule> rules)
    {
        context.Know(map, what, shape);
        var ending = shape.Ending!;
        string[] tails = [.. rules.SelectMany(r => r.Tails).Select(t => $"{Charter.TailName(t)}{ending}").Distinct()];
        foreach (var (key, _) in rules.Count > 0 ? map.Entries : [])
        {
            var plain = KeyAliases.Plain(key.Text);
            if (plain.EndsWith(ending, StringComparison.Ordinal) && !tails.Contains(plain, StringComparer.Ordinal))
                context.Diagnostics.Error(
                    "APP305",
                    key.Span,
                    $"No sentence here has the condition \"{plain[..^ending.Length]}\".",
                    tails.Length == 0 ? "followed" : string.Join(", ", tails)
                );
        }
    }

    // Every provision has a share of its own, so that each can be struck or set by its name; a sentence's own long form stands over the clause's.
    private static Rule Shared(BindingContext context, ClauseId id, int number, Rule rule, Node? own, Node? clause, Grammar grammar)
    {
        var name = number == 0 ? id.Text : $"{id.Text}/{number + 1}";
        var otherwise = own?["otherwise"] ?? clause?["otherwise"];
        return rule with
        {
            Share = Share(context, name, "followed", own, clause),
            Otherwise =
                otherwise is not null && context.Text(otherwise, "\"otherwise\"") is { } text
                    ? Otherwise(context, otherwise, text, grammar)
                    : null,
            Tails =
            [
                .. rule.Tails.Select(t =>
                    t with
                    {
                        Share = Share(context, $"{name}/{Charter.TailName(t)}", $"{Charter.TailName(t)} followed", own, clause),
                    }
                ),
            ],
        };
    }

    private static Parameter Share(BindingContext context, string name, string key, Node? own, Node? clause)
    {
        var map = own?[key] is not null ? own : clause;
        if (map?[key] is not { } node || context.Prior(node, $"\"{key}\"", 0, 1) is not { } prior)
            return Parameter.Share($"{name}.share", new Fixed(1), "declared");
        var source = prior.Source;
        if (source.Keys.IsEmpty)
            source = context.Cite(map, context.Cite(clause ?? map, source));
        if (!source.Keys.IsEmpty)
            context.Keep($"how often {name} is followed", node.Span, source);
        return Parameter.Share($"{name}.share", prior.Prior, source.Keys is [var first, ..] ? first : "declared");
    }

    private static Reference? Otherwise(BindingContext context, Node node, string text, Grammar grammar)
    {
        var (words, _) = context.Citation(node, text);
        return context.Sentence(grammar, words, node) is Rule rule ? new Reference(words, rule) : null;
    }
}
