using Apparat.Reporting.Drawing;

namespace Apparat.Recounting.Seating;

/// <summary>A count that changes on some days and ends on another. One that lies ahead is only possible.</summary>
internal sealed record SteppedLine(string Name, List<DatedCount> Points, DateOnly Until, bool IsAhead = false)
{
    public int Peak { get; } = Points.Max(point => point.Count);

    /// <summary>Whether it also counts the seats that the appointer's people filled.</summary>
    public bool HasIndirect { get; init; }

    /// <summary>What follows the name of a line that lies ahead.</summary>
    public string CanHave => HasIndirect ? "'s people can have" : " can have";
}

/// <summary>Stepped lines over time: the seats of each appointer, or the share who joined under each leader. Places are in percent.</summary>
/// <param name="Lines">The most telling first.</param>
/// <param name="Needed">The majority. It spans the whole chart.</param>
/// <param name="Top">The count at the upper edge.</param>
/// <param name="Unit">What follows a count.</param>
internal sealed record AppointerChart(List<SteppedLine> Lines, SteppedLine Needed, int Top, string Unit = "")
{
    private const int MostLines = 60;
    private const int MostYears = 6;
    private const int MostNamed = 14;

    public IEnumerable<int> Counts => new[] { 0, Needed.Points[^1].Count, Top }.Distinct();

    private DateOnly First => Needed.Points[0].On.First;

    /// <summary>Null if the list has neither a past nor a future. All courses of one body get the same axes.</summary>
    public static AppointerChart? OfSeats(SeatAnswer answer, BodySeats body, SeatCourse? course)
    {
        var (day, until, top) = (answer.On, answer.On, body.Size);
        var lines = (
            from line in body.Past?.Lines ?? []
            let points = line.Value.FindAll(point => point.On.First <= day)
            where points.Count > 0
            select new SteppedLine(line.Key, points, points[^1].Count == 0 ? points[^1].On.First : day) into drawn
            orderby drawn.Name == body.Foremost?.AppointedBy descending, drawn.Peak
                + drawn.Points[^1].Count descending, drawn.Until descending
            select drawn
        )
            .Take(MostLines)
            .ToList();
        var needed = (body.Past?.Needed ?? []).FindAll(point => point.On.First <= day);
        if (body.Outlook is { } outlook && course is not null)
        {
            needed.Add(new(course.Start.On, course.Needed));
            var last = outlook.Remedies.SelectMany(remedy => remedy.Course.All).Concat(outlook.Course.All).Max(step => step.On.Last);
            until = last.AddDays(Math.Max(90, (last.DayNumber - day.DayNumber) / 10));
            var possible = course.All.Select(step => new DatedCount(DrawnAt(step, day), step.People));
            lines.Insert(
                0,
                new(outlook.By, [.. possible], until, IsAhead: true) { HasIndirect = course.All.Any(step => step.Indirect > 0) }
            );
        }
        if (lines.Count == 0)
            return null;
        var goal = new SteppedLine(SeatVerdictWording.Goal(answer), needed, until);
        return new(lines, goal, Math.Max(top, lines.Append(goal).Max(line => line.Peak)));
    }

    /// <summary>Null without leaders, or without those who left.</summary>
    public static AppointerChart? OfLeaders(BodySeats body, DateOnly day)
    {
        if (body.Leaders.Count == 0 || body.Past is null)
            return null;
        var lines = body
            .Leaders.Select(leader => new SteppedLine(
                leader.Leader,
                [.. leader.Steps.Select(step => new DatedCount(step.On, 100 * step.Joined / Math.Max(1, step.Colleagues)))],
                leader.Until?.First ?? day
            ))
            .ToList();
        return new(lines, new("half", [new(lines[0].Points[0].On, 50)], lines.Max(line => line.Until)), 100, "%");
    }

    /// <summary>A term that ends in the year counted is drawn after the day counted.</summary>
    public static ListedDate DrawnAt(SeatStep step, DateOnly day) => step.On.First > day ? step.On : ListedDate.Of(step.On.Last);

    /// <summary>Of many lines, the others are faint and have no name.</summary>
    public bool StandsOut(SteppedLine line) => Lines.IndexOf(line) < MostNamed;

    public double X(DateOnly day) =>
        Math.Clamp(100.0 * (day.DayNumber - First.DayNumber) / Math.Max(1, Needed.Until.DayNumber - First.DayNumber), 0, 100);

    public double Y(int count) => 100 - (100.0 * count / Top);

    /// <summary>Changes closer than a thousandth of the width look like one.</summary>
    public List<Point> Corners(SteppedLine line)
    {
        List<Point> corners = [new(X(line.Points[0].On.First), Y(line.Points[0].Count))];
        foreach (
            var point in line.Points.GroupBy(
                point => (int)(10 * X(point.On.First)),
                (_, near) => new Point(X(near.Last().On.First), Y(near.Last().Count))
            )
        )
        {
            if (point.Y != corners[^1].Y)
                corners.AddRange([corners[^1] with { X = point.X }, point]);
        }
        return [.. corners, corners[^1] with { X = X(line.Until) }];
    }

    /// <summary>The same, closed along the lower edge.</summary>
    public List<Point> Area(SteppedLine line) => [new(X(line.Points[0].On.First), 100), .. Corners(line), new(X(line.Until), 100)];

    public IEnumerable<int> Years()
    {
        var (first, last) = (First.AddDays(-1).Year + 1, Needed.Until.Year);
        var step = new[] { 1, 2, 5, 10, 20, 50, 100, 200, 500 }.FirstOrDefault(years => (last - first) / years < MostYears, 2000);
        return Enumerable.Range(first, last - first + 1).Where(year => year % step == 0);
    }

    /// <summary>The middle of each name above the peak of its line, for as many as have room in a plot of that size.</summary>
    public IEnumerable<(SteppedLine Line, string Text, Point At)> Names(int width, int height, TextStyle type)
    {
        var (placed, tall) = (new List<(Point At, double Half)>(), 100.0 * type.LineHeight / height);
        foreach (var line in Lines.Where(StandsOut))
        {
            var text = type.Cut(ShortName(line.Name), width / 2) + (line.IsAhead ? $"{line.CanHave} {line.Peak}" : "");
            var half = 50 * (type.WidthOf(text) + 4) / width;
            var corners = Corners(line);
            var peak = corners.IndexOf(corners.MinBy(corner => corner.Y));
            var at = new Point(Math.Clamp((corners[peak].X + corners[peak + 1].X) / 2, half, 100 - half), corners[peak].Y - (0.6 * tall));
            if (placed.Exists(other => Math.Abs(other.At.X - at.X) < other.Half + half && Math.Abs(other.At.Y - at.Y) < tall))
                continue;
            placed.Add((at, half));
            yield return (line, text, at);
        }
    }

    // Among many lines a person has only the surname, with initials if another shares it.
    private string ShortName(string name)
    {
        const int FewLines = 8;
        var words = name.Split(' ');
        if (Lines.Count <= FewLines || name.Contains(',') || !AppointerNameClassifier.IsPerson(name) || !char.IsLower(name[^1]))
            return name;
        if (words is [_, .., { Length: 2 or 3 } particle, _] && char.IsLower(particle[^1]))
            return $"{particle} {words[^1]}";
        var isShared = Lines.Exists(other => other.Name != name && other.Name.EndsWith(words[^1], StringComparison.Ordinal));
        return isShared
            ? $"{string.Concat(string.Concat(words[..^1]).Where(char.IsUpper).Select(letter => $"{letter}."))} {words[^1]}"
            : words[^1];
    }
}
