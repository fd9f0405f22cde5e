namespace Apparat.Scenarios;

/// <summary>Reads <c>apparat.yaml</c>. Bad input gives diagnostics, never an exception.</summary>
/// <param name="rules">The ids of all lint rules.</param>
/// <param name="exists">Whether there is a file or folder of a name, seen from the folder of the settings.</param>
internal sealed class LintSettingsReader(IReadOnlyCollection<string> rules, Func<string, bool> exists)
{
    public const string FileName = "apparat.yaml";

    private static readonly string[] Keys = ["rules", "accepted", "skip"];
    private static readonly string[] EntryKeys = ["rule", "about", "in", "reason", "owner", "expires"];
    private static readonly string[] Needed = ["rule", "reason", "owner"];

    /// <summary>Reads settings.</summary>
    /// <param name="name">The name of the file, for places.</param>
    /// <param name="bytes">The file.</param>
    /// <param name="diagnostics">Receives the mistakes.</param>
    /// <param name="lines">The lines of the file, for printing places.</param>
    public LintSettings Read(string name, byte[] bytes, Diagnostics diagnostics, out ImmutableArray<string> lines)
    {
        var yaml = YamlText.Read(name, bytes, diagnostics);
        lines = yaml.Lines;
        var context = new BindingContext(Lexicon.Of(Array.Empty<WordEntry>()), diagnostics, _ => null);
        _ = context.Entries(yaml.Root, "the settings");
        context.Know(yaml.Root, FileName, Keys);
        return new(
            context
                .Entries(yaml.Root?["rules"], "the rules")
                .Select(e => (Rule: Rule(e.Key, diagnostics, orMany: true), IsOn: IsOn(e.Value, context)))
                .Where(r => r.Rule is not null)
                .DistinctBy(r => r.Rule)
                .ToImmutableDictionary(r => r.Rule!, r => r.IsOn),
            [.. Node.ItemsOf(yaml.Root?["accepted"]).Select(n => Entry(n, context)).OfType<AcceptedFindings>()]
        )
        {
            Skipped =
            [
                .. Node.ItemsOf(yaml.Root?["skip"])
                    .Select(n => context.Text(n, "A file or folder to skip"))
                    .OfType<string>()
                    .Where(place => place.Length > 0),
            ],
        };
    }

    private AcceptedFindings? Entry(Node node, BindingContext context)
    {
        const string What = "An accepted finding";
        if (node.Kind != NodeKind.Map)
        {
            context.Diagnostics.Error(
                "APP870",
                node.Span,
                "An accepted finding needs a rule, a reason and an owner.",
                "{rule: CAP001, about: Board, reason: we review it every March, owner: the secretary}"
            );
            return null;
        }
        context.Know(node, What, EntryKeys);
        if (!context.Says(What, node.Span, key => node[key], Needed))
            return null;
        var place = Text("in");
        if (place.Length > 0 && !exists(place))
            context.Diagnostics.Error(
                "APP871",
                node["in"]!.Span,
                $"There is no file or folder \"{place}\" here.",
                "a scenario or a folder, seen from the folder of apparat.yaml"
            );
        return Rule(node["rule"]!, context.Diagnostics, orMany: false) is { } rule
            ? new(rule, Text("about"), place, Text("reason"), Text("owner"), context.Date(node["expires"], "The last day"), node.Span)
            : null;

        string Text(string key) => context.Text(node[key], $"\"{key}\"")?.Trim() ?? "";
    }

    private static bool IsOn(Node node, BindingContext context)
    {
        var said = PlainText.Keyword(context.Text(node, "A rule's setting") ?? "on");
        if (said is not ("on" or "off" or "yes" or "no" or "true" or "false"))
            context.Diagnostics.Error("APP872", node.Span, "A rule is either on or off.", "on or off");
        return said is "on" or "yes" or "true";
    }

    // The id as the program writes it; null, with a diagnostic, if there is no such rule.
    private string? Rule(Node node, Diagnostics diagnostics, bool orMany)
    {
        string[] known = orMany ? [.. rules, .. rules.Select(LintSettings.FamilyOf).Distinct(), LintSettings.All] : [.. rules];
        if (known.FirstOrDefault(r => string.Equals(r, node.Text.Trim(), StringComparison.OrdinalIgnoreCase)) is { } rule)
            return rule;
        diagnostics.Error(
            "APP873",
            node.Span,
            $"There is no lint rule \"{node.Text}\".",
            orMany ? "a rule such as GAP004, a family such as GAP, or all" : "the id of a rule, such as GAP004",
            Nearest.To(node.Text, known) is { } meant ? $"Did you mean {meant}?" : "All rules: apparat help codes"
        );
        return null;
    }
}
