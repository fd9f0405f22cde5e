namespace Apparat.Seats;

/// <summary>The steps of an outlook, and what would stop it. It says "can", and claims no loyalty.</summary>
internal static class OutlookWording
{
    public const string NoLoyalty = "Appointees may vote against their appointer.";

    private const int MostNamed = 3;

    public static string When(SeatStep step, SeatAnswer answer) => IsAtOnce(step, answer) ? "at once" : step.On.With("from");

    public static string Date(SeatStep step, SeatAnswer answer) => IsAtOnce(step, answer) ? "At once" : $"{step.On}";

    /// <summary>Without a cap that nobody asked for and whose result only repeats its figure.</summary>
    public static IEnumerable<SeatRemedy> Remedies(SeatAnswer answer, SeatOutlook outlook) =>
        outlook.Appointer.HasLeft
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

    public static string RemedyHeading(SeatOutlook outlook) =>
        outlook.Course.Start.Held >= outlook.Course.Needed ? "What would end it?" : "What would stop or delay it?";

    public static string Rule(SeatRemedy remedy, SeatOutlook outlook) =>
        remedy.Kind switch
        {
            SeatRemedyKind.Cap =>
                $"{(outlook.By == NextAppointer.Unnamed ? "The successor" : outlook.By)} appoints at most {remedy.Number}{(outlook.HasOwnSeat ? " of the others" : "")}",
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
}
