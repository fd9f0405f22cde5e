namespace Apparat.Scenarios;

/// <summary>The result of reading an account.</summary>
/// <param name="Account">The account; null if errors leave none.</param>
/// <param name="Diagnostics">Everything to tell about its file.</param>
/// <param name="Lines">The lines of the file by its name, for printing places.</param>
internal sealed record AccountResult(
    Account? Account,
    ImmutableArray<Diagnostic> Diagnostics,
    IReadOnlyDictionary<string, ImmutableArray<string>> Lines
);

/// <summary>
/// Reads interpretations: YAML files with a title, who holds it, where, and the changes it makes to the full model. Bad input gives
/// diagnostics, never an exception.
/// </summary>
internal sealed class AccountReader(Lexicon lexicon)
{
    /// <summary>The most edits an account may have.</summary>
    public const int MostSwitches = 200;

    private static readonly string[] Keys = ["account", "of", "about", "held by", "sources", "switches"];
    private static readonly string[] SwitchKeys = ["change", "why"];

    /// <summary>The complete model an account names, as its file has it; null if it names none.</summary>
    public static string? NamedModel(string name, byte[] bytes)
    {
        var yaml = YamlText.Read(name, bytes, new Diagnostics());
        return yaml.Root?["of"] is { Kind: NodeKind.Text, IsEmpty: false } of ? of.Text : null;
    }

    /// <summary>Reads an account.</summary>
    /// <param name="id">Its short name.</param>
    /// <param name="name">The name of its file, for places.</param>
    /// <param name="bytes">Its file.</param>
    /// <param name="model">The scenario it edits; null if there is none, which the diagnostics then say.</param>
    public AccountResult Read(string id, string name, byte[] bytes, Scenario? model)
    {
        var diagnostics = new Diagnostics();
        var yaml = YamlText.Read(name, bytes, diagnostics, "Write what the account assumes. See docs/reference/scenario-files.md.");
        var account = yaml.Root is { Kind: NodeKind.Map } root ? Bind(id, root, model, diagnostics) : null;
        if (yaml.Root is { Kind: not NodeKind.Map } other)
            diagnostics.Error(
                "APP320",
                other.Span,
                "An interpretation must be a list of names with values.",
                "account: its title",
                Example
            );
        return new(
            diagnostics.HasErrors ? null : account,
            [.. diagnostics.All],
            new Dictionary<string, ImmutableArray<string>>() { [name] = yaml.Lines }
        );
    }

    private const string Example =
        "For example {account: Prior networks, of: complete.yaml, switches: [without those placed owe their patron]}.";

    private Account? Bind(string id, Node root, Scenario? model, Diagnostics diagnostics)
    {
        Know(root, "An interpretation", Keys, diagnostics);
        var title = Text(root["account"], "The title", diagnostics);
        if (string.IsNullOrWhiteSpace(title))
            diagnostics.Error("APP321", root.Span, "This interpretation has no title.", "account: its title");
        if (model is null)
        {
            diagnostics.Error(
                "APP322",
                root["of"]?.Span ?? root.Span,
                root["of"] is { } of
                    ? $"Apparat cannot read a scenario \"{of.Text}\"."
                    : "This interpretation does not say which scenario it changes.",
                "of: the file of the full model, such as complete.yaml",
                root["of"] is null ? null : "To find out what is wrong with a scenario: apparat check"
            );
            return null;
        }
        var switches = root["switches"];
        if (switches is null)
            diagnostics.Error(
                "APP323",
                root.Span,
                "This interpretation has no switches, so it does not differ from the full model.",
                $"switches: a list of {string.Join("; ", AmendmentReader.Forms)}",
                "If that is what you want, write switches: []"
            );
        return new(
            id,
            title,
            Text(root["about"], "What it says", diagnostics),
            [.. Node.ItemsOf(root["held by"]).Select(n => Text(n, "A historian", diagnostics))],
            new Citation([.. Node.ItemsOf(root["sources"]).Select(n => Source(n, model, diagnostics))]),
            [.. Switches(switches, model, diagnostics)]
        );
    }

    private IEnumerable<AccountSwitch> Switches(Node? node, Scenario model, Diagnostics diagnostics)
    {
        var reader = new AmendmentReader(model, lexicon, diagnostics);
        var items = Node.ItemsOf(node).ToList();
        if (items.Count > MostSwitches)
            diagnostics.Error("APP324", items[MostSwitches].Span, $"An interpretation can have at most {MostSwitches} switches.");
        foreach (var item in items.Take(MostSwitches))
        {
            var said = item;
            var why = "";
            if (item.Kind == NodeKind.Map)
            {
                Know(item, "A switch", SwitchKeys, diagnostics);
                why = Text(item["why"], "The reason", diagnostics);
                said = item["change"];
            }
            if (said is not { Kind: NodeKind.Text, IsEmpty: false })
            {
                diagnostics.Error(
                    "APP325",
                    item.Span,
                    "This switch does not say what it changes.",
                    string.Join("; ", AmendmentReader.Forms)
                );
                continue;
            }
            if (reader.Read(said.Text, said) is { } change)
                yield return new(said.Text, change, why);
        }
    }

    private static string Source(Node node, Scenario model, Diagnostics diagnostics)
    {
        var key = Text(node, "A source", diagnostics);
        var known = model.Sources.Select(s => s.Key).ToList();
        if (key != "declared" && !known.Contains(key))
            diagnostics.Error(
                "APP326",
                node.Span,
                $"There is no source \"{key}\" in the bibliography.",
                "a key of the full model's bibliography, or declared",
                Nearest.To(key, known) is { } meant ? $"Did you mean \"{meant}\"?" : "Add it to sources.bib."
            );
        return key;
    }

    private static string Text(Node? node, string what, Diagnostics diagnostics)
    {
        if (node is null or { Kind: NodeKind.Text })
            return node?.Text ?? "";
        diagnostics.Error("APP327", node.Span, $"{what} must be a line of text.");
        return "";
    }

    private static void Know(Node map, string what, string[] keys, Diagnostics diagnostics)
    {
        foreach (var (key, _) in map.Entries)
        {
            if (!keys.Contains(key.Text))
                diagnostics.Error(
                    "APP328",
                    key.Span,
                    $"{what} has nothing called \"{key.Text}\".",
                    string.Join(", ", keys),
                    Nearest.To(key.Text, keys) is { } meant ? $"Did you mean \"{meant}\"?" : null
                );
        }
    }
}
