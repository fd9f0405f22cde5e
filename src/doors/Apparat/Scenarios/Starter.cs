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
        if (File.Exists(scenario))
            throw new IOException($"{scenario} already exists. Choose another folder.");
        var text = Text($"{Prefix}{kind}/scenario.yaml");
        // The user gets a copy of a shipped base, to read and to change.
        List<(string Path, string Text)> beside =
        [
            (Path.Combine(folder, "sources.bib"), Text($"{Prefix}sources.bib")),
            .. from name in ShippedBase.Names
            where text.Contains($"based on: {name}.yaml", StringComparison.Ordinal)
            select (Path.Combine(folder, $"{name}.yaml"), ShippedBase.Text(name)),
        ];
        // An identical file is no obstacle, so an interrupted command can be repeated.
        if (beside.Find(file => File.Exists(file.Path) && File.ReadAllText(file.Path) != file.Text).Path is { } other)
            throw new IOException($"{other} already exists. Choose another folder.");
        foreach (var file in beside.Where(file => !File.Exists(file.Path)))
            WholeFile.Write(file.Path, file.Text, replace: false);
        WholeFile.Write(scenario, text.Replace("FOLDER", folder), replace: false);
        return [scenario, .. beside.Select(file => file.Path)];
    }

    internal static string Text(string resource) => EmbeddedText.Of(typeof(Starter), resource);

    private static IEnumerable<string> Resources() =>
        typeof(Starter).Assembly.GetManifestResourceNames().Where(r => r.StartsWith(Prefix, StringComparison.Ordinal));
}
