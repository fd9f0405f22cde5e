using System.Globalization;

namespace Apparat.Model;

/// <summary>Who may exist, and the law between them.</summary>
/// <param name="Organs">All organs; an organ's index is its place here.</param>
/// <param name="Clauses">All clauses in the order of the document.</param>
public sealed record Charter(ImmutableArray<Organ> Organs, ImmutableArray<Clause> Clauses)
{
    /// <summary>An organ by its id.</summary>
    public Organ this[OrganId id] => Organs[id.Index];

    /// <summary>Whether an organ, or part of a joint meeting, has members who are counted and not named: delegates, ordinary members.</summary>
    public bool HasCountedMembers(OrganId id) =>
        this[id] is { Counted: true } or { Count: not null } || this[id].Joins.Any(HasCountedMembers);

    /// <summary>Whether the seats of a body are those of its parts. Nobody sits in two of them, as one may in a joint meeting.</summary>
    public bool HasParts(OrganId id) => this[id].Joins is [var first, ..] && this[first].PartOf == id;

    /// <summary>Where the seats of a body are: in its parts, or in itself.</summary>
    public ImmutableArray<OrganId> SeatsOf(OrganId id) => HasParts(id) ? this[id].Joins : [id];

    /// <summary>A clause by its number.</summary>
    /// <exception cref="KeyNotFoundException">No clause has that number.</exception>
    public Clause this[ClauseId id] =>
        Clauses.FirstOrDefault(c => c.Id == id) ?? throw new KeyNotFoundException($"There is no clause {id}.");

    /// <summary>Every hold the charter gives, with the clause that gives it.</summary>
    public IEnumerable<(Clause Clause, Influence Influence)> Influences =>
        Clauses.SelectMany(c => c.Rules.SelectMany(r => r.AllInfluences).Select(i => (c, i)));

    /// <summary>How much of the document its clauses were taken from has been read.</summary>
    public Coverage Coverage =>
        new(
            Clauses.Count(c => c.IsRead && c.DefaultOf is null),
            Clauses.Count(c => !c.IsRead && c.Aside is not null),
            Clauses.Count(c => c.Rules.IsEmpty && c.Aside is null)
        );

    /// <summary>Everything the charter lays down beside holds, with the clause that does.</summary>
    public IEnumerable<(Clause Clause, Norm Norm)> Norms =>
        Clauses.SelectMany(c => c.Rules.SelectMany(r => r.AllNorms).Select(n => (c, n)));

    /// <summary>Every provision under the name by which it is struck: <c>C2</c>, <c>C2/2</c> for a second sentence, <c>C2/slate</c> for a tail.</summary>
    public IEnumerable<(string Name, Clause Clause, Provision Provision)> Provisions
    {
        get
        {
            foreach (var clause in Clauses)
            {
                for (var i = 0; i < clause.Rules.Length; i++)
                {
                    var rule = clause.Rules[i];
                    var name = SentenceName(clause, i);
                    yield return (name, clause, rule);
                    foreach (var tail in rule.Tails)
                        yield return ($"{name}/{TailName(tail)}", clause, tail);
                }
            }
        }
    }

    /// <summary>The name by which a sentence of a clause is struck: <c>C2</c> for the first, <c>C2/2</c> for the second.</summary>
    public static string SentenceName(Clause clause, int index)
    {
        ArgumentNullException.ThrowIfNull(clause);
        return index == 0 ? clause.Id.Text : $"{clause.Id.Text}/{index + 1}";
    }

    /// <summary>The name of the sentence a provision belongs to: <c>C2</c> of <c>C2/slate</c>, <c>C2/2</c> of <c>C2/2/slate</c>.</summary>
    public static string SentenceOf(string provision)
    {
        ArgumentNullException.ThrowIfNull(provision);
        var parts = provision.Split('/');
        return parts.Length > 1 && int.TryParse(parts[1], CultureInfo.InvariantCulture, out _) ? $"{parts[0]}/{parts[1]}" : parts[0];
    }

    /// <summary>The short name of a tail in the name of its provision: its type's name in lower case.</summary>
    public static string TailName(Tail tail) => tail.GetType().Name.ToLowerInvariant();
}
