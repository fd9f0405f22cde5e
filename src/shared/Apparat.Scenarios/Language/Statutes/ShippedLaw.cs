namespace Apparat.Scenarios;

/// <summary>A law that comes with Apparat. Its files are inside the program, so a scenario in memory can use it too.</summary>
/// <param name="Id">Its short name, as <c>under</c> takes it.</param>
/// <param name="Name">The organisations it applies to.</param>
internal sealed record ShippedLaw(string Id, string Name)
{
    private const string Folder = "laws/";

    /// <summary>All of them, by short name.</summary>
    public static ImmutableArray<ShippedLaw> All => Catalogue.Value;

    /// <summary>Their short names, for which no file is read.</summary>
    internal static IEnumerable<string> Ids =>
        from resource in typeof(ShippedLaw).Assembly.GetManifestResourceNames().Order(StringComparer.Ordinal)
        where resource.StartsWith(Folder, StringComparison.Ordinal) && resource.EndsWith(".yaml", StringComparison.Ordinal)
        select Path.GetFileNameWithoutExtension(resource);

    private static Lazy<ImmutableArray<ShippedLaw>> Catalogue { get; } = new(() => [.. Ids.Select(Read)]);

    internal static ShippedLaw Read(string id) =>
        new(id, YamlText.Read($"{id}.yaml", Open($"{id}.yaml")!, new Diagnostics()).Root!["about"]!.Text);

    /// <summary>The bytes of a shipped law or of its bibliography; null if there is no such file.</summary>
    internal static byte[]? Open(string file)
    {
        using var stream = typeof(ShippedLaw).Assembly.GetManifestResourceStream(Folder + file);
        if (stream is null)
            return null;
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }
}
