namespace Apparat.Vocabulary;

/// <summary>
/// Contenders form the weakest coalition that is still stronger than all the others together, so that as few as possible share the gains (Riker
/// 1962).
/// </summary>
[Sentence("alliances form the minimal winning coalition", Example = "alliances form the minimal winning coalition")]
internal sealed record MinimalWinning : Coalition
{
    /// <summary>The minimal winning coalition as bits: of those with more than half of all power the weakest, the first of them on ties.</summary>
    public static uint Find(ReadOnlySpan<double> power)
    {
        var all = (1u << power.Length) - 1;
        var needed = PowerOf(power, all) / 2;
        var (best, least) = (all, double.PositiveInfinity);
        for (var x = 1u; x <= all; x++)
        {
            var p = PowerOf(power, x);
            if (p > needed && p < least)
                (best, least) = (x, p);
        }
        return best;
    }

    protected override uint Form(Rivalry now, ReadOnlySpan<double> power) => Find(power);
}
