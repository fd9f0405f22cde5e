namespace Apparat.Scenarios;

/// <summary>
/// Merges a scenario with the one it is <c>based on</c>. The child's keys override the parent's, nested maps are merged in the same way,
/// and an empty value deletes a key. Lists and sentences are replaced whole.
/// </summary>
internal static class ParentScenarioMerger
{
    /// <summary>The key that names the parent.</summary>
    public const string Key = "based on";

    // A chain longer than this is hard to follow for a reader, too.
    private const int Longest = 8;

    /// <summary>The child laid over its parents; itself if it names none, or one that cannot be used, which is reported.</summary>
    public static Node Whole(BindingContext context, Node child) => Whole(context, child, [child.File.Path]);

    private static Node Whole(BindingContext context, Node child, ImmutableArray<string> line)
    {
        if (child[Key] is not { } named)
            return child;
        var file = context.Text(named, "The scenario this one is based on");
        if (string.IsNullOrWhiteSpace(file))
        {
            if (file is not null)
                context.Diagnostics.Error("APP133", named.Span, "The name of the other scenario is missing.", "based on: scenario.yaml");
            return child;
        }
        if (line.Contains(file) || line.Length > Longest)
        {
            context.Diagnostics.Error(
                "APP134",
                named.Span,
                line.Length > Longest
                    ? $"More than {Longest} scenarios are based on one another."
                    : $"These scenarios are based on each other in a circle: {string.Join(" is based on ", line.Add(file))}.",
                repair: "Remove \"based on\" from one of them."
            );
            return child;
        }
        if (context.Open(file) is not { } bytes)
        {
            if (ShippedBase.Open(named, context.Diagnostics) is { } shipped)
                return Over(shipped, child);
            context.Diagnostics.Error(
                "APP135",
                named.Span,
                $"There is no file \"{file}\" in the same folder.",
                $"a scenario in the same folder, or {Writing.List(ShippedBase.Names, "or")}"
            );
            return child;
        }
        var yaml = YamlText.Read(file, bytes, context.Diagnostics);
        context.Lines[file] = yaml.Lines;
        return yaml.Root is { Kind: NodeKind.Map } parent ? Over(Whole(context, parent, line.Add(file)), child) : child;
    }

    private static Node Over(Node parent, Node child)
    {
        // A name given twice is reported by the reader of the file; here the first counts.
        var said = child.Entries.DistinctBy(e => e.Key.Text).ToDictionary(e => e.Key.Text);
        var known = parent.Entries.Select(e => e.Key.Text).ToHashSet();
        var taken = known.Select(Own).ToHashSet();
        return new Node
        {
            Kind = NodeKind.Map,
            File = child.File,
            Line = child.Line,
            Column = child.Column,
            InFlow = child.InFlow,
            Entries =
            [
                .. parent
                    .Entries.Where(e => e.Key.Text != Key)
                    .Select(e => said.TryGetValue(Own(e.Key.Text), out var own) ? (own.Key, Value(e.Value, own.Value)) : e)
                    .Where(e => !e.Item2.IsEmpty),
                .. child.Entries.Where(e => !taken.Contains(e.Key.Text) && e.Key.Text != Key && !e.Value.IsEmpty),
            ],
        };

        // The parent may use the other of a key's two names.
        string Own(string key) =>
            !said.ContainsKey(key) && KeyAliases.Other(key) is { } other && said.ContainsKey(other) && !known.Contains(other) ? other : key;
    }

    private static Node Value(Node parent, Node child) =>
        parent.Kind == NodeKind.Map && child.Kind == NodeKind.Map ? Over(parent, child) : child;
}
