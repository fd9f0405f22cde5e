namespace Apparat.Studies;

/// <summary>Whether anyone wins, and who. Rules may explain the first and not the second.</summary>
internal static class WhetherAndWhoSection
{
    public static Section Of(ExplanationWording t) => new("who", "Does anyone win, and who?", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var holder = t.Answer.Holder;
        yield return new Paragraph(
            $"Rules can explain why there is a single winner without explaining who it is. \"Anyone\" shows how often any contender wins. The last column shows how many of those wins go to {holder}."
        );
        yield return new Table(
            "How often anyone wins, and how often it is the holder of the office (% of runs)",
            [new("period"), new("version"), new("anyone", true), new(holder, true), new($"{holder}, of those wins", true)],
            [
                .. t.Answer.Windows.SelectMany(w =>
                    w.WhetherAndWho.Select(
                        (x, i) =>
                            Cell.Row(PowersEffectByWindowSection.Name(w), World(w, i, x.World), x.Someone, x.Subject, x.SubjectGivenSomeone)
                    )
                ),
            ]
        );
    }

    // The names follow the order in which the window plans its versions.
    private static string World(WindowAnswer window, int index, string world)
    {
        string[] names =
        [
            "with the powers",
            "without them, first replacement",
            "without them, second replacement",
            .. window.FirstSizes is null ? Array.Empty<string>() : ["starting sizes, with the powers", "starting sizes, without them"],
            .. window.AnotherInChair is null ? Array.Empty<string>() : ["another contender in the office"],
        ];
        return index < names.Length ? names[index] : world;
    }
}
