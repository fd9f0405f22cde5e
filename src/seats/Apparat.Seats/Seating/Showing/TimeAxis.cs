namespace Apparat.Seats;

/// <summary>The days that a chart spans. Places are in percent of its width.</summary>
internal sealed record TimeAxis(DateOnly First, DateOnly Last)
{
    private const int MostYears = 6;

    public double X(DateOnly day) =>
        Math.Clamp(100.0 * (day.DayNumber - First.DayNumber) / Math.Max(1, Last.DayNumber - First.DayNumber), 0, 100);

    /// <summary>A few round years, each with the place of its first day.</summary>
    public IEnumerable<(int Year, double X)> Years()
    {
        var (first, last) = (First.AddDays(-1).Year + 1, Last.Year);
        var step = new[] { 1, 2, 5, 10, 20, 50, 100, 200, 500 }.FirstOrDefault(years => (last - first) / years < MostYears, 2000);
        return Enumerable.Range(first, last - first + 1).Where(year => year % step == 0).Select(year => (year, X(new(year, 1, 1))));
    }
}
