namespace Apparat.Reviewing;

/// <summary>Turns what a user changed in a drafted scenario into choices, so that the next import keeps it.</summary>
internal static class HandEdits
{
    public static (ImportChoices Choices, ImmutableArray<string> NotKept) AddTo(
        ImportChoices choices,
        Node written,
        Node edited,
        ImmutableArray<SentenceVersion> sentences
    )
    {
        var (before, after) = (Parts(written), Parts(edited));
        var drafted = sentences.ToDictionary(s => DraftYamlWriter.ClausesPath + s.Id);
        var lines = edited.File.Lines;
        var notKept = ImmutableArray.CreateBuilder<string>();
        foreach (var path in before.Keys.Union(after.Keys))
        {
            var (old, own) = (before.GetValueOrDefault(path).Value, after.GetValueOrDefault(path));
            if (AreEqual(old, own.Value))
                continue;
            if (drafted.TryGetValue(path, out var sentence))
            {
                choices = WithMeaning(choices, sentence.Key, old, own.Value);
                if (!ChangesOnlyMeaning(old, own.Value))
                    notKept.Add(path);
            }
            // The next version may have other unread pages, and other answers.
            else if (own.Key is { InFlow: true } || path is "unread" or "checks")
                notKept.Add(path);
            else
                choices = choices with { Edits = choices.Edits.SetItem(path, own.Key is null ? "" : Block(lines, own.Key)) };
        }
        return (choices, notKept.ToImmutable());
    }

    private static Dictionary<string, (Node? Key, Node? Value)> Parts(Node root) =>
        root
            .Entries.SelectMany(top =>
                top.Key.Text is "bodies" or "clauses"
                    ? top.Value.Entries.Select(entry => ($"{top.Key.Text}/{entry.Key.Text}", entry))
                    : [(top.Key.Text, top)]
            )
            .ToDictionary(part => part.Item1, part => ((Node?, Node?))part.Item2);

    private static ImmutableArray<Node> Means(Node? clause) => Node.ItemsOf(clause?.Kind == NodeKind.Map ? clause["means"] : clause);

    private static bool IsOpen(Node? clause) => clause is not null && Means(clause).IsEmpty && clause["aside"] is null;

    private static ImportChoices WithMeaning(ImportChoices choices, string key, Node? old, Node? own)
    {
        ImmutableArray<string> rules = [.. Means(own).Select(rule => (rule["means"] ?? rule).Text)];
        if (IsOpen(old) == IsOpen(own) && Means(old).Select(rule => rule.Text).SequenceEqual(rules))
            return choices;
        // Deleting a wrong "means" must not bring it back. Deleting one's own choice asks the question again.
        return IsOpen(own) && choices.Sentences.ContainsKey(key)
            ? choices with
            {
                Sentences = choices.Sentences.Remove(key),
            }
            : choices.With(key, rules);
    }

    private static bool ChangesOnlyMeaning(Node? old, Node? own) =>
        Means(own).All(rule => rule.Kind == NodeKind.Text)
        && (own?.Entries ?? []).All(entry => entry.Key.Text is "means" or "aside" || AreEqual(entry.Value, old?[entry.Key.Text]));

    private static bool AreEqual(Node? a, Node? b) =>
        a is not null
        && b is not null
        && (a.Text, a.Items.Length, a.Entries.Length) == (b.Text, b.Items.Length, b.Entries.Length)
        && a.Items.Zip(b.Items).All(pair => AreEqual(pair.First, pair.Second))
        && a.Entries.Zip(b.Entries).All(pair => AreEqual(pair.First.Key, pair.Second.Key) && AreEqual(pair.First.Value, pair.Second.Value));

    // The lines of an entry, at the indent that drafts use.
    private static string Block(ImmutableArray<string> lines, Node key)
    {
        var indent = key.Column - 1;
        int IndentOf(string line) => line.Length - line.TrimStart().Length;
        var below = lines
            .Skip(key.Line)
            .TakeWhile(line => IndentOf(line) > indent || line.TrimStart() is [] or ['#' or '-' or ']' or '}', ..]);
        return string.Join(
                '\n',
                below.Prepend(lines[key.Line - 1]).Select(line => (indent > 0 ? "  " : "") + line[Math.Min(indent, IndentOf(line))..])
            )
            .TrimEnd();
    }
}
