namespace Apparat.Rulebooks;

/// <summary>Asks for a rule of a meeting. It needs only that meeting's rows, so a stored meeting can ask too.</summary>
internal sealed class FigureMenu(ResolvedMeetingRules meeting, RuleView rule)
{
    private const int MostOthers = 2;

    /// <summary>Offers the rule as it was read, the figures of other likely sentences, and the usual figures.</summary>
    /// <param name="rival">A sentence that would change the result, if there is one.</param>
    public ControlQuestion Ask(Excerpt? rival)
    {
        var others = rule.Others.Prepend(rival).OfType<Excerpt>().Distinct().Take(MostOthers).ToList();
        var isOneReading = rule is { Readings: [_], IsOnlyQuoted: false };
        string[] sentences =
        [
            $"{rule.Title}: {rule.Words}.",
            rule.Caution,
            rival is null ? "" : $"{rival.Place} would change the result.",
            isOneReading ? "Is that right?" : "Which rule holds?",
        ];
        ControlChoice[] read = isOneReading ? [new($"Yes: {rule.Words}", [rule.Id])] : [.. rule.Readings.Select(Choice)];
        return new(
            rule.Id,
            string.Join(' ', sentences.Where(sentence => sentence.Length > 0)),
            [.. rule.WholeClauses, .. others.Except(rule.Clauses)],
            [
                .. read.Select(choice => choice with { Label = choice.Label + Excerpt.Cite(rule.Clauses) }),
                .. others.SelectMany(FiguresIn),
                .. rule.Figures.Except(rule.Readings).Select(Choice),
                Choice(RowWording.None) with
                {
                    Label = "The rules set none",
                },
            ]
        )
        {
            Example = rule.Figures[0],
            Likely = others is not [] && rule.Clauses is [var own, ..] ? own.Id : "",
        };
    }

    /// <summary>For a confirmed quorum or majority. A condition is kept with the rule, and each vote asks whether it fails.</summary>
    public ControlQuestion AskWhatElse()
    {
        var id = RuleIds.WhatElse(rule.Id);
        var notCounted = rule.NotCounted is [] ? "" : " Its clause has a figure or a person that no rule uses.";
        ControlChoice[] choices = [new("Yes: ask at each vote", [$"{id}=yes"]), new("No, nothing else", [$"{id}=no"])];
        return new(
            id,
            $"{rule.Title}: {rule.Words}.{notCounted} Does it need anything else?",
            [.. rule.WholeClauses],
            [.. rule.NotCounted is [] ? choices.Reverse() : choices]
        )
        {
            Example = "the Treasurer is present",
        };
    }

    /// <summary>For a rule whose readings give different results.</summary>
    public ControlQuestion AskWhichReading() =>
        new(rule.Id, "The result depends on how this is read. Which holds?", [.. rule.WholeClauses], [.. rule.Readings.Select(Choice)]);

    private ControlChoice Choice(string words) => new(Writing.Capital(words), [$"{rule.Id}={words}"]);

    private IEnumerable<ControlChoice> FiguresIn(Excerpt sentence) =>
        meeting
            .Unlisted.SelectMany(row => row.Candidates.DefaultIfEmpty(row))
            .Where(row => row.HasFigure && row.Part == meeting.FindAny(rule.Id)?.Part && row.Sources[0].Id == sentence.Id)
            .Select(RowWording.Briefly)
            .Distinct()
            .Select(words => new ControlChoice($"{Writing.Capital(words)} ({sentence.Citation})", [$"{rule.Id}={words}@{sentence.Id}"]));
}
