using System.Text;
using Parquet;
using Parquet.Schema;

namespace Apparat.Runs;

/// <summary>
/// Writes tables into a folder, each as Parquet and as CSV with the same rows. Where that fails, as on a full disk, it takes no more rows and
/// says why at the end: what is simulated goes on, for the sake of the answer.
/// </summary>
internal sealed class ResultTableWriter(string folder) : IResultRowSink, IAsyncDisposable
{
    private readonly Dictionary<string, OpenWriters> _open = [];

    /// <summary>Why the tables are not whole; null if they are.</summary>
    public Exception? Failure { get; private set; }

    public async Task Take(string table, ResultRowBatch rows)
    {
        if (Failure is null)
            await Try(() => Write(table, rows)).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var files in _open.Values)
        {
            await Try(() => files.Parquet.DisposeAsync().AsTask()).ConfigureAwait(false);
            await Try(() => files.Stream.DisposeAsync().AsTask()).ConfigureAwait(false);
            await Try(() => files.Csv.DisposeAsync().AsTask()).ConfigureAwait(false);
        }
        _open.Clear();
    }

    private async Task Try(Func<Task> write)
    {
        try
        {
            await write().ConfigureAwait(false);
        }
        catch (Exception e) when (WholeFile.IsFailure(e))
        {
            Failure ??= e;
        }
    }

    private async Task Write(string table, ResultRowBatch rows)
    {
        if (!_open.TryGetValue(table, out var files))
            _open[table] = files = await Start(table, rows).ConfigureAwait(false);
        if (rows.Count > 0)
            await ParquetTable.Write(files.Parquet, files.Schema, rows).ConfigureAwait(false);
        var lines = new StringBuilder();
        for (var row = 0; row < rows.Count; row++)
        {
            rows.WriteCsv(row, lines);
            lines.Append('\n');
        }
        await files.Csv.WriteAsync(lines).ConfigureAwait(false);
    }

    private async Task<OpenWriters> Start(string table, ResultRowBatch rows)
    {
        var stream = File.Create(Path.Combine(folder, $"{table}.parquet"));
        var csv = new StreamWriter(Path.Combine(folder, $"{table}.csv"), append: false, new UTF8Encoding(false)) { NewLine = "\n" };
        var heading = new StringBuilder();
        heading.AppendJoin(',', rows.Columns.Select(c => c.Name)).Append('\n');
        await csv.WriteAsync(heading).ConfigureAwait(false);
        return new(await ParquetTable.Create(stream, rows.Columns).ConfigureAwait(false), ParquetTable.SchemaOf(rows.Columns), stream, csv);
    }

    private sealed record OpenWriters(ParquetWriter Parquet, ParquetSchema Schema, Stream Stream, StreamWriter Csv);
}
