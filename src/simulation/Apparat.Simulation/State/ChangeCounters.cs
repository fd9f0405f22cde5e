namespace Apparat.Simulation;

/// <summary>
/// Counts the changes of a run. The owner of some state reports each change here, and a kept result holds only while the counts that it
/// was worked out at still stand. What is kept about one person's seats is dropped by <see cref="SeatEditor"/>.
/// </summary>
internal sealed class ChangeCounters
{
    /// <summary>What people think: loyalties, traits, leanings, and what they have heard or seen happen.</summary>
    public int Minds { get; private set; }

    /// <summary>Who sits and votes where.</summary>
    public int Seating { get; private set; }

    /// <summary>Which leader has which power.</summary>
    public int Powers { get; private set; }

    /// <summary>Where the leaders sit, and which of them can act.</summary>
    public int Leaders { get; private set; }

    public void MindsChanged() => Minds++;

    public void SeatingChanged() => Seating++;

    public void PowersChanged() => (Powers, Seating) = (Powers + 1, Seating + 1);

    public void LeadersChanged()
    {
        Leaders++;
        PowersChanged();
    }
}
