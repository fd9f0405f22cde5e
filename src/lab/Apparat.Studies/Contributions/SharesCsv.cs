using System.Globalization;
using System.Text;

namespace Apparat.Studies;

/// <summary>The shares run by run, as CSV: what means and standard errors are made of.</summary>
internal static class SharesCsv
{
    /// <summary>
    /// One row per run and replacement: number, weight, baseline, factors and chance, the last three adding up to 1. A column's weighted
    /// average is the contribution.
    /// </summary>
    public static string Of(ImmutableArray<Shares> shares)
    {
        var csv = new StringBuilder("reference,run,weight,baseline");
        if (!shares.IsEmpty)
            csv.AppendJoin("", shares[0].Factors.Select(f => $",{ColumnName.Slug(f.Name)}"));
        csv.Append(",luck\n");
        foreach (var dealt in shares)
        {
            foreach (var run in dealt.PerRun)
                csv.Append(CultureInfo.InvariantCulture, $"{(dealt.Reference == 0 ? "first" : "second")},{run.Run},{run.Weight:R}")
                    .AppendJoin("", run.Parts.Select(p => Invariant($",{p:R}")))
                    .Append('\n');
        }
        return csv.ToString();
    }
}
