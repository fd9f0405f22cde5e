namespace Apparat.Scenarios;

/// <summary>The part of a scenario that several cases share, which comes with Apparat and which <c>based on</c> names.</summary>
internal static class ShippedBase
{
    private const string Folder = "bases/";

    public static IEnumerable<string> Names =>
        from resource in typeof(ShippedBase).Assembly.GetManifestResourceNames()
        where resource.StartsWith(Folder, StringComparison.Ordinal)
        select Path.GetFileNameWithoutExtension(resource);

    /// <summary>The text of one of the <see cref="Names"/>.</summary>
    public static string Text(string name) => EmbeddedText.Of(typeof(ShippedBase), $"{Folder}{name}.yaml");

    /// <summary>The one that a value names; null if it names none. It is no file that a user could open, so all of it stands at that value.</summary>
    public static Node? Open(Node named, Diagnostics diagnostics) =>
        Names.Contains(named.Text)
            ? StandingAt(
                named.Span,
                YamlText.Read($"{named.Text}.yaml", System.Text.Encoding.UTF8.GetBytes(Text(named.Text)), diagnostics).Root!
            )
            : null;

    private static Node StandingAt(SourceSpan place, Node node) =>
        new()
        {
            Kind = node.Kind,
            File = node.File,
            Line = node.Line,
            Column = node.Column,
            Text = node.Text,
            Quote = node.Quote,
            InFlow = node.InFlow,
            Items = [.. node.Items.Select(item => StandingAt(place, item))],
            Entries = [.. node.Entries.Select(entry => (StandingAt(place, entry.Key), StandingAt(place, entry.Value)))],
            NamedAt = place,
        };
}
