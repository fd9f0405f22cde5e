using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A majority of all the members of a body that takes more of them than its present one.</summary>
internal sealed record HigherMajority(Threshold Threshold, string Words)
{
    /// <summary>The lower of two thirds and three quarters that does; null if neither does. Two thirds of six are the same four as a majority.</summary>
    public static HigherMajority? Than(Majority present, int? seats)
    {
        // Where the size is not known, the shares themselves are compared.
        var size = seats ?? 1200;
        return new Quantity(2, 3).In(size) > present.Needed(size)
                ? new(new(Threshold.Kind.TwoThirds, Threshold.Of.OfAllMembers), "two thirds")
            : new Quantity(3, 4).In(size) > present.Needed(size)
                ? new(new(Threshold.Kind.ThreeQuarters, Threshold.Of.OfAllMembers), "three quarters")
            : null;
    }
}
