using System.Text.Json.Nodes;

namespace Apparat.Tests.Recounting;

/// <summary>Runs <c>apparat recount</c> on small tables, in which a slash with spaces ends a row.</summary>
public abstract class OnFilesOfVotes : AtTheConsole
{
    /// <summary>Three old members, and two whom the mayor appointed.</summary>
    protected const string Five =
        "name,from,to,appointed_by / Ann,2018-01-01,, / Bob,2018-01-01,, / Cy,2018-01-01,, / Dee,2023-01-01,,Mayor / Eve,2023-01-01,,Mayor";

    internal static string Fields(JsonNode? node, string keys) => string.Join(' ', keys.Split(' ').Select(key => node![key]));

    internal static string[] OfVotes(JsonNode json, string keys) => [.. json["votes"]!.AsArray().Select(v => Fields(v, keys))];

    internal async Task<JsonNode> Count(string path, params string[] options)
    {
        var said = await Run(["recount", path, "--json", .. options]);
        Assert.True(said.Code == ExitCode.Done, said.Error);
        return said.Json;
    }

    internal string Table(string file, string rows)
    {
        new FileInfo(Path(file)).Directory!.Create();
        return Write(file, rows.Replace(" / ", "\n", StringComparison.Ordinal));
    }
}
