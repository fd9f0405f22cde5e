using System.Text;
using System.Text.Json.Nodes;
using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Comparing;
using Apparat.Rulebooks.Control;

namespace Apparat.Cli.Importing;

/// <summary>Two versions of one set of rules. The changes are null if there is no old version that can be read.</summary>
internal sealed record ComparedRules(string Document, string Against, VersionChanges? Changes)
{
    public string Title => $"{Document} compared with {Against}";

    public string Summary =>
        Changes is { } changes
            ? $"{changes.Summary} {changes.OnRoutes}".TrimEnd()
            : "There are no two versions with this name that Apparat can read. Read the whole document.";
}

/// <summary>What <c>rules --against</c> prints.</summary>
internal static class RuleChangesOutput
{
    private const int Width = 112;
    private const string Routes = "Routes to control";
    private const string Powers = "Who gains or loses";

    public static string Text(Terminal terminal, ComparedRules compared)
    {
        var text = new StringBuilder();
        Wrap($"{compared.Title}. {compared.Summary}", "");
        if (compared.Changes is not var (powers, passages, notices))
            return text.ToString();
        foreach (var notice in notices)
            Wrap(notice, "");
        text.Append(compared.Changes.Routes.IsEmpty ? "" : $"\n{Routes}\n");
        foreach (var route in compared.Changes.Routes)
        {
            Wrap(route.Text, "  ");
            Versions(route.Before, route.After);
        }
        text.Append(powers.IsEmpty ? "" : $"\n{Powers}\n");
        foreach (var power in powers)
        {
            Wrap($"{power.Text} [{Source(power)}]", "  ");
            Versions(power.Before, power.After);
        }
        foreach (var group in passages.GroupBy(passage => passage.Group))
        {
            text.Append('\n');
            Wrap(group.Key, "");
            foreach (var passage in group)
            {
                Wrap($"{passage.Citation}: {string.Join(' ', passage.Statements)}", "  ");
                Versions(Plain(passage.Before), Plain(passage.After));
            }
        }
        return text.ToString();

        void Versions(string? before, string? after)
        {
            if (before is not null)
                Wrap(before, "    was: ");
            if (after is not null)
                Wrap(after, "    now: ");
        }

        void Wrap(string words, string first) => Writing.Wrap(text, words, terminal.Fit(Width), first, new(' ', first.Length));
    }

    public static string Markdown(ComparedRules compared)
    {
        List<string> blocks = [$"## {Safe(compared.Title)}", compared.Summary];
        if (compared.Changes is var (powers, passages, notices))
        {
            blocks.AddRange(notices.Select(notice => $"> {Safe(notice)}"));
            if (compared.Changes.Routes is [_, ..] routes)
                blocks.AddRange([
                    $"### {Routes}",
                    .. routes.Select(r => $"- **{Safe(r.Text)}**\n  - was: {Safe(r.Before)}\n  - now: {Safe(r.After)}"),
                ]);
            if (!powers.IsEmpty)
                blocks.Add($"### {Powers}");
            blocks.AddRange(
                powers.Select(p => $"- **{Safe(p.Text)}** ({Safe(Source(p))})\n  - was: {Safe(p.Before)}\n  - now: {Safe(p.After)}")
            );
            foreach (var group in passages.GroupBy(passage => passage.Group))
                blocks.AddRange([$"### {group.Key}", .. group.Select(Item)]);
        }
        return $"{string.Join("\n\n", blocks)}\n\n";

        static string Item(PassageChange passage) =>
            $"- **{Safe(passage.Citation)}**: {Safe(string.Join(' ', passage.Statements))}"
            + Marked("was", "del", passage.Before)
            + Marked("now", "ins", passage.After);

        static string Marked(string label, string tag, ImmutableArray<MarkedWords> words) =>
            words.IsEmpty
                ? ""
                : $"\n  - {label}: {string.Concat(words.Select(w => w.IsChanged ? $"<{tag}>{Safe(w.Text)}</{tag}>" : Safe(w.Text)))}";

        static string Safe(string words) => MarkdownFindings.Cell(words);
    }

    public static JsonObject Json(IEnumerable<ComparedRules> all) =>
        new()
        {
            ["schema"] = "apparat/rule-changes/1",
            ["documents"] = Terminal.List(
                all,
                compared => new JsonObject
                {
                    ["document"] = compared.Document,
                    ["against"] = compared.Changes is null ? null : compared.Against,
                    ["notices"] = Terminal.List(compared.Changes?.Notices ?? [], notice => notice),
                    ["routes"] = Terminal.List(compared.Changes?.Routes ?? [], Json),
                    ["on_routes"] = compared.Changes?.OnRoutes ?? "",
                    ["powers"] = Terminal.List(compared.Changes?.Powers ?? [], Json),
                    ["passages"] = Terminal.List(compared.Changes?.Passages ?? [], Json),
                }
            ),
        };

    private static JsonObject Json(RouteChange route) =>
        new()
        {
            ["by"] = ControlJson.IdOf(route.By),
            ["text"] = route.Text,
            ["before"] = route.Before,
            ["after"] = route.After,
        };

    private static JsonObject Json(PowerChange power) =>
        new()
        {
            ["id"] = power.Id,
            ["text"] = power.Text,
            ["before"] = power.Before,
            ["after"] = power.After,
            ["citation"] = power.Citation,
            ["sure"] = power.IsSure,
        };

    private static JsonObject Json(PassageChange passage) =>
        new()
        {
            ["citation"] = passage.Citation,
            ["bearing"] = passage.Bearing switch
            {
                Bearing.OnThePage => "page",
                Bearing.OnPower => "power",
                _ => "other",
            },
            ["statements"] = Terminal.List(passage.Statements, statement => statement),
            ["before"] = Plain(passage.Before),
            ["after"] = Plain(passage.After),
        };

    private static string Source(PowerChange power) => power.IsSure ? power.Citation : $"{power.Citation}; {RulesSheet.PleaseCheck}";

    private static string? Plain(ImmutableArray<MarkedWords> words) => words.IsEmpty ? null : string.Concat(words.Select(w => w.Text));
}
