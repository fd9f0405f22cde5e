using Apparat.Register;

namespace Apparat.Reviewing;

/// <summary>One way of changing a charter that may cure a finding; all there are in this box are tried.</summary>
internal abstract partial class RemedyProposer
{
    /// <summary>All reforms, in the order of their names.</summary>
    public static ImmutableArray<RemedyProposer> All { get; } = Every;

    [Every]
    private static partial ImmutableArray<RemedyProposer> Every { get; }

    /// <summary>Changes of this kind that bear on a finding, as <c>--with</c> takes them.</summary>
    public abstract IEnumerable<string> For(RemedyContext draft);
}
