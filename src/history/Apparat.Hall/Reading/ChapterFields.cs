using System.Globalization;

namespace Apparat.Hall;

/// <summary>Reads the values of one part of a file of chapters. It reports a mistake and goes on, so that one pass finds them all.</summary>
internal sealed class ChapterFields
{
    private readonly Node _map;
    private readonly Diagnostics _diagnostics;

    /// <param name="what">Such as "A region".</param>
    /// <param name="keys">All that it may have.</param>
    public ChapterFields(Node map, string what, Diagnostics diagnostics, params string[] keys)
    {
        (_map, _diagnostics) = (map, diagnostics);
        if (map.Kind != NodeKind.Map && !map.IsEmpty)
            diagnostics.Error("APP901", map.Span, $"{what} needs lines of the form \"key: value\".", string.Join(", ", keys));
        foreach (var (key, value) in map.Entries.Where(entry => !keys.Contains(entry.Key.Text)))
        {
            var repair = key.InFlow && value.IsEmpty ? "Inside { }, put a text that has a comma in quotes." : Suggestion(key.Text, keys);
            diagnostics.Error("APP901", key.Span, $"{what} has no \"{key.Text}\".", string.Join(", ", keys), repair);
        }
    }

    /// <summary>Null if it is missing or empty.</summary>
    public Node? this[string key] =>
        _map.Entries.FirstOrDefault(entry => entry.Key.Text == key).Value is { IsEmpty: false } value ? value : null;

    public static string? Suggestion(string typed, IEnumerable<string> names) =>
        Nearest.To(typed, names) is { } meant ? $"Did you mean {meant}?" : null;

    /// <summary>Reports each of these keys that is missing.</summary>
    public void Require(params string[] keys)
    {
        foreach (var key in keys.Where(key => this[key] is null or { Kind: not NodeKind.Text, Items: [], Entries: [] }))
            _diagnostics.Error("APP902", _map.Span, $"\"{key}\" is missing here.", repair: $"Add \"{key}:\" and its value.");
    }

    public string? Text(string key) => this[key] is { } value ? TextOf(value) : null;

    public string TextOf(Node value)
    {
        if (value.Kind != NodeKind.Text)
            Refuse(value, "This must be a text.", "Put it in quotes if it has a colon, or starts with a bracket.");
        return string.Join(' ', value.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>A single value stands for a list of one.</summary>
    public ImmutableArray<Node> List(string key) => Node.ItemsOf(this[key]);

    /// <summary>Names of the author's own, each with a value.</summary>
    public ImmutableArray<(Node Key, Node Value)> Entries(string key)
    {
        if (this[key] is { Kind: not NodeKind.Map } wrong)
            Refuse(wrong, $"\"{key}\" needs lines of the form \"name: value\".", "Write each on a line of its own, without a dash.");
        return this[key]?.Entries ?? [];
    }

    public int Number(string key, int least, int most, int usual)
    {
        if (this[key] is not { } value)
            return usual;
        if (int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
            return number;
        Refuse(value, $"\"{key}\" cannot have this value.", Invariant($"Write a whole number from {least} to {most}."));
        return usual;
    }

    public bool Flag(string key) => OneOf(key, false, ("yes", true), ("no", false), ("true", true), ("false", false));

    public T OneOf<T>(string key, T usual, params (string Word, T Meaning)[] choices)
    {
        if (this[key] is not { } value)
            return usual;
        var word = HallMoveReader.Plain(value.Text);
        foreach (var choice in choices.Where(choice => choice.Word.Equals(word, StringComparison.OrdinalIgnoreCase)))
            return choice.Meaning;
        Refuse(
            value,
            $"\"{key}\" cannot have this value.",
            $"Write one of these: {string.Join(", ", choices.Select(choice => choice.Word))}."
        );
        return usual;
    }

    public void Refuse(Node value, string message, string repair) => _diagnostics.Error("APP903", value.Span, message, repair: repair);
}
