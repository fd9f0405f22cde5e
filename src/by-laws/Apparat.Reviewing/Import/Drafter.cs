namespace Apparat.Reviewing;

/// <summary>Writes a scenario from the rulebook of a document, and adds what only the frames have read.</summary>
internal static class Drafter
{
    public static ScenarioDraft Draft(DocumentRules read, CancellationToken cancel)
    {
        var (document, choices, page, frames) = (read.Source, read.Choices, read.Page, read.Frames);
        cancel.ThrowIfCancellationRequested();
        var book = StatedChain.In(read.Book);
        var bodies = new RulebookBodies(book, page.Names, choices.Sizes, frames?.Declared ?? []);
        // A rule names bodies by their place in a charter, so those are declared first.
        var declared =
            frames is null ? new(document, ImportChoices.None with { Sizes = choices.Sizes }, read.Bodies)
            : read.Bodies.SequenceEqual(frames.Declared) ? frames
            : new(document, choices, read.Bodies);
        var rules = new RulebookToScenario(book, bodies, declared.Scenario.Charter);
        var draft = frames is not null
            ? declared
            : new(
                document.With(
                    new(read.Bodies, [], RulebookReading.Of(document, page, rules, bodies, declared.Writer, declared.Scenario.Charter))
                ),
                choices,
                read.Bodies
            );
        cancel.ThrowIfCancellationRequested();
        // Only a frame or a person's reading of one sentence can say something that is in no row.
        var remainder = new FrameRemainder(book, new(declared.Scenario.Charter, bodies.Names), draft, [.. rules.Write()]);
        if (frames is not null || !choices.Sentences.IsEmpty)
        {
            var clauses = new FramedClauses(draft, remainder, bodies.Names);
            draft = draft.With(draft.Sentences.Select(one => frames is not null || one.IsChosen ? clauses.Of(one) : one));
        }

        cancel.ThrowIfCancellationRequested();
        var scenario = draft.InDocument();
        var checks = ScenarioReadingChecksBuilder.Of(page, bodies.Names, draft.Sentences).WithSeats(choices);
        return new(draft.Document, choices, [.. draft.Bodies], [.. draft.Sentences], draft.Law, scenario with { Checks = checks })
        {
            Notices = [.. read.Notices, .. draft.Notices],
            Reading = read,
        };
    }
}
