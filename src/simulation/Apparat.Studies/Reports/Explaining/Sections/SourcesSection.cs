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

    /// <summary>Its author's surname; without one its short title, its journal or its title.</summary>
    internal static string InShort(Source source) =>
        source.Surnames is [var first, ..]
            ? first
            : Plain(
                source.Fields.GetValueOrDefault("author")
                    ?? source.Fields.GetValueOrDefault("shorttitle")
                    ?? source.Fields.GetValueOrDefault("journal")
                    ?? source.Fields.GetValueOrDefault("title")
                    ?? source.Key
            );

    // The parts of a citation are joined with full stops, so a field's own must go.
    private static string Plain(string text) => text.TrimEnd('.');
}
