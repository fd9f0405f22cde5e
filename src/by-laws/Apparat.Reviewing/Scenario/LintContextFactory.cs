using System.Collections.Concurrent;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Prepares a scenario and its amended versions for the linter. Each sentence is written once, when it is first shown.</summary>
/// <remarks>The linter sees neither a clause that binding law overrides, nor a default of the law that unread words may replace.</remarks>
internal sealed class LintContextFactory(Scenario scenario, DocumentIndex? document = null)
{
    private readonly Lazy<SentenceWriter> _writer = new(() => new SentenceWriter(ActiveLexicon.Of(scenario), scenario));
    private readonly ConcurrentDictionary<Provision, string> _written = new(ReferenceEqualityComparer.Instance);

    /// <summary>The defaults of the law that are not used.</summary>
    public ImmutableArray<Clause> Displaced { get; } =
        scenario.Law is null
            ? []
            : [.. scenario.Charter.Clauses.Where((document ?? new(scenario, ReviewSource.Of(scenario.Charter))).MayDisplace)];

    public LintContext Of(Scenario version, CancellationToken cancel, IReadOnlyList<DraftingSlip>? slips = null)
    {
        var (charter, conflicts) = UnderTheLaw(version);
        LintContext? context = null;
        return context = new(charter, SentenceOf, version.PriorOf, version.Calendar.From)
        {
            Cancel = cancel,
            Conflicts = conflicts,
            Slips = slips ?? [],
        };

        string SentenceOf(string provision) => _written.GetOrAdd(context!.AsWritten(provision), p => _writer.Value.Say(p));
    }

    /// <summary>For one threshold among thousands of charters: findings carry the measures named and little else.</summary>
    public LintContext Sketch(Scenario version, IReadOnlySet<string> measures)
    {
        var (charter, conflicts) = UnderTheLaw(version);
        return new(charter, _ => "", version.PriorOf, version.Calendar.From) { Only = measures, Conflicts = conflicts };
    }

    private (Charter, List<LawConflict>) UnderTheLaw(Scenario version)
    {
        var charter = version.InForce;
        return BindingLawApplier.ApplyTo(
            Displaced.IsEmpty ? charter : charter with { Clauses = charter.Clauses.RemoveAll(c => Displaced.Any(d => d.Id == c.Id)) },
            version
        );
    }
}
