using System.Reflection;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A charter under the pen: what a finding in it rests on, and how changes of it are worded.</summary>
internal sealed class RemedyContext
{
    // Nobody compares hundreds of bodies that could be given one and the same power.
    private const int MostBodies = 12;

    private readonly SentenceWriter _writer;
    private readonly HashSet<int> _nodes;
    private int _inserted;

    public RemedyContext(Scenario scenario, LintContext charter, Finding finding)
    {
        Charter = charter;
        _writer = new SentenceWriter(ActiveLexicon.Of(scenario), scenario);
        About = [.. charter.Graph.Organs.Where(o => finding.Organs.Contains(o.Name)).Select(o => o.Id)];
        var nodes = About.Select(o => charter.Graph[o].Index).ToHashSet();
        var rests = finding.Evidence.Select(e => Model.Charter.SentenceOf(e.Name)).ToHashSet();
        Sentences =
        [
            .. charter.Rules.Where(r =>
                r.Clause.DefaultOf is null
                && (
                    rests.Contains(r.Name)
                    || r.Rule.AllInfluences.Any(i => nodes.Contains(charter.Graph[i.To].Index))
                    || r.Rule.AllNorms.Any(n => n.About is { } o && nodes.Contains(charter.Graph[o].Index))
                )
            ),
        ];
        _nodes = nodes;
        Outside = Nearest(
            charter
                .Graph.Organs.Where(o => (o.Count is not null || o.Counted) && !nodes.Contains(charter.Graph[o.Id].Index))
                .Select(o => o.Id)
        );
        Members = Nearest(charter.Graph.Organs.Where(o => o.Count is not null).Select(o => o.Id));
        Attributes = scenario.Attributes;
    }

    public LintContext Charter { get; }

    /// <summary>The organs the finding is about.</summary>
    public ImmutableArray<OrganId> About { get; }

    /// <summary>Sentences that the finding rests on or that bear on its organs; those of the law above the charter are not ours to change.</summary>
    public ImmutableArray<(string Name, Clause Clause, Rule Rule)> Sentences { get; }

    /// <summary>Bodies of members, and assemblies of their delegates, that the finding is not about.</summary>
    public ImmutableArray<OrganId> Outside { get; }

    public ImmutableArray<SharedAttribute> Attributes { get; }

    /// <summary>Bodies of members in the charter.</summary>
    public ImmutableArray<OrganId> Members { get; }

    /// <summary>Of many organs those by which the fewest holds lead to what the finding is about, in the order of the charter.</summary>
    public ImmutableArray<OrganId> Nearest(IEnumerable<OrganId> organs)
    {
        ImmutableArray<OrganId> all = [.. organs];
        if (all.Length <= MostBodies)
            return all;
        var steps = _nodes.ToDictionary(n => n, _ => 0);
        var open = new Queue<int>(_nodes.Order());
        while (open.TryDequeue(out var at))
        {
            foreach (var next in Charter.Graph.Neighbours(at))
            {
                if (steps.TryAdd(next, steps[at] + 1))
                    open.Enqueue(next);
            }
        }
        return
        [
            .. all.OrderBy(o => steps.GetValueOrDefault(Charter.Graph[o].Index, int.MaxValue))
                .ThenBy(Charter.Graph.PlaceOf)
                .Take(MostBodies)
                .OrderBy(Charter.Graph.PlaceOf),
        ];
    }

    /// <summary>Another wording for a sentence.</summary>
    public string Redraft(string name, Rule rule) => $"redraft {name}: {_writer.Write(rule)}";

    /// <summary>A new clause, under a number that is free.</summary>
    public string Insert(Rule rule)
    {
        string number;
        do number = $"A{++_inserted}";
        while (Charter.Charter.Clauses.Any(c => c.Id.Text == number));
        return $"insert {number}: {_writer.Write(rule)}";
    }

    /// <summary>A tail put in or put in the place of one of its kind; nothing where the sentence takes no such tail.</summary>
    public IEnumerable<string> WithTail(string name, Rule rule, Tail tail)
    {
        if (Takes(rule, tail.GetType()))
            yield return Redraft(name, rule with { Tails = [.. rule.Tails.Where(t => t.GetType() != tail.GetType()), tail] });
    }

    /// <summary>True if a sentence may have a tail of a kind.</summary>
    public static bool Takes(Rule rule, Type tail) =>
        rule.GetType().GetCustomAttributes<SentenceAttribute>().SelectMany(s => s.Takes).Contains(tail);
}
