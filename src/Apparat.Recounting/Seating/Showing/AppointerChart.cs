using Apparat.Reporting.Renderers;

namespace Apparat.Recounting.Seating;

/// <summary>Stepped lines over time: the seats of each appointer, or the share who joined under each leader.</summary>
/// <remarks>The lines stretch to any width, while the labels keep the size of the text.</remarks>
internal sealed class AppointerChart
{
    private const int Colours = 6;
    private const int MostLines = 60;
    private const int MostYears = 5;

    private readonly List<SteppedLine> _lines;
    private readonly List<DatedCount> _needed;
    private readonly (int First, int Last) _days;
    private readonly int _top;
    private readonly string _unit;

    private AppointerChart(List<SteppedLine> lines, List<DatedCount> needed, DateOnly until, int top, string unit)
    {
        var first = needed[0].On.First.DayNumber;
        var margin = Math.Max(90, (until.DayNumber - first) / 20);
        (_lines, _needed, _days, _top, _unit) = (lines, needed, (first, until.DayNumber + margin), top, unit);
    }

    private sealed record SteppedLine(string Name, string Kind, List<DatedCount> Points, ListedDate? Until = null);

    /// <summary>The colour of each appointer who has one: the one in question, those with most seats, and those who had the majority.</summary>
    public static Dictionary<string, string> Palette(BodySeats body)
    {
        var formerMajorities = (body.Majorities ?? [])
            .Where(spell => spell.TippedBy is not null)
            .Select(spell => spell.AppointedBy)
            .Reverse();
        var present = body.Appointers.Select(a => a.AppointedBy).Where(AppointerNameClassifier.Appoints).ToList();
        string?[] names = [body.Outlook?.By, body.Foremost?.AppointedBy, .. present.Take(Colours / 2), .. formerMajorities, .. present];
        return names.OfType<string>().Distinct().Take(Colours).Index().ToDictionary(name => name.Item, name => $"person-{name.Index}");
    }

    /// <summary>Null if the list has neither a past nor a future. All courses of one body get the same axes.</summary>
    public static AppointerChart? OfSeats(BodySeats body, SeatCourse? course, DateOnly day)
    {
        var palette = Palette(body);
        var lines = (body.Past?.Lines ?? [])
            .OrderBy(line => palette.ContainsKey(line.Key))
            .ThenBy(line => line.Value.Max(point => point.Count))
            .TakeLast(MostLines)
            .Select(line => new SteppedLine(line.Key, palette.GetValueOrDefault(line.Key, SeatDots.Other), line.Value, course?.Start.On))
            .ToList();
        List<DatedCount> needed = [.. body.Past?.Needed ?? []];
        List<SeatStep> ahead = [];
        if (body.Outlook is { } outlook && course is not null)
        {
            lines.Add(
                new(
                    $"{outlook.By} can have",
                    "person-0 ahead",
                    [.. course.All.Select(step => new DatedCount(DrawnAt(step, day), step.Held))]
                )
            );
            needed = [.. needed.Where(point => point.On.First < day), new(course.Start.On, course.Needed)];
            ahead = [.. outlook.Remedies.SelectMany(remedy => remedy.Course.All), .. outlook.Course.All];
        }
        if (lines.Count == 0)
            return null;
        var top = lines
            .SelectMany(line => line.Points)
            .Concat(needed)
            .Select(point => point.Count)
            .Concat(ahead.Select(step => step.Held))
            .Max();
        return new(
            lines,
            needed,
            ahead.Select(step => step.On.Last).Append(needed[^1].On.Last).Append(day).Max(),
            Math.Max(top, body.Size),
            ""
        );
    }

    public static AppointerChart OfLeaders(BodySeats body, DateOnly day)
    {
        var lines = body.Leaders.Select(
            (leader, at) =>
                new SteppedLine(
                    leader.Leader,
                    $"person-{at % Colours}",
                    [.. leader.Steps.Select(step => new DatedCount(step.On, 100 * step.Joined / Math.Max(1, step.Colleagues)))],
                    leader.Until
                )
        );
        return new([.. lines], [new(body.Leaders[0].Steps[0].On, 50)], body.Leaders.Max(leader => leader.Until?.Last ?? day), 100, "%");
    }

    /// <summary>A term that ends in the year counted is drawn after the day counted.</summary>
    public static ListedDate DrawnAt(SeatStep step, DateOnly day) => step.On.First > day ? step.On : ListedDate.Of(step.On.Last);

    /// <summary>In percent of the width.</summary>
    public double X(DateOnly day) => Math.Clamp(100.0 * (day.DayNumber - _days.First) / (_days.Last - _days.First), 0, 100);

    public Html Key(string goal)
    {
        var kinds = _lines.Select(line => (line.Kind, Means: line.Kind == SeatDots.Other ? "others" : line.Name)).Distinct();
        return Reporting.Answers.PictureElements.Key(kinds.Append(("needed", goal)));
    }

    public Html Draw(string says) =>
        Html.In(
            "div.plot",
            $"<svg role=\"img\" aria-label=\"{says}\"><svg viewBox=\"0 0 100 100\" preserveAspectRatio=\"none\">",
            Html.Each(_lines, Line),
            $"<path class=\"needed\" d=\"M0,{Y(_needed[0].Count)}{Steps(_needed)}H100\"/></svg>",
            Html.Each(
                new[] { 0, _needed[0].Count, _top }.Distinct(),
                n => $"<text class=\"count\" x=\"-5\" y=\"{Y(n)}%\">{n}{_unit}</text>"
            ),
            Html.Each(Years(), year => $"<text x=\"{X(new(year, 1, 1))}%\" y=\"100%\" dy=\"1.3em\">{year}</text>"),
            $"</svg>"
        );

    private double Y(int count) => 100 - (100.0 * count / _top);

    private Html Line(SteppedLine line)
    {
        var ends = line.Points is [_, .., { Count: 0 } last] ? last.On : line.Until;
        var (left, right) = (X(line.Points[0].On.First), ends is null ? 100 : X(ends.First));
        Html path = $"M{left},{Y(line.Points[0].Count)}{Steps(line.Points)}H{right}";
        return $"<g class=\"{line.Kind}\"><title>{line.Name}</title><path class=\"area\" d=\"{path}V100H{left}Z\"/><path d=\"{path}\"/></g>";
    }

    // Changes closer than a thousandth of the width look like one.
    private Html Steps(List<DatedCount> points) =>
        Html.Each(points.GroupBy(point => (int)(10 * X(point.On.First))), near => $"H{near.Key / 10.0}V{Y(near.Last().Count)}");

    private IEnumerable<int> Years()
    {
        var (first, last) = (DateOnly.FromDayNumber(_days.First).Year + 1, DateOnly.FromDayNumber(_days.Last).Year);
        var step = new[] { 1, 2, 5, 10, 20, 50, 100, 200, 500 }.FirstOrDefault(years => (last - first) / years < MostYears, 2000);
        return Enumerable.Range(first, last - first + 1).Where(year => year % step == 0);
    }
}
