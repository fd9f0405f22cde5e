using Apparat.English;

namespace Apparat.Reviewing.Cures;

/// <summary>The words by which a meeting adopts a draft.</summary>
internal static class CureResolution
{
    // To restate a longer section would bury the change, and put its tables and lists at risk.
    private const int MostKeptSentences = 12;

    public static string Of(Rewrite rewrite) =>
        string.Join(
            '\n',
            [
                $"Resolved, that the {rewrite.Plan.Main.Section.Instrument.Name} be amended as follows:",
                .. rewrite
                    .Sections.Where(section => section.IsChanged)
                    .SelectMany(section => Instructions(section, rewrite.Refer(section.Section))),
                .. rewrite.Transition is "" ? [] : new[] { $"Transition: {rewrite.Transition}" },
            ]
        );

    private static IEnumerable<string> Instructions(RewrittenSection section, string cited)
    {
        if (section.IsNew)
            return [$"After {cited}, insert: “{section.Text}”"];
        if (section.Text is "")
            return [$"{Writing.Capital(cited)} is repealed."];
        var stretches = SectionRedline.Stretches(section.Before, section.Text).ToList();
        return stretches.Count - 1 <= MostKeptSentences
            ? [$"{Writing.Capital(cited)} is amended to read: “{section.Text}”"]
            : stretches
                .Select((one, at) => Edit(one.Old.Trim(), one.New.Trim(), at == 0 ? null : stretches[at - 1].Kept))
                .OfType<string>()
                .Select(edit => $"In {cited}, {edit}");
    }

    private static string? Edit(string old, string now, string? sentenceBefore) =>
        (old, now) switch
        {
            _ when old == now => null,
            (_, "") => $"strike “{old}”",
            ("", _) => $"{(sentenceBefore is null ? "at the beginning," : $"after “{sentenceBefore}”")} insert “{now}”",
            _ => $"strike “{old}” and insert “{now}”",
        };
}
