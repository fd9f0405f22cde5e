using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>The table of runs in an older result folder has a column for each of the <see cref="RetiredParameters"/>.</summary>
internal sealed class ColumnsOfRetiredParameters
{
    private readonly (int Place, Column Column)[] _retired;

    /// <param name="columnsJson">The folder's <c>columns.json</c>.</param>
    public ColumnsOfRetiredParameters(JsonObject columnsJson, Scenario scenario)
    {
        var names = RetiredParameters.NamesIn(scenario).Select(name => $"param_{name}").ToHashSet();
        var ofRuns = ResultColumns.Read(columnsJson).GetValueOrDefault(ResultColumns.Runs, []);
        _retired = [.. ofRuns.Index().Where(column => names.Contains(column.Item.Name))];
        OtherColumns = columnsJson.DeepClone().AsObject();
        foreach (var (place, _) in _retired.Reverse())
            OtherColumns["tables"]![ResultColumns.Runs]!.AsArray().RemoveAt(place);
    }

    /// <summary>The folder's <c>columns.json</c> without them.</summary>
    public JsonObject OtherColumns { get; }

    /// <summary>Today's columns of a table, and these between them where the folder has them.</summary>
    public ImmutableArray<Column> AddTo(string table, ImmutableArray<Column> columns)
    {
        foreach (var (place, column) in Of(table))
            columns = columns.Insert(Math.Min(place, columns.Length), column);
        return columns;
    }

    /// <summary>Where the folder has one of today's columns.</summary>
    public int StoredPlaceOf(string table, int column)
    {
        foreach (var (place, _) in Of(table))
        {
            if (place <= column)
                column++;
        }
        return column;
    }

    private (int Place, Column Column)[] Of(string table) => table == ResultColumns.Runs ? _retired : [];
}
