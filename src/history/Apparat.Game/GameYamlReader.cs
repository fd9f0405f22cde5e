namespace Apparat.Game;

/// <summary>Reads the YAML of stories and dilemmas. A mistake is a <see cref="RefusedCallException"/> with its line.</summary>
internal static class GameYamlReader
{
    public static Node? Root(string name, byte[]? file)
    {
        var diagnostics = new Diagnostics();
        var root = file is null ? null : YamlText.Read(name, file, diagnostics).Root;
        return diagnostics.All.FirstOrDefault(d => d.Severity == Severity.Error) is { } error
            ? throw RefusedCallException.At(error.Span, error.Message)
            : root;
    }

    /// <summary>A single value stands for a list of one.</summary>
    public static Node[] List(Node? node) =>
        node is null ? []
        : node.Kind == NodeKind.List ? [.. node.Items]
        : [node];

    public static Node Required(Node map, string key) => map[key] ?? throw RefusedCallException.At(map.Span, $"Add \"{key}:\" here.");

    public static string OneOf(Node word, IEnumerable<string> allowed) =>
        allowed.Contains(word.Text)
            ? word.Text
            : throw RefusedCallException.At(word.Span, $"Write one of these here: {string.Join(", ", allowed)}.");

    public static void Allow(Node? map, List<string> keys)
    {
        var wrong = map is { Kind: not NodeKind.Map }
            ? map
            : map?.Entries.Select(e => e.Key).FirstOrDefault(key => !keys.Contains(key.Text));
        if (wrong is not null)
            throw RefusedCallException.At(wrong.Span, $"Write one of these here, followed by a colon: {string.Join(", ", keys)}.");
    }
}
