using Apparat.Readers;
using Apparat.Sentences;

namespace Apparat.Cli;

/// <summary>What <c>import</c> tells people.</summary>
internal static class ImportSummary
{
    public static string Of(ScenarioDraft draft, string file)
    {
        var open = draft.Count(SentenceStatus.Open);
        List<string> lines =
        [
            draft.Scenario.Name,
            .. draft.Scenario.Unread,
            $"Sentences: {draft.Count(SentenceStatus.Read)} read, {open} open, {draft.Count(SentenceStatus.Aside)} set aside as not about power.",
            .. draft.Notices.Except(draft.Scenario.Unread),
            "",
            .. draft.Bodies.Select(body =>
                $"  {body.Source.Name}: {(draft.Choices.HasEditedBody(body.Source.Name) ? "as you edited it" : Facts(body))}"
                + (
                    draft.Source.Sentences.Any(s => s.Sentence.IsRecognised && s.Reading.Describes.Contains(body.Source.Name))
                        ? " (from text recognition)"
                        : ""
                )
            ),
            "",
        ];
        if (draft.Bodies.Any(body => body.Facts.Any(fact => fact.IsAssumed)))
            lines.Add(
                "* Assumed, because Apparat did not find it in the document. Give the real numbers with --members, --turnout and --seats, or edit the scenario."
            );
        if (!draft.Choices.HasEditedLaw)
            lines.Add(Law(draft));
        if (open > 0)
            lines.Add("Open sentences do not count in the findings. To settle them, import again on a terminal, or edit the scenario.");
        lines.Add($"Saved {file}. Check it against the document: it is a draft, not legal advice.");
        return string.Join('\n', lines) + "\n";
    }

    public static string Changes(ScenarioDraft draft, ImmutableArray<SentenceChange> changes)
    {
        var drafted = draft.Sentences.ToDictionary(s => s.Source.Key);
        List<string> lines = [changes.IsEmpty ? "No sentence has changed since the last import." : "Changes since the last import:"];
        foreach (var (before, after) in changes)
        {
            lines.Add($"  {after?.Id ?? before!.Id} {(before is null ? "is new" : after is null ? "was removed" : "was reworded")}");
            if (before is not null)
                lines.Add($"    - {before.Text}");
            if (after is not null)
                lines.AddRange([$"    + {after.Text}", .. drafted[after.Key].Readings.Select(reading => $"    Read as: {reading}")]);
            foreach (var body in after is null ? [] : drafted[after.Key].Source.Reading.Describes.Where(draft.Choices.HasEditedBody))
                lines.Add($"    You edited {body} in the scenario, so make this change there yourself.");
            if (before is not null && draft.Choices.Sentences.ContainsKey(before.Key))
                lines.Add("    Your choice for the old words no longer applies.");
        }
        if (draft.Sentences.Count(s => s.IsChosen) is > 0 and var kept)
            lines.Add($"Kept {kept} of your choices.");
        lines.AddRange(
            draft
                .Sentences.Where(s => s.Problem is not null && draft.Choices.Sentences.ContainsKey(s.Source.Key))
                .Select(s => $"{s.Source.Id} is open again. {s.Problem}")
        );
        return string.Join('\n', lines) + "\n\n";
    }

    /// <summary>A path as it has to be typed into a shell.</summary>
    public static string Typed(string path) =>
        path.All(c => char.IsLetterOrDigit(c) || c is '-' or '_' or '.' or '/' or '=' or ':' or '+') ? path
        : OperatingSystem.IsWindows() ? $"\"{path}\""
        : $"'{path.Replace("'", @"'\''")}'";

    private static string Law(ScenarioDraft draft) =>
        Laws.All.FirstOrDefault(law => law.Id == draft.Law) is { } applied
            ? $"Where the document is silent, this law applies: {applied.Name}. {$"{draft.LawReason} To change it, use --law.".TrimStart()}"
            : $"No law is applied. {$"{draft.LawReason} To choose one, use --law.".TrimStart()}";

    private static string Facts(DraftBody body) =>
        string.Join(", ", body.Facts.Where(fact => fact.Key != "each").Select(fact => Fact(fact) + (fact.IsAssumed ? "*" : "")));

    private static string Fact(BodyFact fact) =>
        fact.Key switch
        {
            "seats" => fact.Value == "1" ? "1 seat" : $"{fact.Value} seats",
            "count" => $"{fact.Value} members",
            "turnout" => $"turnout {string.Join(" to ", fact.Value.Split("..").Select(Percent))}%",
            "least" or "most" => $"at {fact.Key} {fact.Value}",
            "office of" => $"leads {fact.Value}",
            "of" => $"a meeting of {fact.Value}",
            _ => $"{fact.Key} {fact.Value}",
        };

    private static string Percent(string share) => $"{100 * double.Parse(share, System.Globalization.CultureInfo.InvariantCulture):0.#}";
}
