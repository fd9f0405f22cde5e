namespace Apparat.Vocabulary;

/// <summary>
/// Where the beaten submit, a contender lies low again after each seat that a vote takes away, the seat in the top body too. Without this
/// sentence, only the first loss brings a truce.
/// </summary>
[Sentence("every lost seat brings a truce", Example = "every lost seat brings a truce")]
internal sealed record RenewedTruce : DefeatRule
{
    public override bool RenewsTruce => true;
}
