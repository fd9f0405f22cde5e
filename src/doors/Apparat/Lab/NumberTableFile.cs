namespace Apparat;

/// <summary>A user's table of numbers. Whatever is wrong with it becomes a <see cref="ScenarioException"/> that names the line.</summary>
internal sealed class NumberTableFile
{
    private readonly Diagnostics _diagnostics = new();
    private readonly string _file;

    public NumberTableFile(string file)
    {
        _file = file;
        using var stream = File.Exists(file) ? File.OpenRead(file) : throw new FileNotFoundException($"There is no file \"{file}\".", file);
        Table =
            NumberTable.Read(file, InputFile.Read(stream, NumberTable.MostBytes), _diagnostics) is { } table && !_diagnostics.HasErrors
                ? table
                : throw Failure();
    }

    public NumberTable Table { get; }

    public double[] Numbers(int column) => Table.Numbers(column, _diagnostics) ?? throw Failure();

    /// <summary>The place of the column that has one of some names, the earlier name first.</summary>
    public int Find(params string[] names)
    {
        var headings = Table.Headings.ToList();
        foreach (var name in names)
        {
            if (
                (headings.Contains(name) ? headings.IndexOf(name) : headings.FindIndex(h => Slug.Of(h) == Slug.Of(name)))
                is >= 0
                    and var column
            )
                return column;
        }
        throw Refusal(
            1,
            $"This table has no column {names[0]}.",
            Nearest.To(names[0], headings) is { } meant
                ? $"Did you mean {meant}?"
                : $"Its first columns: {string.Join(", ", headings.Take(12))}."
        );
    }

    public ScenarioException Refusal(int line, string message, string? repair = null)
    {
        _diagnostics.Error("APP661", new(_file, line, 1, 1), message, repair: repair);
        return Failure();
    }

    private ScenarioException Failure() => ScenarioException.Of(_diagnostics.All);
}
