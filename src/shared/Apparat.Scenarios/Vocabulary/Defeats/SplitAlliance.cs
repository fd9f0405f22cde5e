namespace Apparat.Vocabulary;

/// <summary>
/// Allies who lose an open vote are not condemned as a faction while another of their allies in the top body did not side with them. So
/// nobody is condemned by the alliance to which they still belong.
/// </summary>
[Sentence("a split alliance is no faction", Example = "a split alliance is no faction")]
internal sealed record SplitAlliance : DefeatRule
{
    public override bool SparesSplitAlliances => true;
}
