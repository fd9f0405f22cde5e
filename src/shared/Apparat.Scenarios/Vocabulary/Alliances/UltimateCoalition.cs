namespace Apparat.Vocabulary;

/// <summary>
/// Contenders form a coalition that no winning part of it wants to break (ultimate ruling coalition; Acemoglu, Egorov and Sonin 2008).
/// </summary>
[Sentence("alliances form the ultimate ruling coalition", Example = "alliances form the ultimate ruling coalition")]
internal sealed record UltimateCoalition : Coalition
{
    /// <summary>The part of all power a coalition must exceed to expel the others.</summary>
    public Parameter Majority { get; init; } =
        new("alpha", new Fixed(0.5), "share of power", "what a coalition must exceed to expel the others", "acemoglu2008");

    protected override uint Form(Rivalry now, ReadOnlySpan<double> power)
    {
        // Every number up to 12 divides it, so that half, three fifths and four sevenths are themselves.
        const int parts = 27_720;
        var alpha = new Supermajority(Math.Clamp((long)Math.Round(parts * now.Now[Majority]), parts / 2, parts - 1), parts);
        Span<uint> found = [0];
        return UltimateRulingCoalition.Find(power, alpha, found) > 0 ? found[0] : 0;
    }
}
