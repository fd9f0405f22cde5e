using System.Globalization;
using System.Text;

namespace Apparat.Tests;

/// <summary>
/// The files in tests/Cases/seats. A case has a title after "===", a line with a file name and options, the text of that file,
/// and after "--->" what Apparat makes of it. Today is 15 January 2025.
/// </summary>
public sealed class SeatCases
{
    private const string Opens = "=== ";
    private const string Gives = "--->\n";

    [Theory]
    [InlineData("running-text.txt")]
    [InlineData("tables-and-text.txt")]
    public void A_page_gives_its_lists_of_members(string cases) =>
        Hold(cases, (file, _) => PageSheets.In(file, new(TestContext.Current.CancellationToken))?.SelectMany(Lines) ?? ["not a page"]);

    [Fact]
    public void A_forecast_says_what_can_follow_and_what_it_assumes() =>
        HoldAnswers("forecasts.txt", answer =>
            answer.Bodies is [var body]
                ? [.. new ForecastWording(answer, body).Sentences(), SeatAssumptions.OfTheForecast(body.Forecast!)]
                : answer.Bodies.Select(one => $"{one.Name}: {SeatVerdictWording.InShort(answer, one)}")
        );

    [Fact]
    public void An_answer_says_how_the_list_was_read() =>
        HoldAnswers("readings.txt", answer =>
            [
                .. ReadingSummary.Of(answer).Rows.Select(row => $"{row.Label, -11}{row.Text}"),
                .. answer.List.Notes,
                .. ReadingWarnings.Of(answer),
            ]
        );

    [Fact]
    public void A_count_says_whom_it_leaves_out_and_which_seats_are_empty() =>
        HoldAnswers("assumptions.txt", answer => SeatAssumptions.All(answer).Except([OutlookWording.NoLoyalty]));

    [Fact]
    public void A_chart_of_terms_has_a_lane_for_each_seat() =>
        HoldAnswers("term-charts.txt", answer =>
            answer.Bodies[0] is var body && body.Past is null
                ? Lines(TermChart.OfSitting(answer, body, body.Drawn))
                : Lines(TermChart.OfAll(answer, body, body.Drawn?.Course))
        );

    [Fact]
    public void A_circle_is_drawn_as_boxes_and_arrows() => HoldAnswers("rings.txt", answer => Lines(answer.Circle!));

    private static IEnumerable<string> Lines(RawSheet sheet) =>
        [
            $"[{sheet.Name}]"
                + (sheet.PageTitle is null ? "" : $" titled {sheet.PageTitle}")
                + (sheet.Origin is { IsAside: true } ? ", aside" : ""),
            .. from row in sheet.Rows
            let look = sheet.Look.CrossedOut.Contains((row.Line, 0)) ? "(crossed out)" : ""
            select $"{row.Line} {string.Join(" | ", row.Cells)} {look}".TrimEnd(),
            .. sheet.Notes.Select(note => $"note: {note}"),
            .. sheet.Origin?.Unread.Select(line => $"unread: {line.Text}") ?? [],
            .. sheet.Origin?.PassedOver.Select(name => $"passed over: {name}") ?? [],
        ];

    private static IEnumerable<string> Lines(TermChart? chart) =>
        chart is null
            ? ["no chart"]
            :
            [
                $"axis {Iso(chart.Axis.First)} to {Iso(chart.Axis.Last)}",
                .. chart.Marks.Select(mark => $"{(mark.IsOfAMajority ? "bold mark" : "mark")} at {Iso(mark.On)}, {mark.Text}"),
                .. chart.Lanes.Select(lane => $"{lane.Label}:{string.Concat(lane.Bars.Select(Said))}"),
            ];

    private static string Said(TermBar bar) => $" [{(bar.IsPossible ? "possible" : bar.Name)}, {bar.By}, {Iso(bar.From)}..{Iso(bar.To)}]";

    private static IEnumerable<string> Lines(SeatCircle circle)
    {
        var ring = AppointerRing.Of(circle);
        return
        [
            .. ring.Boxes.Skip(1).Select(box => $"{box.Name}: {box.Figure} {box.Note}{(box.IsFilled ? " (filled)" : "")}"),
            .. from arrow in ring.Arrows
            let line = ring.IsWarning ? "ring" : "row"
            select $"{(arrow.IsOnMainLine ? line : "side")}: {ring.Boxes[arrow.From].Name} > {arrow.Does} > {ring.Boxes[arrow.To].Name}",
        ];
    }

    private static string Iso(DateOnly day) =>
        day == DateOnly.MinValue || day == DateOnly.MaxValue ? "" : day.ToString("O", CultureInfo.InvariantCulture);

    private static void HoldAnswers(string cases, Func<SeatAnswer, IEnumerable<string>> show) => Hold(cases, (file, options) =>
        {
            try
            {
                return show(CountSeats.In(file, options, null, TestContext.Current.CancellationToken));
            }
            catch (TableException question)
            {
                return [$"asks: {question.Message}"];
            }
        });

    private static void Hold(string cases, Func<TableInputFile, SeatOptions, IEnumerable<string>> show)
    {
        string[] path = ["tests", "Cases", "seats", cases];
        var shown =
            from one in File.ReadAllText(Path.Combine([Golden.Root, .. path])).Split(Opens, StringSplitOptions.RemoveEmptyEntries)
            let given = one.Split(Gives)[0]
            let lines = given.Split('\n', 3)
            let words = lines[1].Split(" --")
            let file = TableInputFile.Of(words[0], Encoding.UTF8.GetBytes(lines[2]))
            let result = show(file, words.Skip(1).Aggregate(SeatLists.Usual, With)).DefaultIfEmpty("nothing")
            select $"{Opens}{given}{Gives}{string.Join('\n', result)}\n";

        Golden.Holds(string.Join('\n', shown), path);
    }

    private static SeatOptions With(SeatOptions options, string typed) =>
        SeatOptions.ReadingOf(typed) switch
        {
            ("by", var name) => options with { By = name },
            ("succeeds", var name) => options with { Succeeds = [name] },
            ("share", var share) => options with { Share = share },
            ("term", var term) => options with { Term = term },
            ("on", var day) => options with { On = DateOnly.Parse(day, CultureInfo.InvariantCulture) },
            ("leaves", var day) => options with { Leaves = DateOnly.Parse(day, CultureInfo.InvariantCulture) },
            ("seats", var count) => options with { Seats = int.Parse(count, CultureInfo.InvariantCulture) },
            ("age-limit", var age) => options with { AgeLimit = int.Parse(age, CultureInfo.InvariantCulture) },
            var reading => options with { Reading = [.. options.Reading, reading] },
        };
}
