using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat examples</c>: lists what comes with Apparat, under the command that is for it.</summary>
internal sealed class ExamplesCommand(Terminal terminal)
{
    public Command Make()
    {
        var json = SharedOptions.Json();
        var command = new Command("examples", "List the examples that come with Apparat, with the command for each.") { json };
        command.SetAction(parse =>
        {
            if (parse.GetValue(json))
                terminal.Write(ToJson(ShippedExample.All()));
            else
                Print(ShippedExample.All());
        });
        return command;
    }

    private void Print(List<ShippedExample> examples)
    {
        foreach (var kind in examples.GroupBy(example => example.Kind))
        {
            var width = kind.Max(example => example.Name.Length);
            terminal.DataLine($"{kind.Key.Heading}: apparat {kind.Key.Command} NAME");
            foreach (var example in kind)
                terminal.DataLine($"  {example.Name.PadRight(width)}  {example.Title}");
            terminal.DataLine();
        }
        terminal.Prose("For NAME you can also type words of the title, or one of the people.\n");
    }

    private static JsonObject ToJson(List<ShippedExample> examples) =>
        new() { ["schema"] = "apparat/examples/1", ["examples"] = JsonArrays.Of(examples, example => new JsonObject
            {
                ["name"] = example.Name,
                ["title"] = example.Title,
                ["kind"] = example.Kind.Id,
                ["command"] = example.Kind.Command,
            }) };
}
