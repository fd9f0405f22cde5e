namespace Apparat.Site;

/// <summary>Count a list of members, as <c>apparat seats</c> does.</summary>
/// <param name="Name">Of the file, or of a shipped example.</param>
/// <param name="Bytes">Null for an example.</param>
/// <param name="Leaders">A table of leaders, by its name; empty if there is none.</param>
/// <param name="Form">What the visitor has said.</param>
/// <param name="IsForSaving">Whether the page, the chart and the calendar are wanted as files.</param>
/// <param name="Remedy">The rule that those files show, as in <see cref="SeatsOverTime.Rule"/>.</param>
internal sealed record SeatsCall(
    string Name,
    byte[]? Bytes,
    Dictionary<string, byte[]> Leaders,
    SeatsForm Form,
    bool IsForSaving,
    string? Remedy = null
) : Call
{
    public SeatsView Answer(ByLawDocument? rules, CancellationToken cancel)
    {
        var list = Bytes is null
            ? TableInputFile.At(LoadedScenario.FolderOf($"seats/{Path.GetFileName(Name)}/{RecountFileLoader.Members}"))
            : TableInputFile.Of(Name, Bytes);
        try
        {
            var answer = CountSeats.In(
                list,
                rules is null ? Form.ToOptions() : CountSeats.WithRules(Form.ToOptions(), rules),
                Leaders.Select(file => TableInputFile.Of(file.Key, file.Value)).FirstOrDefault(),
                cancel
            );
            var remedy = ChosenRemedy.In(answer, Remedy);
            return IsForSaving
                ? new()
                {
                    Page = new SeatPage(answer, remedy).Document,
                    Calendar = answer.ToCalendar(DateTime.UtcNow),
                    Svg = new SeatChartFile(answer, remedy).Write(),
                    Csv = SeatFigure.Csv(answer, remedy),
                }
                : new() { Count = SeatCountView.Of(answer), Table = ListTableView.Of(answer.List.Table, answer.List.Columns, Form.Find) };
        }
        catch (TableException e)
        {
            return new() { Question = TableQuestionView.Of(e), Table = ListTableView.Of(list, Form, cancel) };
        }
    }
}

/// <summary>The same with the visitor's by-laws and their answers, as <c>--rules</c> does.</summary>
internal sealed record SeatsWithRulesCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, SeatsCall List)
    : DocumentCall(Document, Choices, Today);

/// <summary>Which page a dropped file is for.</summary>
internal sealed record FileKindCall(string Name, byte[] Bytes) : Call
{
    public FileKind Answer(CancellationToken cancel) => FileKinds.Of(Name, Bytes, cancel);
}

/// <summary>The same as <see cref="SeatOptions"/>, which the first download of the site does not have.</summary>
internal sealed record SeatsForm(
    DateOnly Today,
    string[] Succeeds,
    TableAnswerView[] Reading,
    DateOnly? On = null,
    string? By = null,
    DateOnly? Leaves = null,
    string? Share = null,
    string? Body = null,
    int? Seats = null,
    int? AgeLimit = null,
    int? Cap = null,
    int? Longer = null,
    int? PerYear = null,
    string? Term = null,
    string? Title = null,
    string? Source = null,
    string? Find = null
)
{
    public SeatOptions ToOptions() =>
        new(Today)
        {
            On = On,
            By = By,
            Succeeds = Succeeds,
            Leaves = Leaves,
            Share = Share,
            Body = Body,
            Seats = Seats,
            AgeLimit = AgeLimit,
            Cap = Cap,
            Longer = Longer,
            PerYear = PerYear,
            Term = Term,
            Title = Title,
            Source = Source,
            Reading = [.. Reading.Select(said => (said.Option, said.Value))],
        };
}

/// <summary>A question, a count, or the files to save.</summary>
internal sealed record SeatsView
{
    public TableQuestionView? Question { get; init; }

    public SeatCountView? Count { get; init; }

    public ListTableView? Table { get; init; }

    public string? Svg { get; init; }

    public string? Csv { get; init; }

    public string? Page { get; init; }

    public string? Calendar { get; init; }
}

/// <summary>The opening and closing are markup. There are rows of bodies only while none of several is chosen.</summary>
internal sealed record SeatCountView(
    string On,
    string Opening,
    string Closing,
    BodyRowView[] Bodies,
    SeatsOverTime[] Rules,
    NextAppointerView? Next,
    string[] Appointers,
    AppointerGroupView[] Groups,
    bool HasCalendar
)
{
    private const int MostOffered = 60;

    public static SeatCountView Of(SeatAnswer answer)
    {
        var (page, body) = (new SeatPage(answer), answer.Bodies is [var only] ? only : null);
        var rows = answer
            .Bodies.Where(_ => body is null)
            .Select(b => new BodyRowView(b.Name, $"{page.DotsOf(b)}", SeatVerdictWording.InShort(answer, b)));
        var appointers = answer.Bodies.SelectMany(b =>
            b.Appointers.Select(a => a.AppointedBy).Concat(b.Listed.Vacancies.Select(v => v.FilledBy))
        );
        var groups =
            from count in answer.Bodies.SelectMany(b => b.Appointers)
            group count.Seats by count.AppointedBy into seats
            orderby seats.Sum() descending
            select new AppointerGroupView(seats.Key, seats.Sum(), [.. answer.List.Variants[seats.Key].Take(MostOffered)]);
        return new(
            DateText.Iso(answer.On),
            $"{page.Opening}",
            $"{page.Closing}",
            [.. rows],
            body is null ? [] : [.. SeatsOverTime.Of(answer, body)],
            body?.Forecast is { } next
                ? new(
                    next.By,
                    [.. next.Succeeds],
                    SeatAssumptions.OfTheForecast(body.Drawn!),
                    OutlookWording.RemedyHeading(body.Drawn!),
                    new(ReadingSummary.Seats(answer, body), ReadingSummary.Appointer(next), ReadingSummary.Until(next))
                )
                : null,
            [.. appointers.Distinct().Where(AppointerNameClassifier.Appoints).Take(MostOffered)],
            // An appointer can be joined to a body with a like name.
            [
                .. groups
                    .Take(MostOffered)
                    .UnionBy(answer.List.NearBodies.Select(pair => new AppointerGroupView(pair.Body, 0, [])), one => one.Name),
            ],
            answer.Bodies.Any(b => b.Members.Any(member => member is { TermEnds: not null, HoldsOver: false }))
        );
    }
}

internal sealed record BodyRowView(string Name, string Dots, string Text);

internal sealed record NextAppointerView(string By, string[] Succeeds, string Assumption, string RemedyHeading, ForecastFactsView Facts);

/// <summary>The three facts of a forecast, each in words that say where it comes from.</summary>
internal sealed record ForecastFactsView(string Seats, string Appointer, string Until);

/// <summary>An appointer with sitting members, and the cells that count as theirs although they have other words.</summary>
internal sealed record AppointerGroupView(string Name, int Seats, string[] Variants);
