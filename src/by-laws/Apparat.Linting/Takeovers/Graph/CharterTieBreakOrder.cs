using System.Text.RegularExpressions;

namespace Apparat.Linting;

/// <summary>
/// The order in which a charter is looked at: clauses by their numbers, organs as the clauses first speak of them. Wherever two answers are
/// equally good the first is given, so this order must depend neither on the order of lines in a file nor on what organs are called.
/// </summary>
internal sealed partial class CharterTieBreakOrder
{
    private readonly int[] _places;

    public CharterTieBreakOrder(Charter charter)
    {
        Charter = charter with
        {
            Clauses =
            [
                .. charter
                    .Clauses.OrderBy(c => Number().Replace(c.Id.Text, n => n.Value.PadLeft(10, '0')), StringComparer.Ordinal)
                    .ThenBy(c => c.Id.Text, StringComparer.Ordinal),
            ],
        };
        var spoken = Charter.Clauses.SelectMany(c => c.Rules).SelectMany(SpokenOf).Distinct().Select(id => charter[id]).ToList();
        // No clause mentions the other bodies, so their names only break ties.
        var others = charter
            .Organs.Except(spoken)
            .OrderByDescending(o => o.Rank)
            .ThenBy(o => o.Voters)
            .ThenBy(o => o.Name, StringComparer.Ordinal);
        Organs = [.. spoken, .. others];
        _places = new int[Organs.Length];
        for (var i = 0; i < Organs.Length; i++)
            _places[Organs[i].Id.Index] = i;
    }

    /// <summary>The charter with its clauses in order.</summary>
    public Charter Charter { get; }

    public ImmutableArray<Organ> Organs { get; }

    public int PlaceOf(OrganId organ) => _places[organ.Index];

    private static IEnumerable<OrganId> SpokenOf(Rule rule) =>
        rule
            .AllInfluences.SelectMany(i => new[] { i.From, i.To })
            .Concat(rule.AllNorms.OfType<HoldingNorm>().Select(n => n.Holder))
            .Concat(rule.AllNorms.Select(n => n.About).OfType<OrganId>());

    // With zeros in front numbers sort as people count them: 2 before 10, and 3.2 before 3.10.
    [GeneratedRegex("[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Number();
}
