using Apparat.Reporting.Reviews;
using Apparat.Rulebooks.Chains;

namespace Apparat.Showing;

/// <summary>A chain of choosers with its ring, as markup for the page and as an SVG file. Both are null if no body is known.</summary>
internal sealed record ChainView(ChainAnswer Answer, string? Ring, string? RingFile)
{
    public static ChainView Of(ChainAnswer chain)
    {
        var ring = ChainRing.Of(chain, canChoose: true);
        return new(chain, ring?.Figure.ToString(), ring?.File(chain.Headline));
    }
}
