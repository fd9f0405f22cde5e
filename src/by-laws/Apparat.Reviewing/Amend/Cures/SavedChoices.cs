namespace Apparat.Reviewing;

/// <summary>Carries over a worksheet that version 0.8 saved, on which a person could write whole sections.</summary>
internal static class SavedChoices
{
    /// <summary>The text of a section takes the place of its first sentence, and its other sentences are struck.</summary>
    public static CureChoices InTodaysForm(CureChoices saved, CurePlan plan, List<DocumentSection> sections)
    {
        var today = saved with
        {
            Slots = new(saved.Slots),
            Strikes = new(saved.Strikes),
            Texts = saved.Texts.Where(text => text.Key == CureChoices.Transition).ToDictionary(),
            Rewordings = [],
        };
        if (saved.Slots.GetValueOrDefault("vote") is [_, ..] share)
            today.Slots["election"] = $"{share} of the votes cast";
        foreach (var section in sections.Where(section => saved.Texts.ContainsKey(section.Key)))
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
