using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat amend</c> for by-laws: the worksheet against their circle, or else the motions. The JSON has the same.</summary>
/// <param name="document">The files, as they can be typed.</param>
internal sealed class ByLawAmendments(Terminal terminal, ByLawDocument byLaws, string document, bool asJson)
{
    private static readonly string[] OnCircles = ["CAP001", "CAP002"];

    private int Width => terminal.Fit(TextFindings.Width);

    /// <param name="finding">A lint rule or a fingerprint; null for all findings.</param>
    public int Print(string? finding, CancellationToken cancel)
    {
        AmendCommand.EnsureKnown(finding, () => FindingsOf(byLaws.Review(cancel)));
        var asksForCure = finding is null || OnCircles.Contains(finding, StringComparer.OrdinalIgnoreCase);
        if (asksForCure && ProposedCure.For(byLaws, cancel) is { } cure)
            return PrintWorksheet(cure, cancel);
        if (byLaws.Chain(cancel) is { Ends: ChainEnd.Unknown, Likely: ChainEnd.Circle })
            terminal.Say(
                $"These rules likely have a circle. Apparat offers a worksheet against it once you have checked the clauses: apparat control {document}"
            );
        var review = byLaws.ReviewWithMotions(cancel);
        return PrintMotions(finding is null ? review : OnlyOn(finding, review));
    }

    private static IEnumerable<Finding> FindingsOf(ByLawReview review) =>
        review.WeakPoints.Concat(review.Questions).SelectMany(point => point.Findings).Concat(review.CommonFindings);

    private static ByLawReview OnlyOn(string finding, ByLawReview review)
    {
        return review with
        {
            WeakPoints = [.. review.WeakPoints.Where(point => point.Findings.Any(IsMeant))],
            Top = [.. review.Top.Where(point => point.Findings.Any(IsMeant))],
            WarningsOfOpening = [],
        };

        bool IsMeant(Finding one) => one.Rule.Id.Equals(finding, StringComparison.OrdinalIgnoreCase) || one.Fingerprint == finding;
    }

    private int PrintWorksheet(ProposedCure cure, CancellationToken cancel)
    {
        var draft = cure.Draft(CureChoices.None, cancel);
        if (asJson)
            terminal.Write(ToJson(cure.NoticeOf(draft, cancel)));
        else
            terminal.Prose(TextOf(draft));
        if (draft.Cure is not null)
            terminal.Say($"To save it for Word, with the motions on other weak points: apparat lint {document} --motions");
        terminal.Say("To finish it in a browser, or to choose another cure, open the document there and press \"Break it\": apparat open");
        return draft.Cure is null ? ExitCode.Findings : ExitCode.Done;
    }

    private string TextOf(CureDraft draft)
    {
        var text = new StringBuilder();
        var opening = draft.Cure is null ? $"{draft.Against}. {draft.Question}" : $"A worksheet against this: {draft.Against}.";
        Writing.Wrap(text, opening, Width, "", "  ");
        return draft.Cure is null ? text.ToString() : text + CureText.Whole(draft, Width);
    }

    private int PrintMotions(ByLawReview review)
    {
        if (asJson)
            terminal.Write(ToJson(review));
        else
            terminal.Prose(
                ReviewText.Usual.Motions(review).TrimStart('\n') is [_, ..] motions ? motions : "Apparat has no motion to offer.\n"
            );
        if (review.WithMotions is not [])
            terminal.Say($"To save the motions for Word: apparat lint {document} --motions");
        var lacksMotion =
            review.WarningsOfOpening.Concat(review.WeakPoints).Any(point => point.Motion is null)
            || review is { WithMotions: [], Top: [_, ..] };
        return lacksMotion ? ExitCode.Findings : ExitCode.Done;
    }

    private static JsonObject ToJson(ByLawReview review) =>
        new()
        {
            ["schema"] = AmendCommand.Schema,
            ["scenario"] = review.Title,
            ["scenario_digest"] = null,
            ["findings"] = null,
            ["not_looked_into"] = null,
            ["motions"] = JsonArrays.Of(review.WithMotions.Concat(review.WithoutMotions), ToJson),
        };

    private static JsonObject ToJson(WeakPoint point) =>
        new()
        {
            ["key"] = point.Key,
            ["against"] = point.Statement,
            ["motion"] = point.Motion is { } motion ? ReviewJson.Of(motion) : null,
            ["why_no_motion"] = point.WhyNoMotion,
        };
}
