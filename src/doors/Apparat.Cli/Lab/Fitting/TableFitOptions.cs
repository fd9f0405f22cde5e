using System.Globalization;

namespace Apparat.Cli;

/// <summary>The options of <c>apparat fit</c> for a table of simulations.</summary>
internal sealed class TableFitOptions
{
    private readonly Option<string[]> _observed = SharedOptions.Texts(
        "--observed",
        "COLUMN=VALUE",
        "For a table: a column to compare, with the value that was observed."
    );
    private readonly Option<string?> _tolerance = SharedOptions.Text(
        "--tolerance",
        "D",
        "For a table: accept every row within this distance, and adjust nothing."
    );
    private readonly Option<string?> _model = SharedOptions.Text(
        "--model",
        "COLUMN",
        "For a table: the column that names the model of each row, to choose between models."
    );
    private readonly Option<string?> _weight = SharedOptions.Text(
        "--weight",
        "COLUMN",
        "For a table, with --tolerance: the column that holds the prior weight of each row."
    );

    public Option[] All => [_observed, _tolerance, _model, _weight];

    public TableFit Fit(ParseResult parse, string file)
    {
        if (parse.GetValue(_observed) is not { Length: > 0 } observed)
            throw new UsageException("Say what was observed, such as --observed y=1.5.");
        double? tolerance =
            parse.GetValue(_tolerance) is not { } text ? null
            : Number(text) is >= 0 and var distance ? distance
            : throw new UsageException($"--tolerance must be a number of 0 or more, not \"{text}\".");
        if (tolerance is null && parse.GetValue(_weight) is not null)
            throw new UsageException("--weight needs --tolerance.");
        var table = SimulationFile.Read(file, [.. observed.Select(Observation)], parse.GetValue(_model), parse.GetValue(_weight));
        if (tolerance is null && table.Summaries.Any(s => s.Observed < s.Values.Min() || s.Observed > s.Values.Max()))
            throw new UsageException("An observed value lies outside all simulated ones. Check it, or simulate from wider priors.");
        return TableFit.Of(table, tolerance)
            ?? throw new UsageException("No row lies within the tolerance. Raise it, or simulate more rows.");
    }

    private static (string, double) Observation(string text) =>
        text.Split('=', StringSplitOptions.TrimEntries) is [{ Length: > 0 } column, var said] && Number(said) is { } value
            ? (column, value)
            : throw new UsageException($"\"{text}\" is not a column with a number. Write, for example, --observed y=1.5.");

    private static double? Number(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value) ? value : null;
}
