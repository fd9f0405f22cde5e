namespace Apparat.Scenarios;

/// <summary>A row of <c>record/names.csv</c>: what else people call something in the record.</summary>
internal sealed record RecordAliases(string Name, string[] Also, string[] Loosely, string Kind)
{
    public static RecordAliases? Read(BindingContext context, DatedRecord record, CsvTable csv, (int Line, string[] Cells) row)
    {
        string Text(string column) => csv.Cell(row, column, context)?.Text ?? "";
        var known = record
            .People.Concat(record.Offices.Select(o => o.Name))
            .Concat(record.Others)
            .Concat(record.ActNames)
            .Concat(record.EventNames);
        // A name with a kind needs no other row: facts.csv may be the only table that speaks of it.
        if (Text("kind").Length > 0 || known.Contains(Text("name")))
            return new(Text("name"), DatedRecordReader.Split(Text("also")), DatedRecordReader.Split(Text("loosely")), Text("kind"));
        context.Diagnostics.Warning(
            "APP855",
            new(csv.File, row.Line, 1, 1),
            $"There is no \"{Text("name")}\" in the record, so its other names are not used.",
            repair: "Write the name as it stands in the other tables, or give it a kind."
        );
        return null;
    }
}
