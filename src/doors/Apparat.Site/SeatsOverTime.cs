namespace Apparat.Site;

/// <summary>A body under one rule, with every day that the reader can move to, so that moving takes no call.</summary>
/// <param name="Rule">The rule in words.</param>
/// <param name="Result">What follows from it.</param>
/// <param name="Key">The chart's key, as markup.</param>
/// <param name="Chart">Markup.</param>
/// <param name="Days">In their order.</param>
/// <param name="First">The place of the day to show first.</param>
internal sealed record SeatsOverTime(string Rule, string Result, string Key, string Chart, SeatsOnDay[] Days, int First)
{
    private const int MostDays = 300;

    /// <summary>The current rules, and then each remedy. None if there is nothing to draw.</summary>
    public static IEnumerable<SeatsOverTime> Of(SeatAnswer answer, BodySeats body)
    {
        if (TermChart.OfAll(answer, body, body.Drawn?.Course) is not { } axes)
            return [];
        var changes = (body.Past?.Needed ?? []).Select(change => change.On).Where(date => axes.HasPast && date.First < answer.On).ToList();
        var before = Thinned(changes).Select(date => Recorded(answer, body, axes, date)).ToList();
        if (body.Drawn is not { } outlook)
            return [Drawn(axes, "", "", [Recorded(answer, body, axes, ListedDate.Of(answer.On))], 0)];
        return
        [
            Under("The rules as they are", outlook.Course),
            .. OutlookWording.Remedies(answer, outlook).Select(r => Under(OutlookWording.Rule(r, outlook), r.Course)),
        ];

        SeatsOverTime Under(string rule, SeatCourse course)
        {
            var telling = course.Lost ?? course.Majority ?? course.All.Last();
            var kept = Thinned([.. course.All]).Append(telling).ToHashSet();
            var steps = course.All.Where(kept.Contains).ToList();
            var chart = TermChart.OfAll(answer, body, course)!;
            return Drawn(
                chart,
                rule,
                OutlookWording.Result(course, answer),
                steps.Select(step => Ahead(answer, body, axes, course, step)),
                steps.IndexOf(telling)
            );
        }

        SeatsOverTime Drawn(TermChart chart, string rule, string result, IEnumerable<SeatsOnDay> days, int first) =>
            new(
                rule,
                result,
                $"{new PageChart(answer.Colours).Key(chart, body)}",
                $"{new PageChart(answer.Colours).Draw(chart)}",
                [.. before, .. days],
                before.Count + first
            );
    }

    private static IEnumerable<T> Thinned<T>(List<T> all) => all.Where((_, at) => at % (1 + (all.Count / MostDays)) == 0);

    private static SeatsOnDay Recorded(SeatAnswer answer, BodySeats body, TermChart axes, ListedDate date)
    {
        var sitting = body.Listed.SittingOn(date.First);
        var counts = sitting
            .CountBy(seat => seat.AppointedBy)
            .OrderByDescending(count => (AppointerNameClassifier.Appoints(count.Key), count.Value))
            .ToList();
        var named = counts.ConvertAll(count => $"{(count.Key.Length > 0 ? count.Key : "no appointer")} {count.Value}");
        var needed = answer.NeededOf(Math.Max(sitting.Count, answer.Options.Seats ?? 0));
        var dots = SeatPage.Dots(sitting.Count, needed, counts.Select(count => (answer.Colours.Class(count.Key), count.Value)));
        var text = counts is []
            ? "Nobody sits."
            : $"Of {sitting.Count} sitting: {string.Join(", ", named.Take(3))}{(named.Count > 3 ? ", …" : ".")}";
        return new($"{date}", axes.Axis.X(date.First), text, $"{dots}");
    }

    private static SeatsOnDay Ahead(SeatAnswer answer, BodySeats body, TermChart axes, SeatCourse course, SeatStep step)
    {
        var (outlook, share) = (body.Drawn!, $"{OutlookWording.Held(step)} of {body.Size}");
        var dots = SeatPage.Dots(body.Size, body.Needed, SeatDots.At(step, course.Steps is [.., var last] ? last.Held : 0, body.Size));
        var page = new SeatPage(answer);
        var (date, text) =
            step == course.Start
                ? ($"{step.On}", Writing.Capital($"{outlook.By} has {share}."))
                : (OutlookWording.Date(step, answer), Writing.Capital($"{outlook.By} can have {share} ({OutlookWording.Cause(step)})."));
        return new(
            date,
            axes.Axis.X(step == course.Start ? answer.On : TermChart.DrawnAt(step.On, answer.On)),
            text,
            page.InColourOf(outlook.By, $"{dots}{page.Key(outlook)}").ToString()
        );
    }
}

/// <summary>X is its place in percent of the chart's width, and the dots are markup.</summary>
internal sealed record SeatsOnDay(string Date, double X, string Text, string Dots);
