using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>Reads a table of simulations to fit.</summary>
internal static class SimulationFile
{
    /// <summary>Reads a table. Every column that is not named here is a parameter.</summary>
    /// <param name="path">A CSV file.</param>
    /// <param name="observed">The columns to compare, each with the value that was observed.</param>
    /// <param name="model">The column that names the model of each row; null for none.</param>
    /// <param name="weight">The column of prior weights; null if all rows count the same.</param>
    /// <exception cref="ScenarioException">It lacks a column or has no rows, or a cell is no number.</exception>
    public static SimulationTable Read(string path, IReadOnlyList<(string Column, double Value)> observed, string? model, string? weight)
    {
        var diagnostics = new Diagnostics();
        var text = TextFile.Read(path, InputFile.Read(path), diagnostics);
        string[] named = [.. observed.Select(o => o.Column).Append(model).Append(weight).OfType<string>()];
        if (text is null || TableText.Read(path, text, diagnostics, named) is not { } table || diagnostics.HasErrors)
            throw Refusal();
        if (table.Rows.IsEmpty)
            throw Wrong(table.HeadingLine, "This table has no rows.", "a row for each simulation");
        var parameters = Enumerable
            .Range(0, table.Headings.Length)
            .Except(named.Select(table.Column))
            .Where(c => table.Headings[c].Length > 0);
        return new(
            [.. observed.Select(o => (o.Value, Numbers(table.Column(o.Column))))],
            [.. parameters.Select(c => (table.Headings[c], Numbers(c)))],
            model is null ? null : [.. table.Rows.Select(row => row.Cells[table.Column(model)])],
            weight is null ? [.. table.Rows.Select(_ => 1.0)] : Numbers(table.Column(weight), isWeight: true)
        );

        double[] Numbers(int column, bool isWeight = false) =>
            [
                .. table.Rows.Select(row =>
                    double.TryParse(
                        table.Number(row, column, diagnostics) ?? throw Refusal(),
                        NumberStyles.Float,
                        CultureInfo.InvariantCulture,
                        out var value
                    )
                    && double.IsFinite(value)
                    && !(isWeight && value < 0)
                        ? value
                        : throw Wrong(
                            row.Line,
                            $"The column {table.Headings[column]} cannot hold \"{row.Cells[column]}\".",
                            isWeight ? "a number of 0 or more" : "a number, unless you name the column with --model"
                        )
                ),
            ];

        ScenarioException Wrong(int line, string message, string expected)
        {
            diagnostics.Error("APP645", new(path, line, 1, 1), message, expected);
            return Refusal();
        }

        ScenarioException Refusal() => ScenarioException.Of(diagnostics.All, path, text?.Split('\n') ?? [""]);
    }

    /// <summary>The fit of a table, for other programs.</summary>
    public static JsonObject ToJson(TableFit fit)
    {
        var json = JsonSerializer.SerializeToNode(fit, FitJson.Default.TableFit)!.AsObject();
        json.Insert(0, "schema", "apparat/table-fit/1");
        return json;
    }
}
