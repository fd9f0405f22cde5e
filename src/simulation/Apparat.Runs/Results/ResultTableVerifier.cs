using System.Text;

namespace Apparat.Runs;

/// <summary>Compares rows, as they are played, with those in the files of a folder: Parquet cell by cell, CSV line by line.</summary>
/// <param name="folder">The result folder.</param>
/// <param name="columns">Its tables.</param>
/// <param name="retired">Its further columns, which only have to agree between its two files.</param>
/// <param name="isReworded">True if another version wrote it. Sentences for people then only have to agree between its two files.</param>
internal sealed class ResultTableVerifier(string folder, ResultColumns columns, ColumnsOfRetiredParameters retired, bool isReworded)
    : IResultRowSink,
        IAsyncDisposable
{
    private const int Told = 10;
    private readonly Dictionary<string, SavedRowReader> _open = [];

    public List<string> Differences { get; } = [];

    public long Count { get; private set; }

    public void Differs(string what)
    {
        if (Count++ < Told)
            Differences.Add(what);
    }

    public async Task Take(string table, ResultRowBatch rows)
    {
        var files = await Open(table).ConfigureAwait(false);
        for (var row = 0; row < rows.Count; row++)
        {
            var isThere = await files.Next().ConfigureAwait(false);
            if (isThere)
                Compare(table, rows, row, files.Rows, files.Row);
            else
                Differs($"{table}.parquet: {Where(rows, row)} is missing");
            var followsParquet = isThere && (isReworded || files.Rows.Columns.Length > rows.Columns.Length);
            var (expected, at) = followsParquet ? (files.Rows, files.Row) : (rows, row);
            CompareLine(table, expected, at, await files.Csv.ReadLineAsync().ConfigureAwait(false));
        }
    }

    /// <summary>Looks whether the files have more rows than were played.</summary>
    public async Task Finish()
    {
        foreach (var table in columns.Tables.Keys.Order(StringComparer.Ordinal))
        {
            var files = await Open(table).ConfigureAwait(false);
            if (await files.Next().ConfigureAwait(false))
                Differs($"{table}.parquet: it has extra rows, the first being {Where(files.Rows, files.Row)}");
            if (await files.Csv.ReadLineAsync().ConfigureAwait(false) is { } line)
                Differs($"{table}.csv: it has extra lines, the first being {line}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var files in _open.Values)
            await files.DisposeAsync().ConfigureAwait(false);
        _open.Clear();
    }

    private void Compare(string table, ResultRowBatch played, int row, ResultRowBatch kept, int at)
    {
        for (var c = 0; c < played.Columns.Length; c++)
        {
            if (isReworded && table == ResultColumns.Acts && played.Columns[c].Name == ResultColumns.Sentence)
                continue;
            var stored = retired.StoredPlaceOf(table, c);
            var same =
                played.Columns[c].Type == ColumnType.Text
                    ? played.Text(c, row) == kept.Text(stored, at)
                    : BitConverter.DoubleToInt64Bits(played.Number(c, row)) == BitConverter.DoubleToInt64Bits(kept.Number(stored, at))
                        || (double.IsNaN(played.Number(c, row)) && double.IsNaN(kept.Number(stored, at)));
            if (!same)
                Differs(
                    $"{table}.parquet: {Where(played, row)}, {played.Columns[c].Name} is {Cell(kept, stored, at)} in the folder but {Cell(played, c, row)} when repeated"
                );
        }
    }

    private void CompareLine(string table, ResultRowBatch rows, int row, string? kept)
    {
        var text = new StringBuilder();
        rows.WriteCsv(row, text);
        var line = text.ToString();
        if (kept == line || kept == CsvWithoutApostrophes.LineOf(rows, row))
            return;
        var difference = kept is null ? "missing" : $"\"{Short(kept)}\" in the folder but \"{Short(line)}\" when repeated";
        Differs($"{table}.csv: {Where(rows, row)} is {difference}");
    }

    private string Where(ResultRowBatch rows, int row) =>
        Invariant($"{(columns.Keys > 1 ? $"point {rows.Number(0, row)}, " : "")}run {rows.Number(columns.Keys - 1, row)}");

    private static string Cell(ResultRowBatch rows, int column, int row)
    {
        var text = new StringBuilder();
        rows.WriteCell(column, row, text);
        return text.Length == 0 ? "missing" : text.ToString();
    }

    private static string Short(string line) => line.Length <= 80 ? line : line[..77] + "...";

    private async Task<SavedRowReader> Open(string table)
    {
        if (_open.TryGetValue(table, out var files))
            return files;
        var csv = Path.Combine(folder, $"{table}.csv");
        if (!File.Exists(csv))
            throw new ResultException($"{csv} is missing: this results folder is incomplete.", damaged: true);
        var reader = new StreamReader(csv, new UTF8Encoding(false));
        var heading = await reader.ReadLineAsync().ConfigureAwait(false);
        var stored = retired.AddTo(table, columns.Tables[table]);
        if (heading != string.Join(',', stored.Select(c => c.Name)))
            Differs($"{table}.csv: its heading is not that of columns.json");
        return _open[table] = new SavedRowReader(
            ParquetTable.Read(Path.Combine(folder, $"{table}.parquet"), stored).GetAsyncEnumerator(),
            reader
        );
    }

    private sealed class SavedRowReader(IAsyncEnumerator<ResultRowBatch> groups, StreamReader csv) : IAsyncDisposable
    {
        private bool _started;
        private bool _ended;

        public StreamReader Csv => csv;

        public ResultRowBatch Rows => groups.Current;

        public int Row { get; private set; }

        public async Task<bool> Next()
        {
            if (_ended)
                return false;
            Row++;
            while (!_started || Row >= Rows.Count)
            {
                _started = true;
                Row = 0;
                if (!await groups.MoveNextAsync().ConfigureAwait(false))
                {
                    _ended = true;
                    return false;
                }
            }
            return true;
        }

        public async ValueTask DisposeAsync()
        {
            await groups.DisposeAsync().ConfigureAwait(false);
            csv.Dispose();
        }
    }
}
