namespace Apparat.Scenarios;

/// <summary>What a node of a YAML file is.</summary>
public enum NodeKind
{
    /// <summary>A piece of text. All scalars are text: 3.1 and 3.10 differ.</summary>
    Text,

    /// <summary>A list.</summary>
    List,

    /// <summary>Keys and values, in the order of the file.</summary>
    Map,
}

/// <summary>A node of a YAML file with the exact place where it stands.</summary>
public sealed class Node
{
    /// <summary>What it is.</summary>
    public required NodeKind Kind { get; init; }

    /// <summary>The file, for places in it.</summary>
    public required YamlText File { get; init; }

    /// <summary>Line from 1.</summary>
    public required int Line { get; init; }

    /// <summary>Column from 1.</summary>
    public required int Column { get; init; }

    /// <summary>The text of a scalar; empty otherwise.</summary>
    public string Text { get; init; } = "";

    /// <summary>True if the scalar stands in quotes.</summary>
    public bool Quoted => Quote is not null;

    /// <summary>The quote it stands in; null if it stands in none.</summary>
    public char? Quote { get; init; }

    /// <summary>True if it stands inside brackets or braces.</summary>
    public bool InFlow { get; init; }

    /// <summary>How days and numbers are written around it: in its column, or in its file.</summary>
    internal DateNumberFormatDetector Format
    {
        get => field ?? File.Format;
        init;
    }

    /// <summary>For a node of a file inside the program: where the user's file names that one. It counts as the place of the node.</summary>
    internal SourceSpan? NamedAt { get; init; }

    /// <summary>The items of a list.</summary>
    public ImmutableArray<Node> Items { get; init; } = [];

    /// <summary>The entries of a map.</summary>
    public ImmutableArray<(Node Key, Node Value)> Entries { get; init; } = [];

    /// <summary>True for a scalar without text.</summary>
    public bool IsEmpty => Kind == NodeKind.Text && Text.Length == 0;

    /// <summary>The place of the whole node.</summary>
    public SourceSpan Span => NamedAt ?? (Kind == NodeKind.Text ? Part(0, Text.Length) : new(File.Path, Line, Column, 1));

    /// <summary>The value of a key, under either name if it has two; null if there is none.</summary>
    public Node? this[string key] => Value(key) ?? (KeyAliases.Other(key) is { } other ? Value(other) : null);

    /// <summary>The items of a list. A single value stands for a list of one, and a missing or empty one for none.</summary>
    internal static ImmutableArray<Node> ItemsOf(Node? node) =>
        node is null or { IsEmpty: true } ? []
        : node.Kind == NodeKind.List ? node.Items
        : [node];

    private Node? Value(string key) => Entries.FirstOrDefault(e => e.Key.Text == key).Value;

    /// <summary>The place of a part of a scalar's text, also where it is folded over several lines.</summary>
    public SourceSpan Part(int start, int length)
    {
        if (NamedAt is { } place)
            return place;
        var (line, column) = (Line, Column + (Quoted ? 1 : 0));
        for (var i = 0; i < start && i < Text.Length; i++)
        {
            if (char.IsWhiteSpace(Text[i]) && File.RestIsBlank(line, column))
            {
                line++;
                column = File.FirstColumn(line);
            }
            else
                column++;
        }
        return new(File.Path, line, column, Math.Max(1, length));
    }
}
