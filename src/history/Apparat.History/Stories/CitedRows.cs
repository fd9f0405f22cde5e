namespace Apparat.History;

/// <summary>The rows that a step can cite by their ids: those of the evidence, and those of the tables named under "record".</summary>
internal sealed class CitedRows
{
    private readonly Dictionary<string, Func<SourcedText>> _rows = [];
    private readonly AuthoredTextReader _texts;

    public CitedRows(IEnumerable<LinkEvidence> evidence, AuthoredTextReader texts)
    {
        _texts = texts;
        foreach (var row in evidence.Where(row => row.Id.Length > 0))
            _rows[row.Id] = () => row.InWords;
    }

    /// <summary>Of several rows with one id, the first counts.</summary>
    public void AddTables(Node? names, string path, RecountFileLoader folder, Scenario scenario)
    {
        var (open, citing) = (InputFile.Beside(path), new FactCitationWording(scenario, inFull: true));
        foreach (var name in Node.ItemsOf(names))
        {
            if (open(name.Text) is not { } bytes)
            {
                _texts.Refuse(name, "There is no such table.", "Name it as seen from this file: record/facts.csv");
                continue;
            }
            var text = folder.Text(TableInputFile.Of(name.Text, bytes));
            if (text is null || TableText.Read(name.Text, text, folder.Diagnostics, "id", "source") is not { } table)
                continue;
            var id = table.Column("id");
            foreach (var (_, cells) in table.Rows)
                _rows.TryAdd(cells[id], () => citing.Of(Fact(heading => cells.ElementAtOrDefault(table.Column(heading)) ?? "")));
        }
    }

    /// <summary>Null if a row is missing. The text that rests on it is then withdrawn.</summary>
    public ImmutableArray<SourcedText>? Find(Node? cited, string what)
    {
        var ids = Node.ItemsOf(cited);
        if (ids.FirstOrDefault(id => !_rows.ContainsKey(id.Text)) is not { } missing)
            return [.. ids.Select(id => _rows[id.Text]())];
        var hint = Nearest.To(missing.Text, _rows.Keys) is { } near ? $" (did you mean \"{near}\"?)" : "";
        _texts.Withdraw(what, missing, $"no row has the id \"{missing.Text}\"{hint}");
        return null;
    }

    private static CardFact Fact(Func<string, string> cell)
    {
        const int MonthLength = 7;
        string[] parts = [cell("fact"), cell("title"), cell("detail"), cell("note")];
        var text = string.Join(' ', parts.Where(part => part.Length > 0).Select(part => $"{part.TrimEnd('.')}."));
        var dates = cell("date")
            .Split("..")
            .Select(date => cell("date_precision") == "month" ? string.Concat(date.Take(MonthLength)) : date);
        return new(string.Join(" to ", dates), text, cell("source"), cell("confidence"));
    }
}
