namespace Apparat.Reviewing;

/// <summary>
/// On a worksheet of version 0.8 a person could write whole sections. The text of such a section now takes the place of its first
/// sentence, and its other sentences are struck.
/// </summary>
internal static class WorksheetOfWholeSections
{
    /// <summary>The same choices in today's form; null if they have that form already, or no cure fits.</summary>
    public static CureChoices? Upgrade(CureChoices saved, Worksheet sheet, CancellationToken cancel)
    {
        if (saved.Rewordings is not null || sheet.PlanFor(saved, cancel) is not { } plan)
            return null;
        var today = saved with
        {
            Slots = new(saved.Slots),
            Strikes = new(saved.Strikes),
            Texts = saved.Texts.Where(text => text.Key == CureChoices.Transition).ToDictionary(),
            Rewordings = [],
        };
        if (saved.Slots.GetValueOrDefault("vote") is [_, ..] share)
            today.Slots["election"] = $"{share} of the votes cast";
        foreach (var section in sheet.Sections.Where(section => saved.Texts.ContainsKey(section.Key)))
        {
            foreach (var sentence in section.Sentences)
                today.Strikes[sentence.Id] = true;
            var words = WithoutLabel(saved.Texts[section.Key], section.Lines[0].Label);
            if (section.Key != plan.Home.Key)
            {
                today.Rewordings[section.Key] = words;
                continue;
            }
            today.Texts[CureChoices.Wording] = $"{words}\n{saved.Texts.GetValueOrDefault($"(after {section.Key})")}".Trim();
            today = today with { Replaces = section.Key };
        }
        return today;
    }

    private static string WithoutLabel(string text, string label) =>
        text.StartsWith(label, StringComparison.Ordinal) ? text[label.Length..] : text;
}
