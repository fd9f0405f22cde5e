namespace Apparat.Cli;

/// <summary>Shortens a report by dropping its folded blocks, and the sections that only introduce them.</summary>
internal static class ReportShortener
{
    public static Report Of(Report report) =>
        report with
        {
            Sections =
            [
                .. report
                    .Sections.Where(s => s.Blocks.All(b => b is not Folded) || s.Blocks.Any(b => b is not (Folded or Paragraph)))
                    .Select(s => s with { Blocks = [.. s.Blocks.Where(b => b is not Folded)] }),
            ],
        };
}
