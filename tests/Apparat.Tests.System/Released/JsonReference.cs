using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Fields and types in <c>docs/reference/json.md</c> come from the program. Their meanings are written in the page, and none may be missing.</summary>
[Trait("Speed", "Slow")]
[Collection(WorkingFolder.Name)]
public sealed class JsonReference : OnReleasedFiles
{
    private const string Heading = "\n### ";

    [Fact]
    public async Task Every_command_that_takes_json_is_in_the_reference() =>
        Assert.Empty(
            AllCommands()
                .Subcommands.Where(c => c.Name != "schema" && c.Options.Any(o => o.Name == "--json"))
                .Select(c => c.Name)
                .Except((await Answers()).Where(a => a.Said.Out.Length > 0).Select(a => a.Command.Split(' ')[0]))
        );

    [Fact]
    public async Task The_reference_has_every_field_with_its_type_and_meaning()
    {
        var sections = (await File.ReadAllTextAsync(System.IO.Path.Combine(Golden.Root, "docs", "reference", "json.md"))).Split(Heading);
        var shared = Meanings(sections[0]);
        var page = new StringBuilder(sections[0]);
        var schemas = (
            from answer in await Answers()
            let json = JsonNode.Parse(answer.Said.Out)
            let one = json is JsonArray several ? several[0] : json
            group (Command: answer.Command.Split(' ')[0], Json: one) by (string)one["schema"]!
        ).ToList();
        var commands = schemas.ToDictionary(schema => schema.Key, schema => string.Join(", ", schema.Select(a => a.Command).Distinct()));
        foreach (var schema in schemas)
        {
            var meanings = Meanings(sections.Skip(1).FirstOrDefault(s => s.Contains($"`{schema.Key}`", StringComparison.Ordinal)) ?? "");
            page.Append(Heading).Append(TitleOf(schema.Key, commands));
            page.Append($"\n\nSchema `{schema.Key}`.");
            var fields = new JsonShape(schema.Select(a => a.Json))
                .Fields.Where(f => f.Key != "schema")
                .ToLookup(f => shared.ContainsKey(f.Key));
            if (fields.Contains(true))
                page.Append(" Shared fields: ").AppendJoin(", ", fields[true].Select(f => $"`{f.Key}`")).Append('.');
            page.Append("\n\n| field | meaning | type |\n| --- | --- | --- |\n");
            foreach (var (name, shape) in fields[false])
                page.Append(
                    $"| `{name}` | {meanings.GetValueOrDefault(name, "?")} | {(shape.ToString() is "" ? "often null" : $"`{shape}`")} |\n"
                );
        }

        Golden.Holds(page.ToString(), "docs", "reference", "json.md");
        Assert.DoesNotContain("| ? |", page.ToString(), StringComparison.Ordinal);
        Assert.Distinct(commands.Keys.Select(schema => TitleOf(schema, commands)));
        // A list that no line of commands.txt fills has no type to show.
        Assert.DoesNotContain("| `[]` |", page.ToString(), StringComparison.Ordinal);
    }

    // A command with several schemas names the others in brackets: "play" for apparat/play/1, "play (plans)" for apparat/plans/1.
    private static string TitleOf(string schema, Dictionary<string, string> commands)
    {
        var (command, name) = (commands[schema], schema.Split('/')[1]);
        return name == command || commands.Values.Count(other => other == command) == 1 ? command : $"{command} ({name})";
    }

    private static Dictionary<string, string> Meanings(string section) =>
        section
            .Split('\n')
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToDictionary(cells => cells[1].Trim('`'), cells => cells[2]);
}
