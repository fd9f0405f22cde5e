using static Apparat.Seats.ChartFile;

namespace Apparat.Seats;

/// <summary>The chart of seats as a file, under the rules as they are or under a remedy.</summary>
internal sealed class SeatChartFile
{
    private const int PlotHeight = 240;
    private const int AxisWidth = 36;
    private const int MostBars = 14;
    private const int MostBodies = 20;
    private const double Pale = 0.3;

    private static readonly TextStyle OverBars = Plain with { Size = 12, Halo = Colours.White };

    private readonly SeatAnswer _answer;
    private readonly ChosenRemedy? _remedy;
    private readonly ChartFile _file;
    private readonly SvgCanvas _picture;

    public SeatChartFile(SeatAnswer answer, ChosenRemedy? remedy = null)
    {
        var finding = SeatCaption.Finding(answer);
        var subject = $"{SeatCaption.Name(answer)}, on {DateText.Said(answer.On)}";
        _file = remedy is null
            ? new(subject, finding, SeatCaption.Below(answer, finding))
            : new(subject, remedy.Finding, [$"With the rules as they are: {finding}."]);
        (_answer, _remedy, _picture) = (answer, remedy, _file.Canvas);
    }

    public string Write()
    {
        var ring = _remedy is null ? DrawRing() : null;
        if (ring is null && _answer.Bodies is [var body])
            DrawBody(body);
        else if (ring is null)
            DrawBodies();
        _picture.Footnote("What this rests on", Strong);
        foreach (var assumption in SeatAssumptions.All(_answer))
            _picture.Footnote($"• {assumption}", Plain with { Size = 13 });
        return _file.Write(SeatCaption.Source(_answer), ring);
    }

    private List<AppointerSeatCountBar> Bars(BodySeats body) =>
        body.Leaders.Count > 0 && !_answer.LeadersAppoint
            ?
            [
                .. body
                    .Leaders.TakeLast(body.Past is null ? MostBars : 1)
                    .Select(leader => new AppointerSeatCountBar(
                        leader.Leader,
                        leader.Steps[^1].Joined,
                        $"{leader.Steps[^1].Joined}",
                        SeatDots.Held
                    )),
            ]
            : MajorityAndTermListing.Bars(body);

    private string PaintOf(AppointerSeatCountBar bar) =>
        bar.Kind switch
        {
            SeatDots.Held => _answer.Colours.Paint(bar.Label),
            SeatDots.Open => "#e6e2d8",
            _ => AppointerColours.Grey,
        };

    private Html? DrawRing()
    {
        if (_answer.Circle is not { } circle || (circle.Electors is null && !circle.Bodies.Exists(body => body.Now.Indirect > 0)))
            return null;
        var ring = AppointerRing.Of(circle);
        var (shapes, height) = new RingDrawing(ring, Width).Within(new(Width / 2.0, _picture.Height + Gap));
        _picture.Height += height + (3 * Gap);
        var filled = ring.Boxes.Any(box => box.IsFilled) ? " In a filled box they are over half." : "";
        _file.Paragraph($"{circle.By}'s people are those whom {circle.By} named, and those whom they named in turn.{filled}", Small);
        return shapes;
    }

    private void DrawBody(BodySeats body)
    {
        var outlook = _remedy?.Outlook ?? (body.Drawn is { Appointer.HasLeft: false } drawn ? drawn : null);
        if (_remedy is null && !_answer.LeadersAppoint && LeaderChart.Of(body, _answer.On) is { } leaders)
            DrawLines(leaders);
        else if ((_remedy is not null || !SeatCaption.ShowsLeaders(_answer)) && TermChart.OfSitting(_answer, body, outlook) is { } terms)
            DrawTerms(terms, body, outlook);
        else
            DrawBars(Bars(body), body);
    }

    private void DrawTerms(TermChart chart, BodySeats body, SeatOutlook? outlook)
    {
        _file.Key(Bars(body).Take(MostBars).Select(bar => ($"{WithParty(bar.Label)}: {bar.Figure}", PaintOf(bar))));
        var top = _picture.Height;
        foreach (var (at, lane) in chart.Lanes.Index())
        {
            var y = top + chart.BarTop(at);
            _picture.Rectangle(0, y, Width, chart.Thickness, new(Fill: "#f3f1ec"));
            foreach (var bar in lane.Bars)
            {
                var paint = new Paint(Fill: _answer.Colours.Paint(bar.By), Opacity: bar.IsPossible ? Pale : 1);
                var (barTop, thickness) = chart.Extent(at, bar);
                _picture.Rectangle(X(bar.From), top + barTop, X(bar.To) - X(bar.From), thickness, paint);
            }
            if (chart.HasNames)
                _picture.Text(0, y - 8, OverBars.Cut(lane.Label, Width), OverBars);
        }
        DrawMarks(chart, top);
        DrawYears(chart.Axis, 0, top + chart.Height);
        var possible = chart.Lanes.Exists(lane => lane.Bars.Exists(bar => bar.IsPossible))
            ? $" Pale bars are seats that {outlook!.By} can fill."
            : "";
        var sampled = chart.Lanes.Count < body.Size ? $" {chart.Lanes.Count} of the {body.Size} seats are drawn." : "";
        _picture.Footnote(
            $"Each bar is a member's term, in the colour of their appointer. A bar touches the chart's edge if the term runs beyond it, or if the list lacks that date.{sampled}"
                + $" It takes {body.Needed} of {body.Size} for {SeatVerdictWording.Goal(_answer)}.{possible}"
                + (chart.HasHoldovers ? " A thin line is the time that a member has sat since the term ended." : ""),
            Small
        );
        _picture.Height += Gap / 2;

        double X(DateOnly day) => chart.Axis.X(day) * Width / 100;
    }

    // Words stand to the left of their line where they have room. In this order no line runs through the words on its side.
    private void DrawMarks(TermChart chart, double top)
    {
        var marks =
            from mark in chart.Marks
            let x = chart.Axis.X(mark.On) * Width / 100
            let type = OverBars with
            {
                Bold = mark.IsOfAMajority,
            }
            let isLeft = x > Math.Min(Width / 2, type.WidthOf(mark.Text) + Gap)
            orderby isLeft ? -x : x
            select (Mark: mark, X: x, Type: isLeft ? type with { Anchor = Anchor.End } : type, Side: isLeft ? -1 : 1);
        foreach (var (at, (mark, x, type, side)) in marks.Index())
        {
            var y = top + (at * TermChart.MarkHeight);
            _picture.Line(x, y, x, top + chart.Height, mark.IsOfAMajority ? new(Colours.Black, 2) : new(Colours.Black, Dash: "2 3"));
            _picture.Text(x + (5 * side), y + 7, type.Cut(mark.Text, side < 0 ? x : Width - x), type);
        }
    }

    private void DrawYears(TimeAxis axis, double left, double y)
    {
        _picture.Line(left, y, Width, y, new(AppointerColours.Grey));
        foreach (var (year, percent) in axis.Years())
        {
            var x = left + (percent * (Width - left) / 100);
            _picture.Line(x, y, x, y + 4, new(Colours.Black));
            _picture.Text(x, y + Gap + 2, $"{year}", Small with { Anchor = Anchor.Middle });
        }
        _picture.Height = y + RowHeight + Gap;
    }

    private string WithParty(string appointer) => _answer.Colours.PartyOf(appointer) is { } party ? $"{appointer} ({party})" : appointer;

    private void DrawBars(List<AppointerSeatCountBar> bars, BodySeats body)
    {
        var by = SeatCaption.ShowsLeaders(_answer) ? "the leader under whom they joined" : "who appointed them";
        _file.Paragraph($"The {Writing.Count(body.Sitting, "member")}, by {by}", Strong);
        var (needed, withSeats) = (body.Needed, body.Appointers.Where(one => one.HasOwnSeat).Select(one => one.AppointedBy).ToHashSet());
        if (bars.Count > MostBars + 1 && bars[MostBars..].Sum(bar => bar.Seats) is var rest)
            bars = [.. bars[..MostBars], new("All other seats", rest, $"{rest}", SeatDots.Other)];
        var labels = bars.ConvertAll(bar => Plain.Cut(WithParty(bar.Label), Width / 2));
        var (left, top) = (Plain.Widest(labels) + Gap, _picture.Height);
        var seat = (Width - left - ((withSeats.Count > 0 ? 5 : 2) * AxisWidth)) / bars.Select(bar => bar.Seats).Append(needed).Max();
        foreach (var (bar, label) in bars.Zip(labels))
        {
            var middle = _picture.Height + (RowHeight / 2);
            _picture.Text(0, middle, label, Plain);
            _picture.Rectangle(left, _picture.Height + 3, seat * bar.Seats, RowHeight - 6, new(Fill: PaintOf(bar)));
            _picture.Text(
                left + (seat * bar.Seats) + 6,
                middle,
                withSeats.Contains(bar.Label) ? $"{bar.Figure}, and their own seat" : bar.Figure,
                Strong
            );
            _picture.Height += RowHeight;
        }
        var goal = left + (seat * needed);
        _picture.Line(goal, top, goal, _picture.Height, new(Colours.Black, Dash: "2 3"));
        _picture.Text(goal, _picture.Height + Gap, $"{SeatVerdictWording.Goal(_answer)}: {needed}", Small with { Anchor = Anchor.Middle });
        _picture.Height += RowHeight + Gap;
    }

    private void DrawLines(LeaderChart chart)
    {
        _file.Paragraph("Share of colleagues who joined under each leader", Strong);
        var top = _picture.Height + Gap;
        foreach (var share in LeaderChart.Shares)
        {
            var left = At(new(0, LeaderChart.Y(share)));
            _picture.Line(
                [left, left with { X = Width }],
                share == LeaderChart.Half ? new(Colours.Black, Dash: "2 3") : new(AppointerColours.Grey, 0.5)
            );
            _picture.Text(left.X - 6, left.Y, $"{share}%", Small with { Anchor = Anchor.End });
        }
        foreach (var line in chart.Lines)
            _picture.Line(chart.Corners(line).Select(At), new(_answer.Colours.Paint(line.Name), 1.8));
        var type = OverBars with { Size = 11, Anchor = Anchor.Middle };
        foreach (var (text, at) in chart.Names(Width - AxisWidth, PlotHeight, type))
            _picture.Text(At(at).X, At(at).Y, text, type);
        DrawYears(chart.Axis, AxisWidth, top + PlotHeight);

        CanvasPoint At(CanvasPoint percent) =>
            new(AxisWidth + (percent.X * (Width - AxisWidth) / 100), top + (percent.Y * PlotHeight / 100));
    }

    // A body as one bar under its name, with a mark at the majority.
    private void DrawStrip(BodySeats body, List<AppointerSeatCountBar> bars)
    {
        _picture.Footnote(
            $"{Plain.Cut(body.Name, 0.8 * Width)} ({Writing.Count(body.Size, body.Seats is null ? "member" : "seat")})",
            Plain
        );
        var (x, top, seat) = (0.0, _picture.Height + 2, (double)Width / Math.Max(body.Size, body.Needed));
        foreach (var bar in bars)
        {
            _picture.Rectangle(x, top, seat * bar.Seats, Gap, new(Colours.White, 2, PaintOf(bar)));
            x += seat * bar.Seats;
        }
        _picture.Line(seat * body.Needed, top - 2, seat * body.Needed, top + Gap + 2, new(Colours.Black, 2));
        _picture.Height += Gap + 5;
    }

    private void DrawBodies()
    {
        var bodies = _answer.Bodies.Where(body => body.Size > 0).ToList();
        _file.Paragraph($"The mark on each bar is {SeatVerdictWording.Goal(_answer)}.", Strong);
        _file.Key(
            from body in bodies.Take(MostBodies)
            from bar in Bars(body)
            let party = _answer.Colours.PartyOf(bar.Label)
            where party is not null
            select (party, PaintOf(bar))
        );
        foreach (var body in bodies.Take(MostBodies))
        {
            var bars = Bars(body);
            DrawStrip(body, bars);
            _file.Paragraph(string.Join(" · ", bars.Select(bar => $"{bar.Label} {bar.Figure}")), Small);
        }
        if (bodies.Count > MostBodies)
            _file.Paragraph(
                $"Not shown: {Writing.Count(bodies.Count - MostBodies, "body")}, in which no appointer has a larger share.",
                Small
            );
    }
}
