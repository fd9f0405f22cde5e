namespace Apparat;

/// <summary>Small commented scenarios to start from.</summary>
public static class Starter
{
    private const string Prefix = "Starters/";

    /// <summary>The kinds there are, by name.</summary>
    public static ImmutableArray<string> Kinds { get; } =
    [
        .. Resources()
            .Where(r => r.EndsWith("/scenario.yaml", StringComparison.Ordinal))
            .Select(r => r[Prefix.Length..r.LastIndexOf('/')])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Writes the files of a kind into a folder and returns their paths.</summary>
    /// <exception cref="ArgumentException">There is no such kind.</exception>
    /// <exception cref="IOException">One of the files is there already.</exception>
    public static ImmutableArray<string> Write(string folder, string kind)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(folder);
        if (!Kinds.Contains(kind))
            throw new ArgumentException($"There is no example \"{kind}\". Use one of {string.Join(", ", Kinds)}.", nameof(kind));
        var scenario = Path.Combine(folder, "scenario.yaml");
        var (sources, text) = (Path.Combine(folder, "sources.bib"), Text($"{Prefix}sources.bib"));
        if (File.Exists(scenario))
            throw new IOException($"{scenario} already exists. Choose another folder.");
        // An identical sources file is no obstacle, so an interrupted command can be repeated.
        if (!File.Exists(sources))
            WholeFile.Write(sources, text, replace: false);
        else if (File.ReadAllText(sources) != text)
            throw new IOException($"{sources} already exists. Choose another folder.");
        WholeFile.Write(scenario, Text($"{Prefix}{kind}/scenario.yaml").Replace("FOLDER", folder), replace: false);
        return [scenario, sources];
    }

    internal static string Text(string resource) => EmbeddedText.Of(typeof(Starter), resource);

    private static IEnumerable<string> Resources() =>
        typeof(Starter).Assembly.GetManifestResourceNames().Where(r => r.StartsWith(Prefix, StringComparison.Ordinal));
}
