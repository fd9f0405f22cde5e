using System.Globalization;

namespace Apparat.Files;

/// <summary>Places proportions between two pixels. Its ends and ticks are in percent.</summary>
internal sealed record PercentScale(double Low, double High, double From, double To)
{
    private static readonly double[] Tops = [1, 2, 5, 10, 20, 30, 40, 50, 60, 80, 100];
    private static readonly double[] Steps = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 25, 50, 100];

    public double this[double proportion] => From + ((To - From) * (Math.Clamp(100 * proportion, Low, High) - Low) / (High - Low));

    /// <summary>A round upper end with room for these proportions.</summary>
    public static double TopFor(IEnumerable<double> proportions)
    {
        var most = Math.Round(100 * proportions.Where(double.IsFinite).DefaultIfEmpty().Max(), 4);
        return Tops.FirstOrDefault(top => top >= most, most);
    }

    /// <summary>Round numbers with their pixels, at most about that many.</summary>
    public IEnumerable<(string Text, double At)> Ticks(int most)
    {
        var step = Steps.FirstOrDefault(s => (High - Low) / s <= most, Math.Ceiling((High - Low) / most));
        for (var k = (int)Math.Ceiling((Low / step) - 1e-9); k * step <= High + 1e-9; k++)
            yield return (SvgCanvas.Number(k * step), this[k * step / 100]);
    }
}

/// <summary>Places days between two pixels.</summary>
internal sealed record TimeScale(DateOnly First, DateOnly Last, double From, double To)
{
    public double this[DateOnly day] =>
        From + ((To - From) * (day.DayNumber - First.DayNumber) / Math.Max(1, Last.DayNumber - First.DayNumber));

    /// <summary>Draws the axis: years, or months where it is short, thinned out where their names would touch.</summary>
    public void Draw(SvgCanvas picture, double y)
    {
        var (line, type) = (new Paint(Colours.Ink, Opacity: 0.5), new TextStyle(Anchor: Anchor.Middle));
        var months = new List<DateOnly>();
        for (var day = First.Day == 1 ? First : First.AddDays(1 - First.Day).AddMonths(1); day <= Last; day = day.AddMonths(1))
            months.Add(day);
        var (days, format) = months.FindAll(m => m.Month == 1) is { Count: > 1 } years ? (years, "yyyy") : (months, "MMM");
        var every = days.Count < 2 ? 1 : (int)Math.Ceiling((type.WidthOf("2000") + 10) / Math.Max(0.01, this[days[1]] - this[days[0]]));
        picture.Line(From, y, To, y, line);
        foreach (var day in days.Where((_, i) => i % every == 0))
        {
            picture.Line(this[day], y, this[day], y + 5, line);
            picture.Text(this[day], y + 14, day.ToString(format, CultureInfo.InvariantCulture), type);
        }
    }
}
