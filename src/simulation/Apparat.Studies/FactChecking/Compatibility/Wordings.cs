using System.ComponentModel;

namespace Apparat.Studies;

/// <summary>Finds the claims that a line may mean. It keeps the released name of <see cref="SimilarClaimFinder"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Wordings(ImmutableArray<JudgedClaim> claims, Func<string, string> named)
{
    /// <summary>Answers a line.</summary>
    public Answer Ask(string line, Saying? saying, DatedRecord record) => new SimilarClaimFinder(claims, named).Ask(line, saying, record);
}
