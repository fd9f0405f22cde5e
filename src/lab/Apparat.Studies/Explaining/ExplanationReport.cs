namespace Apparat.Reporting;

/// <summary>Assembles the full report of an explanation from its sections.</summary>
public static class ExplanationReport
{
    /// <summary>The whole report of an explanation.</summary>
    public static Report Of(Explanation answer, Frame frame)
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(frame);
        return Around(OfTheRuns(answer, frame), answer.Scenario, frame, frame.Recount?.Lead ?? []);
    }

    /// <summary>Adds what needs no run: the record's evidence before, and its claims and sources after.</summary>
    /// <param name="runs">What the runs show.</param>
    /// <param name="frame">The rest.</param>
    /// <param name="opening">If there is one it leads, and the lead of the runs opens their section on endings.</param>
    internal static Report Around(Report runs, Scenario scenario, Frame frame, ImmutableArray<string> opening) =>
        new(
            runs.Title,
            opening.IsEmpty ? runs.Lead : opening,
            [
                .. frame.Recount?.Sections ?? [],
                .. opening.IsEmpty ? runs.Sections : Headed(runs, "endings"),
                .. frame.Beliefs is { } beliefs ? Headed(beliefs, "beliefs") : [],
                .. frame.Claims is { } ledger ? (Section[])[ClaimsSection.Of(ledger, frame.Companions?.Popular)] : [],
                .. VoteResponsibilitySection.Of(scenario, frame) is { } votes ? (Section[])[votes] : [],
                .. frame.Named.Length > 0 ? (Section[])[FurtherCommandsSection.Of(scenario, frame)] : [],
                SourcesSection.Of(scenario),
            ],
            runs.Colophon
        );

    /// <summary>All that rests on runs. It can be saved with a scenario.</summary>
    internal static Report OfTheRuns(Explanation answer, Frame frame)
    {
        var wording = new ExplanationWording(answer, frame);
        return new Report(
            answer.Question,
            [.. LeadSentences.Of(wording)],
            [
                DoubtsSection.Of(wording),
                EndingsSection.Of(wording),
                CharterSection.Of(wording),
                OutcomeOverTimeSection.Of(wording),
                .. frame.Companions is { Seats.IsEmpty: false } seats ? (Section[])[SupportersByBodySection.Of(wording, seats.Seats)] : [],
                .. frame.Companions is { Decided: { } decided } turning
                    ? (Section[])[DecidedReport.Section(decided, turning.Acts, turning.MovesSearched, frame.Provisions)]
                    : [],
                PowersEffectByWindowSection.Of(wording),
                .. FitSection.Of(answer),
                OfficeOrManSection.Of(wording),
                FactorSharesSection.Of(wording),
                RivalsSection.Of(wording),
                NecessitySection.Of(wording),
                WhetherAndWhoSection.Of(wording),
                PowerReplacementsSection.Of(wording),
                Attacks.Section(answer.Attacks),
                OfComparisons(wording).WithClauses(frame.Provisions),
                MethodSection.Of(wording),
            ],
            Colophon.Of(wording)
        );
    }

    /// <summary>The model's answer in one paragraph, sentence by sentence.</summary>
    internal static IEnumerable<string> Opening(Explanation answer) =>
        LeadSentences.Opening(new ExplanationWording(answer, new Frame("", "", [])));

    private static Section OfComparisons(ExplanationWording t)
    {
        var section = Passports.Section([.. t.Answer.Windows.SelectMany(w => w.Passports)]);
        return t.Answer.Passports.IsEmpty
            ? section
            : section with
            {
                Blocks =
                [
                    .. section.Blocks,
                    Passports.Rows(
                        $"Office or person, and the factors: {Figures.Count(t.Answer.Passports.Length)} comparisons, one per row",
                        t.Answer.Passports
                    ),
                    new Paragraph(
                        "A factor's contribution is the average effect of removing it, with and without the other factors. The table of rivals asks the same about each rival's fall. A stress test makes its change in both versions."
                    ),
                ],
            };
    }

    // A report's sections, with its lead at the start of one of them.
    private static IEnumerable<Section> Headed(Report part, string id) =>
        part.Sections.Select(s => s.Id == id ? s with { Blocks = [.. part.Lead.Select(text => new Paragraph(text)), .. s.Blocks] } : s);
}
