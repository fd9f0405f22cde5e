using Apparat.ByLaws;
using Apparat.Rulebooks.Chains;

namespace Apparat.Importing;

/// <summary>
/// A scenario takes the built-in reader's members, board and chair from the frames. Where the chain of choosers passes through further
/// bodies, it takes the seats of that chain from the rows.
/// </summary>
internal sealed class FurtherChoosers
{
    // The names of those further bodies that are several people.
    private readonly HashSet<string> _groups;

    public FurtherChoosers(Rulebook book)
    {
        var chain = book.IsReadByModel ? null : new Chain(book);
        var line = chain is { Ends: not ChainEnd.Unknown, Proof: { } proof }
            ? chain.MainLine.Union(proof.LineTo(BodyIds.Board)).ToList()
            : [];

        // The frames know nominating committees well.
        var links = line.TrueForAll(link => link.Kind == LinkKind.Chooses) ? line : [];
        var bodies = links.SelectMany(link => new[] { link.From, link.To }).ToHashSet();
        var further = bodies.Where(body => !BodyIds.IsMain(body) && !book.IsElectorate(body)).ToList();
        _groups = new(further.Where(body => book.RoleOf(body) == BodyIds.Committee).Select(book.NameOf), StringComparer.OrdinalIgnoreCase);
        Book = further is []
            ? book
            : book with
            {
                Rows = [.. book.Rows.Select(row => IsOfChain(row) ? row with { IsDraft = false } : row)],
            };

        bool IsOfChain(Row row) => row is SeatRow or SizeRow or BodyRow && row.Certainty == Certainty.Sure && bodies.Contains(row.Key.Body);
    }

    /// <summary>The rulebook to write the scenario from.</summary>
    public Rulebook Book { get; }

    /// <summary>The frames take a congress for a meeting of the members, and many secretaries for one. The rows declare those again.</summary>
    public ImmutableArray<Body> KeptApart(ImmutableArray<Body> framed) =>
        [
            .. from body in framed
            where body.Kind == BodyKind.Committee || !_groups.Contains(body.Name)
            select body.Kind != BodyKind.Committee && body.Also.Any(_groups.Contains)
                ? body with
                {
                    Also = body.Also.RemoveAll(_groups.Contains),
                }
                : body,
        ];
}
