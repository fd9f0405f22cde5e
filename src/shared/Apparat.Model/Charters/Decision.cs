namespace Apparat.Model;

/// <summary>Of what a threshold is a share.</summary>
public enum MajorityBase
{
    /// <summary>Of those voting.</summary>
    Voting,

    /// <summary>Of those present.</summary>
    Present,

    /// <summary>Of all members who may vote.</summary>
    Members,

    /// <summary>Of all seats, empty ones included.</summary>
    Seats,
}

/// <summary>How many must say yes: more than (strict) or at least a fraction of a base.</summary>
public readonly record struct Majority(int Numerator, int Denominator, bool Strict, MajorityBase Base)
{
    /// <summary>More than half of those voting; a tie fails.</summary>
    public static Majority Simple => new(1, 2, Strict: true, MajorityBase.Voting);

    /// <summary>At least two thirds of those voting.</summary>
    public static Majority TwoThirds => new(2, 3, Strict: false, MajorityBase.Voting);

    /// <summary>All of those voting.</summary>
    public static Majority Unanimous => new(1, 1, Strict: false, MajorityBase.Voting);

    /// <summary>True if everybody has to agree: one vote against is enough to stop it.</summary>
    public bool IsUnanimous => Numerator >= Denominator;

    /// <summary>Whether a number of votes, actual or expected, is enough out of a total.</summary>
    public bool Reaches(double votes, int size)
    {
        var share = (double)Numerator / Denominator * size;
        return Strict ? votes > share : votes >= share;
    }

    /// <summary>The higher of two majorities, of the wider of their bases.</summary>
    public Majority OrHigher(Majority other)
    {
        var lead = ((long)other.Numerator * Denominator) - ((long)Numerator * other.Denominator);
        return (lead > 0 || (lead == 0 && other.Strict) ? other : this) with { Base = Base > other.Base ? Base : other.Base };
    }

    /// <summary>How many must say no so that this majority is not reached.</summary>
    public Majority Blocking() => new(Denominator - Numerator, Denominator, !Strict, Base);

    /// <summary>The least number of yes votes that carries, given the size of the base.</summary>
    public int Needed(int size) =>
        Strict ? (int)((long)Numerator * size / Denominator) + 1 : (int)(((long)Numerator * size + Denominator - 1) / Denominator);
}

/// <summary>Who decides a motion, by what majority, and whether others see how one votes.</summary>
public readonly record struct Decision(OrganId Body, Majority Majority, bool Open)
{
    /// <summary>True if there is no meeting: everyone who has a vote is asked to sign.</summary>
    public bool InWriting { get; init; }
}
