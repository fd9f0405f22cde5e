namespace Apparat.Scenarios;

/// <summary>Reads changes to the written rules: strike, redraft and insert.</summary>
internal sealed class ClauseChangeReader(
    Scenario scenario,
    Lexicon lexicon,
    DeclaredNames scenarioNames,
    ChangeNameResolver terms,
    Diagnostics diagnostics
)
{
    private readonly Lazy<Grammar> _rules = new(() => Grammar.For(lexicon, scenarioNames, Grammar.RuleFamilies));
    private readonly List<Rule> _drafted = [];

    /// <summary>The rules that changes have put in so far. They may offer the deed of a later change.</summary>
    public IReadOnlyList<Rule> Drafted => _drafted;

    public Strike? Strike(string text, Node? node)
    {
        DateOnly? from = null;
        var reference = 0;
        if (text.IndexOf(" from ", StringComparison.Ordinal) is var at and > 0)
        {
            from = terms.Day(text[(at + 6)..], node);
            if (from is null)
                return null;
            text = text[..at];
        }
        if (text.IndexOf(" under reference ", StringComparison.Ordinal) is var under and > 0)
        {
            if (!QuantitySyntax.TryWhole(text[(under + 17)..].Trim(), out reference) || reference < 1)
            {
                terms.Complain(node, "The numbers of references begin with 1.", "under reference 2");
                return null;
            }
            reference--;
            text = text[..under];
        }
        var known = scenario.Charter.Provisions.Select(p => p.Name).ToList();
        var names = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).ToImmutableArray();
        names = [.. names.Select(n => ChangeNameResolver.Known(n, known))];
        foreach (var name in names.Where(n => !known.Contains(n)))
        {
            terms.Unknown("provision", name, known, node);
            return null;
        }
        if (names.IsEmpty)
        {
            terms.Complain(node, "This does not say which clause to strike out.", "strike C6, C2/slate");
            return null;
        }
        return new Strike(names, reference, from);
    }

    public Redraft? Redraft(string text, int start, Node? node)
    {
        if (Sentence(text, start, "redraft", node) is not var (name, rule))
            return null;
        var rules = scenario.Charter.Provisions.Where(p => p.Provision is Rule).ToList();
        if (rules.FirstOrDefault(p => p.Name == name).Provision is not Rule old)
        {
            terms.Unknown("sentence", name, rules.Select(p => p.Name), node);
            return null;
        }
        // Unchanged provisions keep their compliance rate and replacement. New ones are always followed.
        var sameHead = _rules.Value.Write(old with { Tails = [] }) == _rules.Value.Write(rule with { Tails = [] });
        var kept = rule with
        {
            Share = sameHead ? old.Share : Always(name),
            Otherwise = sameHead ? old.Otherwise : null,
            Tails =
            [
                .. rule.Tails.Select(t =>
                    old.Tails.FirstOrDefault(o => o.GetType() == t.GetType() && _rules.Value.Write(o) == _rules.Value.Write(t))
                    ?? t with
                    {
                        Share = Always($"{name}/{Charter.TailName(t)}"),
                    }
                ),
            ],
        };
        _drafted.Add(kept);
        return new Redraft(name, kept, _rules.Value.Write(kept));
    }

    public InsertClause? Insert(string text, int start, Node? node)
    {
        if (Sentence(text, start, "insert", node) is not var (name, rule))
            return null;
        if (name.Length == 0 || name.IndexOfAny(['/', ',', ';']) >= 0 || name.Any(char.IsWhiteSpace))
        {
            terms.Complain(
                node,
                $"\"{name}\" cannot be the number of a clause.",
                "digits, letters, dots and brackets, such as 3.10 or 5.3(b)(ii)"
            );
            return null;
        }
        if (scenario.Charter.Clauses.Any(c => c.Id.Text == name))
        {
            terms.Complain(node, $"There is already a clause {name}.", $"redraft {name}: ..., or another number");
            return null;
        }
        var added = rule with
        {
            Share = Always(name),
            Tails = [.. rule.Tails.Select(t => t with { Share = Always($"{name}/{Charter.TailName(t)}") })],
        };
        _drafted.Add(added);
        return new InsertClause(new ClauseId(name), added, _rules.Value.Write(added));
    }

    private (string Name, Rule Rule)? Sentence(string text, int start, string act, Node? node)
    {
        var colon = text.IndexOf(':');
        if (colon <= 0)
        {
            terms.Complain(node, $"\"{act} {text}\" does not say the new text.", $"{act} C2: a sentence");
            return null;
        }
        var words = text[(colon + 1)..].Trim();
        return _rules.Value.Read(words, diagnostics, start + act.Length + colon + 3, node) is Rule rule
            ? (text[..colon].Trim(), rule)
            : null;
    }

    private static Parameter Always(string provision) => Parameter.Share($"{provision}.share", new Fixed(1), "declared");
}
