using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The figures that a story may state. For a document, each is null unless it is sure, confirmed or given by the user.</summary>
/// <remarks>A scenario that was written by hand is its writer's word, so all its figures may be stated.</remarks>
internal sealed class SureFigures(ReviewContext rules)
{
    private bool IsWritersWord => !rules.IsDocument;

    /// <summary>The seats of a body, or the number of members.</summary>
    public int? Size(OrganId body)
    {
        var (people, size) = (rules.Charter.Graph.WhoMeets(body), rules.Charter.SizeOf(body));
        var isSure =
            IsWritersWord
            || size == 1
            || (
                rules.AreMembers(people) ? !rules[people].Assumed.Contains("count")
                : rules.IsFromRows ? !rules.IsAssumed(people, AssumedFacts.Size)
                : people == rules.Doubts.Claims.Board && rules.Doubts.Has(BoardSize) && !rules.IsAssumed(people, AssumedFacts.Size)
            );
        return isSure ? size : null;
    }

    /// <summary>How many usually take part in a meeting.</summary>
    public int? Turnout(OrganId body) =>
        IsWritersWord || (Size(body) is not null && !rules.IsAssumed(rules.Charter.Graph.WhoMeets(body), AssumedFacts.Size))
            ? rules.Charter.UsuallyPresent(body)
            : null;

    /// <summary>The term of a body in months.</summary>
    public int? Term(OrganId body) =>
        IsWritersWord || rules.IsFromRows || (body == rules.Doubts.Claims.Board && rules.Doubts.Has(BoardTerm)) ? rules.Term(body) : null;

    /// <summary>The day on which a term would end that begins on the first day. A document does not say when the present one began.</summary>
    public DateOnly? EndOfTerm(OrganId body) => IsWritersWord ? rules.After(rules.Term(body)) : null;

    /// <summary>The latest day for the next meeting of a body. The page does not ask how often a body meets.</summary>
    public DateOnly? NextMeeting(OrganId body) => IsWritersWord ? rules.NextMeeting(body) : null;

    /// <summary>The majority by which a body decides under a provision, or in an ordinary vote if that is null.</summary>
    public Majority? MajorityOf(OrganId body, string? provision) =>
        provision is null ? (IsWritersWord ? Majority.Simple : null)
        : rules.Doubts.HasSureMajority(provision, body) ? rules.Rule(provision).By(body).Majority
        : null;

    /// <summary>How many people must be present under a provision.</summary>
    public int? Quorum(string provision, QuorumNorm quorum) =>
        rules.Doubts.IsAssured(provision, quorum.Body)
        && (Size(quorum.Of) is not null || Count(provision, quorum.Body, quorum.Least) is { Amount.IsShare: false })
            ? quorum.Least.In(rules.Charter.SizeOf(quorum.Of))
            : null;

    /// <summary>How many people must be present at an ordinary meeting.</summary>
    public int? Quorum(OrganId body) =>
        rules.Charter.NormsOn<QuorumNorm>(body).Where(q => !q.Norm.Adjourned).Select(q => Quorum(q.Name, q.Norm)).ToList() is var all
        && !all.Contains(null)
            ? all.Min()
            : null;

    /// <summary>A quorum or request at any size; null if only what it comes to at this size is known, as of "a third plus one".</summary>
    public RequiredCount? Count(string provision, OrganId body, Quantity written) =>
        rules.Doubts.CountBehind(provision, body) switch
        {
            { OrNumber: not null } choice => choice,
            { Amount.IsShare: true } when !written.IsShare => null,
            _ => new(written),
        };
}
