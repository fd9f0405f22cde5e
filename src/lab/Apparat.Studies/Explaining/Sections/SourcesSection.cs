namespace Apparat.Studies;

internal static class SourcesSection
{
    public static Section Of(Scenario scenario) =>
        new(
            "sources",
            "Sources",
            scenario.Sources.IsEmpty
                ? [new Paragraph("The scenario cites none.")]
                : [new Folded($"{scenario.Sources.Length} sources", [new Items([.. scenario.Sources.Select(Cited)])])]
        );

    internal static string Cited(Source source) => $"{source.Key}: {source.Citation()}.";
}
