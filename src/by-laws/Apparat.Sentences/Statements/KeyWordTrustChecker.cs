namespace Apparat.Sentences;

/// <summary>Says when the key words of a statement can be trusted although its wording is unknown.</summary>
internal static class KeyWordTrustChecker
{
    // In longer statements, key words meet by chance.
    private const int MostWords = 28;

    // With one of these, a statement talks about a power and does not give it.
    private static readonly HashSet<string> AboutIt = WordScanner.Set(
        "not no nor nobody mean recommend recommended recommendation propose proposed proposal nominate nominated "
            + "nomination notice notify notified inform informed report reported recorded minute announce announced "
            + "publish published submit submitted review reviewed discuss discussed discussion consult advise assist "
            + "procedure process policy expense compensation remuneration salary fee indemnify liable resign resignation "
            + "eligible initial first example whether effect effective asset fund adjourn adjourned count counted"
    );

    public static bool MayBeTaken(ParsedStatement s) =>
        !s.IsNegative && !s.Context.IsAlone && s.Core.Length <= MostWords && !s.Core.Has(AboutIt) && !s.Main.Any(t => t.Has("should"));
}
