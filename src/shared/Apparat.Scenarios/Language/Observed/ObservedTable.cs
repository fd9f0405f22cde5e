using Row = (int Line, string[] Cells);

namespace Apparat.Scenarios;

/// <summary>Reads what really happened: a table with the columns date, measure and value, or with a date and one column for each measure.</summary>
internal sealed class ObservedTable
{
    private const int MostTargets = 1_000;
    private static readonly string[] DateHeadings = ["date", "day", "month", "year"];
    private static readonly string[] Remarks =
    [
        "",
        "source",
        "sources",
        "note",
        "notes",
        "comment",
        "comments",
        "remark",
        "remarks",
        "confidence",
        "id",
    ];

    private readonly TableText _table;
    private readonly Calendar _calendar;
    private readonly ForecastTargetReader _reader;
    private readonly Diagnostics _diagnostics;
    private readonly List<ForecastTarget> _targets = [];
    private readonly Dictionary<(string, DateOnly), int> _lines = [];

    private ObservedTable(TableText table, Scenario scenario, Lexicon lexicon, Diagnostics diagnostics) =>
        (_table, _calendar, _reader, _diagnostics) = (table, scenario.Calendar, new(scenario, lexicon, diagnostics), diagnostics);

    /// <summary>What the text of a file asks to forecast. It must not be used if there are errors.</summary>
    public static ImmutableArray<ForecastTarget> Read(string file, string text, Scenario scenario, Lexicon lexicon, Diagnostics diagnostics)
    {
        var date = Array.Find(DateHeadings, h => TableText.Read(file, text, new Diagnostics(), h) is not null);
        if (
            TableText.Read(file, text, diagnostics, date is null ? ["date", "measure", "value"] : [date]) is not { } table
            || diagnostics.HasErrors
        )
            return [];
        var observed = new ObservedTable(table, scenario, lexicon, diagnostics);
        observed.ReadRows(table.Column(date!));
        return [.. observed._targets];
    }

    private void ReadRows(int date)
    {
        var (measure, value) = (Column("measure", "what", "variable"), Column("value", "observed", "actual"));
        Row top = (_table.HeadingLine, [.. _table.Headings]);
        var wide = Enumerable.Range(0, top.Cells.Length).Where(c => c != date && !Remarks.Contains(TableText.KeyOf(top.Cells[c]))).ToList();
        var count = (long)_table.Rows.Length * (measure < 0 ? wide.Count : 1);
        var fault =
            measure < 0 != value < 0 ? $"This table has no column {(value < 0 ? "value" : "measure")}."
            : count == 0 ? "This table names nothing to forecast."
            : count > MostTargets ? $"This table has {count} values, but a forecast takes at most {MostTargets}."
            : null;
        if (fault is not null)
        {
            _diagnostics.Error("APP652", _table.Place(top, 0), fault, "date,measure,value and a row for each value");
            return;
        }
        foreach (var row in _table.Rows)
        {
            if (Day(row, date) is not { } day)
                continue;
            if (measure >= 0)
                Add(_reader.Read(row.Cells[measure], day, _table.Place(row, measure)), row, value, Column("guess"));
            else
            {
                // A gap in a wide table asks for nothing, unless the whole row is still open.
                var filled = wide.FindAll(c => row.Cells[c].Length > 0);
                foreach (var c in filled.Count > 0 ? filled : wide)
                    Add(_reader.Read(top.Cells[c], day, _table.Place(top, c)), row, c, guess: -1);
            }
        }
    }

    private void Add(ForecastTarget? target, Row row, int value, int guess)
    {
        if (target is null)
            return;
        if (target.Day < _calendar.From || target.Day > _calendar.Until)
            _diagnostics.Error(
                "APP653",
                _table.Place(row, 0),
                $"{target.Day:yyyy-MM-dd} is outside the scenario, which runs from {_calendar.From:yyyy-MM-dd} to {_calendar.Until:yyyy-MM-dd}.",
                repair: "Change \"from\" or \"until\" in the scenario, or delete this row."
            );
        else if (!_lines.TryAdd((target.Text, target.Day), row.Line))
            _diagnostics.Error(
                "APP654",
                _table.Place(row, 0),
                $"Line {_lines[(target.Text, target.Day)]} already has this measure for this day.",
                repair: "Delete one of the two, so that it is not scored twice."
            );
        else
            _targets.Add(
                target with
                {
                    Observed = Value(target, row, value, isGuess: false),
                    Guess = guess < 0 ? null : Value(target, row, guess, isGuess: true),
                    Source = Column("source", "sources") is >= 0 and var source ? row.Cells[source] : "",
                }
            );
    }

    private double? Value(ForecastTarget target, Row row, int column, bool isGuess)
    {
        if (CellValueParser.IsMissing(row.Cells[column]))
            return null;
        if (target.Observation is FirstHolding first)
            return Moment(first, row, column);
        if (_table.Number(row, column, _diagnostics) is not { } text)
            return null;
        var (number, part) = (CellValueParser.Number(text), QuantitySyntax.PartOfWhole(text));
        var (value, expected) = target.Kind switch
        {
            TargetKind.YesOrNo when isGuess => (CellValueParser.YesOrNo(text) ?? number, "yes, no or a probability such as 30%"),
            TargetKind.YesOrNo => (number is 0 or 1 ? number : CellValueParser.YesOrNo(text), "yes or no"),
            TargetKind.Share => (number ?? (double?)part?.Part / part?.Whole, "a share, such as 0.31, 31% or 4 of 13"),
            _ => (text.EndsWith('%') ? null : number ?? part?.Part, "a number, such as 4"),
        };
        var (low, high) = target.Observation is MeasureOnDay m
            ? m.Measure.Range
            : (0, target.Kind == TargetKind.Number ? double.MaxValue : 1);
        // Both can be right: a real body may outgrow its scenario.
        if (value > _reader.MostMembers(target))
            ReadingChoices.Current.Tell(
                _table.Place(row, column),
                $"Line {row.Line} counts {text} members, more than the body has seats in the scenario."
            );
        if (target.Kind == TargetKind.Share && text == "1")
            ReadingChoices.Current.Tell(
                _table.Place(row, column),
                "A share of \"1\" is read as 100%. For one person, write for example \"1 of 5\"."
            );
        if (value >= low && value <= high)
            return value;
        _diagnostics.Error("APP655", _table.Place(row, column), $"\"{target.Text}\" cannot be \"{row.Cells[column]}\".", expected);
        return null;
    }

    // A run knows only the time step, so the real day counts as the beginning of its step too.
    private double? Moment(FirstHolding first, Row row, int column)
    {
        if (PlainText.Keyword(row.Cells[column]) is "never" or "not yet" or "no")
            return first.NotYet;
        if (Day(row, column) is not { } day)
            return null;
        return day > first.Day ? first.NotYet : _calendar.FirstDayOf(new(Math.Max(0, _calendar.At(day).Index))).DayNumber;
    }

    // A year or a month stands for its end, or for the scenario's end if that falls within it.
    private DateOnly? Day(Row row, int column)
    {
        var text = row.Cells[column];
        if (DateText.Span(text) is not var (first, last) || first == last)
            return _table.Format(column).Day(text, _table.Place(row, column), _diagnostics);
        return first <= _calendar.Until && _calendar.Until < last ? _calendar.Until : last;
    }

    private int Column(params string[] headings) => headings.Select(_table.Column).FirstOrDefault(c => c >= 0, -1);
}
