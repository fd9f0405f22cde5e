namespace Apparat.Scenarios;

/// <summary>Sentences of behaviour with their numbers, which come with Apparat so that several scenarios can share them.</summary>
internal static class ShippedBehaviour
{
    /// <summary>The key under <c>behaviour</c> that names one.</summary>
    public const string Key = "as in";

    private const string Folder = "behaviours/";

    private static IEnumerable<string> Names =>
        from resource in typeof(ShippedBehaviour).Assembly.GetManifestResourceNames()
        where resource.StartsWith(Folder, StringComparison.Ordinal)
        select Path.GetFileNameWithoutExtension(resource);

    /// <summary>The one that a scenario's <c>behaviour</c> names, with its <c>sentences</c> and <c>priors</c>; null if it names none.</summary>
    public static Node? Open(BindingContext context, Node? behaviour)
    {
        if (behaviour?[Key] is not { } named || context.Text(named, "The name of a behaviour") is not { } name)
            return null;
        var file = $"{name}.yaml";
        using var stream = typeof(ShippedBehaviour).Assembly.GetManifestResourceStream(Folder + file);
        if (stream is null)
        {
            context.Diagnostics.Error("APP202", named.Span, $"No shipped behaviour is called \"{name}\".", string.Join(", ", Names));
            return null;
        }
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        var yaml = YamlText.Read(file, bytes, context.Diagnostics);
        context.Lines[file] = yaml.Lines;
        return yaml.Root;
    }
}
