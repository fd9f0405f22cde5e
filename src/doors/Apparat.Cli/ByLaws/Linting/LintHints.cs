namespace Apparat.Cli;

/// <summary>The next steps that <c>lint</c> suggests below its answer.</summary>
internal static class LintHints
{
    // A short review ends with one next step. The full one lists them all.
    public static IEnumerable<string> OnReviews(List<LintedCharter> charters, bool hasAsked, bool inFull)
    {
        var documents = charters.FindAll(c => ScenarioSearch.IsDocument(c.File));
        var steps = documents switch
        {
            [] => [],
            [var only] => NextSteps(only.Review!, ImportSummary.Typed(only.File), hasAsked, inFull).Distinct(),
            _ => ["Each document was checked alone. If they are one set of rules, add --together."],
        };
        return inFull ? steps.Concat(MissingFacts(charters, documents)) : steps.Take(1);
    }

    public static IEnumerable<string> OnYears(List<LintedCharter> charters)
    {
        if (charters is not [{ Review.Chain: { } chain } only])
            yield break;
        if (!ScenarioSearch.IsDocument(only.File))
        {
            if (chain.Years is { Request.Length: > 0 })
                yield return "Add them as in: \"chair -> board (9 seats, 3-year terms) -> chair\"";
            yield return "For the arrows and the weak points, give the same words to apparat lint.";
            yield break;
        }

        var file = ImportSummary.Typed(only.File);
        if (chain.Years is null || !chain.Asked.IsEmpty)
            yield return $"Apparat has a question on who chooses whom: apparat control {file}";
        var figures = chain.Years?.Figures ?? [];
        if (chain.Years is { Request.Length: > 0 })
        {
            var blanks =
                from figure in figures
                where figure.IsMissing && (figure.IsSize || figure.IsTerm)
                select $" --confirm {ImportSummary.Typed(figure.Confirm + (figure.IsSize ? "NUMBER" : "NUMBER years"))}";
            yield return $"To give them: apparat control {file}{string.Concat(blanks)}";
        }
        else if (
            figures
                .Where(figure => figure is { Text.Length: > 0, IsMissing: false })
                .MinBy(figure => (!figure.IsAssumed, !figure.IsTerm)) is
            { } changed
        )
            yield return $"To confirm or change a figure, say for example: apparat control {file} --confirm {ImportSummary.Typed(changed.Confirm + changed.Value)}";
        yield return $"For the arrows and the weak points: apparat lint {file}";
    }

    private static IEnumerable<string> NextSteps(ByLawReview review, string file, bool hasAsked, bool inFull)
    {
        const string Motions = "Add --motions for wording to propose at a meeting, or --html for a report to print.";
        if (review.Chain is { Asked: [_, ..] } open)
            yield return inFull
                ? QuestionText.Hint(open, file)
                : $"To check who really chooses, one question at a time: apparat control {file}";
        if (review.Top.Any(point => point.IsInOpening) && !hasAsked)
            yield return Motions;
        if (!review.IsReadByModel)
            yield return ByLawLanguageModelReader.Offer(file);
        if (review.AfterOpening.Any(point => point.Check.Length > 0))
            yield return $"To accept or dismiss each point: apparat rules {file}";

        if (!hasAsked)
        {
            yield return $"For every route to control, step by step: apparat control {file} --routes";
            yield return Motions;
        }
        if (review.Chain is { } chain)
            yield return QuestionText.Hint(chain, file);
    }

    private static IEnumerable<string> MissingFacts(List<LintedCharter> charters, List<LintedCharter> documents)
    {
        if (documents is [var only] && only.Source!.Assumed.Values.Any(a => a.HasFlag(AssumedFacts.Size)))
            yield return "For head counts, add --members, --turnout and --seats.";
        if (charters.Exists(c => c is { Scenario.Law: null, Source.LawReason.Length: > 0 }))
            yield return $"To say which law applies, add --law with one of: {string.Join(", ", ByLawOptions.LawIds)}.";
    }
}
