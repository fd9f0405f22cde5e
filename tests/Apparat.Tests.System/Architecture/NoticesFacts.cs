using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Whoever passes a package or program on passes the notices of its parts on too.</summary>
public sealed class NoticesFacts
{
    [Fact]
    public void Every_part_that_the_program_loads_has_its_notice()
    {
        var notices = File.ReadAllText(Path.Combine(Repository.Root, "THIRD-PARTY-NOTICES.md"));
        var parts = JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.deps.json")))!["libraries"]!
            .AsObject()
            .Where(l => (string?)l.Value!["type"] == "package")
            .Select(l => l.Key.Split('/')[0])
            .ToList();

        Assert.Contains("YamlDotNet", parts);
        Assert.All(parts, part => Assert.Contains(part, notices, StringComparison.Ordinal));
    }
}
