using Apparat.Register;

namespace Apparat.Reviewing;

/// <summary>One kind of fix, in one file: its motion with the change that the motion makes, and the changes to try. The build finds all.</summary>
internal abstract partial class RemedyProposer
{
    /// <summary>All kinds, in the order of their names.</summary>
    public static ImmutableArray<RemedyProposer> All { get; } = Every;

    [Every]
    private static partial ImmutableArray<RemedyProposer> Every { get; }

    /// <summary>The usual amendment against a weak point; null if there is none.</summary>
    public static ProposedFix? UsualFor(ReviewContext rules, Point point)
    {
        if (point.Provisions.IsEmpty || point.Kind == FallbackStory.Kind || new PointWording(rules, point).AvoidsUsualFix)
            return null;
        var context = new FixContext(rules, point);
        return All.Select(kind => kind.UsualMotion(context)).FirstOrDefault(fix => fix is not null);
    }

    /// <summary>The motion of this kind against a weak point; null unless it is the usual one. At most one kind answers.</summary>
    public virtual ProposedFix? UsualMotion(FixContext point) => null;

    /// <summary>Changes of this kind for <c>amend</c> to try against a finding, as <c>--with</c> takes them.</summary>
    public virtual IEnumerable<string> ChangesToTry(RemedyContext draft) => [];
}
