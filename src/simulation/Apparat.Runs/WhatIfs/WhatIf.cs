using Apparat.Vocabulary;

namespace Apparat;

/// <summary>A line of the menu of what-ifs.</summary>
/// <param name="Group">The heading that it stands under.</param>
/// <param name="Question">Its words.</param>
public sealed record OfferedWhatIf(string Group, string Question);

/// <summary>Turns a what-if in everyday words into a change, or says why the model has no answer.</summary>
public static class WhatIf
{
    /// <summary>Whether a text is worded as a question, and not as a change.</summary>
    internal static bool IsQuestion(string text) =>
        QuestionGist.WordsOf(text) is ["what" or "wat", "if" or "would", ..] or ["would", ..] || text.TrimEnd().EndsWith('?');

    /// <summary>Reads a question such as "What if Ada and Basil had teamed up?", or a change.</summary>
    public static WhatIfReading Read(Scenario scenario, string typed)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(typed);
        return new WhatIfReader(scenario, Words.Of(scenario), MenuOf(scenario)).Read(typed);
    }

    /// <summary>The what-ifs that a scenario offers, under their headings. <see cref="Read"/> takes each question.</summary>
    public static ImmutableArray<OfferedWhatIf> Menu(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return [.. MenuOf(scenario).Entries.Select(entry => new OfferedWhatIf(entry.Group, entry.Question))];
    }

    /// <summary>Makes a question of everyday words. A change in the scenario language stays as it is, and so does a mistake in one.</summary>
    internal static string AsQuestionUnlessExact(Scenario scenario, string typed)
    {
        if (IsQuestion(typed) || new AmendmentReader(scenario, Words.Of(scenario), new()).Read(PlainText.Of(typed)) is not null)
            return typed;
        var hasSignsOfTheLanguage =
            typed.AsSpan().ContainsAny("0123456789:;_=") || QuestionGist.WordsOf(typed) is ["strike" or "with" or "without", ..];
        var isProse = !hasSignsOfTheLanguage && !scenario.Phrasebook.Questions.IsEmpty;
        return isProse || Read(scenario, typed).Change is not null ? $"What if {typed.TrimEnd('.')}?" : typed;
    }

    private static WhatIfMenu MenuOf(Scenario scenario) => new(scenario, [.. Intermediaries(scenario)]);

    // The role ends with a death, which may be the very day on which the question's period starts. So the change carries the first day.
    private static IEnumerable<KnownQuestion> Intermediaries(Scenario scenario)
    {
        const string Role = "intermediary|gatekeeper|middleman|messenger|liaison|between";
        if (scenario.Question is not { } question)
            yield break;
        foreach (var (name, _, provision) in scenario.Charter.Provisions)
        {
            if (
                provision is not KeepsTheDoor door
                || (door.Office != question.Office && door.Office != scenario.Charter[question.Office].OfficeOf)
            )
                continue;
            var (holder, person) = (scenario[question.Holder].Name, scenario[door.Person].Name);
            yield return new(
                $"What if {holder} had not been {person}'s intermediary?",
                [
                    $"{holder} not {Role} ({person} go act become)",
                    $"{holder} not access|visitors|door {person} (control keep)",
                    $"{holder} not isolate {person}",
                ],
                Invariant($"strike {name} from {scenario.Calendar.From:yyyy-MM-dd}"),
                scenario.PriorOf(door.Rate) is Fixed { Mean: 0 }
                    ? $"Everyone has access to {person} during the illness. That changes nothing here: this scenario gives {holder} none of {person}'s supporters for speaking for {person}."
                    : $"Everyone has access to {person} during the illness. {holder} no longer gains {person}'s supporters by speaking for {person}."
            );
        }
    }
}
