namespace Apparat.Seats;

/// <summary>A body as a row of dots, seen from one appointer. A kind of dot is a class of seats.css.</summary>
internal static class SeatDots
{
    public const string Held = "held";
    public const string Indirect = "indirect";
    public const string Open = "open";
    public const string Other = "other";

    private const int MostRows = 7;

    public static (string Kind, int Count)[] At(SeatStep step, int mostLater, int size)
    {
        var indirect = Math.Min(step.Indirect, size - step.Held);
        var open = Math.Clamp(mostLater - step.Held, 0, size - step.Held - indirect);
        return [(Held, step.Held), (Open, open), (Indirect, indirect), (Other, size - step.Held - indirect - open)];
    }

    public static IEnumerable<(string Kind, string Means)> Key(SeatOutlook outlook)
    {
        yield return (Held, outlook.HasOwnSeat ? $"{outlook.By} and appointees" : $"appointed by {outlook.By}");
        if (outlook.Course.Most > outlook.Course.Start.Held)
            yield return (Open, "theirs to fill");
        if (outlook.Course.All.Any(step => step.Indirect > 0))
            yield return (Indirect, "placed by their people");
        yield return (Other, "others");
    }

    /// <summary>The steps that get a row. Of many, these are the first, the one that tips it, and the last.</summary>
    public static IEnumerable<SeatStep> Shown(SeatCourse course)
    {
        var tipping = course.Majority;
        return course.Steps.Count <= MostRows
            ? course.Steps
            : course.Steps.Where((step, at) => at < MostRows - 2 || step == tipping || at == course.Steps.Count - 1);
    }

    /// <summary>How many seats a dot stands for if a row has room for so many dots.</summary>
    public static int Scale(int seats, int room) => 1 + (Math.Max(0, seats - 1) / room);

    public static IEnumerable<string> Kinds(IEnumerable<(string Kind, int Count)> groups, int scale) =>
        groups.SelectMany(group => Enumerable.Repeat(group.Kind, group.Count)).Where((_, at) => at % scale == 0);
}
