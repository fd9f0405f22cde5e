namespace Apparat.Model;

/// <summary>How positions on the issues drift over some months among those who discuss: the heads and the members of the decisive body.</summary>
public abstract record OpinionRule : Word
{
    /// <summary>Moves the positions on one issue.</summary>
    /// <param name="now">What can be seen.</param>
    /// <param name="people">Who discuss.</param>
    /// <param name="esteem">How esteemed each of them is, in [0,1].</param>
    /// <param name="first">Each person's own conviction, in [-1,1]: their position on joining the discussion, plus lasting changes.</param>
    /// <param name="positions">Where each stands, in [-1,1]: before and after.</param>
    public abstract void Drift(
        Situation now,
        ReadOnlySpan<PersonId> people,
        ReadOnlySpan<double> esteem,
        Span<double> first,
        Span<double> positions
    );
}
