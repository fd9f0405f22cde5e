using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Files;

/// <summary>A report for machines: schema <c>apparat/report/1</c>, probabilities as proportions between 0 and 1, what is not defined as null.</summary>
public static class JsonRenderer
{
    private static readonly JsonSerializerOptions Written = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Renders a report.</summary>
    public static string Render(Report report)
    {
        ArgumentNullException.ThrowIfNull(report);
        var root = new JsonObject
        {
            ["schema"] = "apparat/report/1",
            ["title"] = report.Title,
            ["lead"] = JsonArrays.Of(report.Lead),
            ["sections"] = new JsonArray([
                .. report.Sections.Select(s => new JsonObject
                {
                    ["id"] = s.Id,
                    ["heading"] = s.Heading,
                    ["blocks"] = JsonArrays.Of(s.Blocks, Block),
                }),
            ]),
            ["colophon"] = JsonArrays.Of(report.Colophon),
        };
        return Text(root);
    }

    /// <summary>JSON as a file holds it: indented, with letters of any alphabet as they are, and a line end after it.</summary>
    internal static string Text(JsonNode json) => json.ToJsonString(Written) + "\n";

    /// <summary>An estimate as an object; null where it is not defined.</summary>
    internal static JsonNode? Of(Estimate value) =>
        value is not { IsDefined: true }
            ? null
            : new JsonObject
            {
                ["value"] = value.Value,
                ["low"] = value.Low,
                ["high"] = value.High,
                ["standard_error"] = value.StandardError,
                ["runs"] = value.Runs,
                ["interval"] = value.Kind.ToString().ToLowerInvariant(),
            };

    private static JsonObject Block(ReportBlock block) =>
        block switch
        {
            Paragraph p => new JsonObject { ["kind"] = "paragraph", ["text"] = p.Text },
            Items i => new JsonObject { ["kind"] = "items", ["texts"] = JsonArrays.Of(i.Texts) },
            Callout c => new JsonObject
            {
                ["kind"] = c.Kind.ToString().ToLowerInvariant(),
                ["text"] = c.Text,
                ["more"] = c.More,
            },
            Folded f => new JsonObject
            {
                ["kind"] = "folded",
                ["summary"] = f.Summary,
                ["blocks"] = JsonArrays.Of(f.Blocks, Block),
            },
            Table t => OfTable(t, "table"),
            Chart c => OfChart(c),
        };

    private static JsonObject OfTable(Table table, string kind) =>
        new()
        {
            ["kind"] = kind,
            ["caption"] = table.Caption,
            ["columns"] = JsonArrays.Of(table.Columns.Select(c => c.Heading)),
            ["rows"] = new JsonArray([
                .. table.Rows.Select(r => JsonArrays.Of(r, c => c.Value is { } v ? Of(v) : JsonValue.Create(c.Text))),
            ]),
        };

    private static JsonObject OfChart(Chart chart)
    {
        var node = OfTable(chart.Data, "chart");
        node["chart"] = chart.GetType().Name;
        node["alt"] = chart.Alt;
        return node;
    }
}
