using Apparat.English;

namespace Apparat.Recounting.Seating;

/// <summary>What an appointer can gain, and what would stop it. It says "can", and claims no loyalty.</summary>
internal static class OutlookWording
{
    public const string NoLoyalty = "Appointees may vote against their appointer.";

    private const int MostNamed = 3;

    public static string When(SeatStep step, SeatAnswer answer) => IsAtOnce(step, answer) ? "at once" : step.On.With("from");

    public static string Date(SeatStep step, SeatAnswer answer) => IsAtOnce(step, answer) ? "At once" : $"{step.On}";

    /// <summary>None if there is nothing to add to the count, and two where the list cannot tell one office from several.</summary>
    public static IEnumerable<string> Prospects(SeatAnswer answer, BodySeats body)
    {
        if (body.Outlook is not { Course: var course, By: var by } outlook || course.Start.Held >= course.Needed)
            return [];
        var takes = course.Majority is null ? $" It takes {course.Needed} for {SeatVerdictWording.Goal(answer)}." : "";
        if (outlook.HasLeft)
            return [$"{Departure(outlook)} Only back in that office could {by} {Gain(answer, course)}.{takes}"];
        if (outlook.IfOneOffice is { } one)
        {
            var alone = course.Steps is [] ? $"stays at {course.Most}" : $"can {Gain(answer, course)}";
            return
            [
                $"If {by} now fills {Inherited(one)}, {by} can {Gain(answer, one.Course)}.",
                $"If each appointer keeps their own seats, {by} {alone}.{takes}",
            ];
        }
        var condition = IsGuessed(answer, outlook) ? $"If {by} is the appointer now, " : "";
        if (course.Majority is not null)
            return [$"{condition}{by} can {Gain(answer, course)}."];
        // The lines of the circle tell the rest.
        return answer.Circle?.By == by && course.All.Any(step => step.Indirect > 0)
            ? []
            : [$"{condition}{by} can reach no more than {course.Most} {Limit(body)}.{takes}"];
    }

    /// <summary>The same after the count of one body among several; mostly empty.</summary>
    public static string InShort(SeatAnswer answer, SeatOutlook? outlook)
    {
        var best = outlook?.Course.TippedBy is null ? outlook?.IfOneOffice : outlook;
        if (best is not { Course: { TippedBy: not null, Majority: { } step } } || best.HasLeft)
            return "";
        var condition =
            best != outlook ? $" by filling {Inherited(best)}"
            : IsGuessed(answer, best) ? " if in office"
            : "";
        return $"; {best.By} can have {SeatVerdictWording.Goal(answer)} {When(step, answer)}{condition}";
    }

    /// <summary>Without a cap that nobody asked for and whose result only repeats its figure.</summary>
    public static IEnumerable<SeatRemedy> Remedies(SeatAnswer answer, SeatOutlook outlook) =>
        outlook.HasLeft
            ? []
            : outlook.Remedies.Where(remedy =>
                remedy.Kind != SeatRemedyKind.Cap
                || answer.Options.Cap is not null
                || remedy.Course.Lost is not null
                || remedy.Course.Most != remedy.Number
            );

    /// <summary>"3", or "3 + 2" with the indirect seats.</summary>
    public static string Held(SeatStep step) => step.Indirect > 0 ? $"{step.Held} + {step.Indirect}" : $"{step.Held}";

    public static string Cause(SeatStep step)
    {
        var names = step.SeatsOf.Where(name => name.Length > 0).ToList();
        var empty = step.SeatsOf.Count - names.Count;
        string[] parts =
        [
            empty > 0 ? Writing.Count(empty, "empty seat") : "",
            names.Count > 0 ? $"{(names.Count == 1 ? "seat" : "seats")} of {Some(names)}" : "",
        ];
        return string.Join("; ", parts.Where(part => part.Length > 0));
    }

    public static string Assumption(SeatOutlook outlook)
    {
        var stays =
            outlook.HasLeft ? "returns to office"
            : outlook.Leaves is { } day ? $"stays until {DateText.Said(day)}"
            : "stays";
        var fills =
            outlook.Succeeds.Count > 0 ? $"fills the seats that {Some(outlook.Succeeds)} filled" : "fills no other appointer's seats";
        var later =
            outlook.NotStarted > 0 ? $" It leaves out {Writing.Count(outlook.NotStarted, "listed appointment")} with a later start." : "";
        return $"This assumes that nobody leaves early, and that {outlook.By} {stays} and {fills}.{later}";
    }

    public static string RemedyHeading(SeatOutlook outlook) =>
        outlook.Course.Start.Held >= outlook.Course.Needed ? "What would end it?" : "What would stop or delay it?";

    public static string Rule(SeatRemedy remedy, SeatOutlook outlook) =>
        remedy.Kind switch
        {
            SeatRemedyKind.Cap => $"{outlook.By} appoints at most {remedy.Number}{(outlook.HasOwnSeat ? " of the others" : "")}",
            SeatRemedyKind.Election => "Each seat is elected as its term ends",
            SeatRemedyKind.Longer => $"Running terms last {Writing.Count(remedy.Number, "year")} longer",
            SeatRemedyKind.Staggered => $"Terms are staggered to {Writing.Count(remedy.Number, "seat")} a year",
            _ => throw new ArgumentOutOfRangeException(nameof(remedy)),
        };

    public static string Result(SeatCourse course, SeatAnswer answer) =>
        course switch
        {
            { Lost: { } lost } => $"down to {lost.Held} {When(lost, answer)}",
            _ when course.Steps.All(step => step.Held == course.Start.Held) => $"stays at {Writing.Count(course.Start.Held, "seat")}",
            { Majority: null } => $"never over {Writing.Count(course.Most, "seat")}",
            { TippedBy: null } => $"keeps {SeatVerdictWording.Goal(answer)}",
            { Majority: var step } => $"{SeatVerdictWording.Goal(answer)} {When(step, answer)}",
        };

    /// <summary>"A, B and C", or "A, B and 7 others".</summary>
    public static string Some(IReadOnlyList<string> names) =>
        Writing.List(names.Count <= MostNamed ? names : names.Take(MostNamed - 1).Append($"{names.Count - MostNamed + 1:N0} others"));

    private static bool IsAtOnce(SeatStep step, SeatAnswer answer) => step.On == ListedDate.Of(answer.On);

    private static string Departure(SeatOutlook outlook) =>
        outlook.Office!.Present == outlook.By ? $"{outlook.By} has left office." : $"{outlook.Office.Present} has followed {outlook.By}.";

    private static bool IsGuessed(SeatAnswer answer, SeatOutlook outlook) =>
        answer.Options is { By: null, Succeeds: [] } && outlook.Office is { IsPresentGuessed: true };

    private static string Inherited(SeatOutlook outlook) =>
        outlook.Succeeds is [] ? "the empty seats" : $"the seats that {Some(outlook.Succeeds)} filled";

    private static string Gain(SeatAnswer answer, SeatCourse course) =>
        course.Majority is { } step
            ? $"have {SeatVerdictWording.Goal(answer)} {When(step, answer)}, with {(course.TippedBy is "" ? "an empty seat" : $"the seat of {course.TippedBy}")}"
            : $"reach {course.Most}";

    private static string Limit(BodySeats body)
    {
        if (body.Outlook!.Leaves is not null)
            return "before leaving";
        var fills = body.Outlook.Succeeds.Append(body.Outlook.By).ToHashSet();
        var hasRivalSeatsDue = body.Members.Any(m =>
            m.TermEnds is not null && !fills.Contains(m.AppointedBy) && AppointerNameClassifier.Appoints(m.AppointedBy)
        );
        return hasRivalSeatsDue ? "without filling other appointers' seats" : "with the seats that are due";
    }
}
