using System.Globalization;
using System.Text;
using Apparat.Rulebooks.Chains;

namespace Apparat.Linting.Reviews;

/// <summary>A review as plain text.</summary>
public static class ReviewText
{
    internal const string RoutesHeading = "\nHow control could change\n";

    private const string Indent = "   ";

    /// <summary>The review as most readers need it: who is in control, the few gravest points, and one line on the rest.</summary>
    /// <param name="review">The review.</param>
    /// <param name="failOn">That line names the rules whose findings are at least this serious, since they fail a check; null for none.</param>
    public static string InBrief(ByLawReview review, Severity? failOn = Severity.Warning)
    {
        var text = Head(review);
        Opening(text, review, review.NoPoint);
        Seats(text, review.Seats);
        foreach (var (index, point) in review.AfterOpening.Index())
            Point(text, index + 1, point, review.Chain);
        ControlWithoutWarning(text, review.Control);
        text.Append('\n');
        if (
            failOn is not null
            && review.Top.Where(point => point.IsInOpening).Select(point => point.Rule).Distinct().ToList() is [_, ..] ofOpening
        )
            TextFindings.Wrap(text, $"The warning at the top counts as a finding too. [{string.Join(' ', ofOpening)}]", "", "");
        var failing = review.NotShown.Where(point => point.Severity >= failOn).SelectMany(point => point.Rules).Distinct();
        if (review.Rest.Length > 0)
            TextFindings.Wrap(text, $"{review.Rest} See --all.{(string.Join(' ', failing) is [_, ..] ids ? $" [{ids}]" : "")}", "", "");
        if (review.Accepted.Length > 0)
            text.Append(review.Accepted).Append('\n');
        return text.Append("This is not legal advice.\n").ToString();
    }

    /// <summary>Only how far an office protects its holder. Until that can be counted, it is the chain with its open question.</summary>
    internal static string Years(ByLawReview review)
    {
        var text = new StringBuilder();
        foreach (var alert in review.Alerts)
            TextFindings.Wrap(text, alert, "! ", "  ");
        if (review.Chain?.Years is { } years)
            return text.Append(YearText.Of(years, TextFindings.Width)).ToString();
        text.Append("Apparat cannot count the years until it knows who chooses whom.\n");
        return text.Append(review.Chain is { } chain ? ChainText.Of(chain, TextFindings.Width) : "").ToString();
    }

    /// <summary>The motions of a review, and once the steps to pass them.</summary>
    internal static string Motions(ByLawReview review)
    {
        var text = new StringBuilder();
        var points = review.WithMotions;
        foreach (var (index, point) in points.Index())
        {
            var kind = point.Motion!.Draft is null ? "" : "a draft ";
            TextFindings.Wrap(text.Append('\n'), $"Motion {index + 1}, {kind}against: {point.Title}", "", Indent);
            if (point.Motion.Draft is { } draft)
                text.Append(CureText.Of(draft, TextFindings.Width, Indent));
            else
                TextFindings.Wrap(text, point.Motion.Wording, Indent, Indent);
            if (point.Motion.Routes.Length > 0)
                TextFindings.Wrap(text, point.Motion.Routes, Indent, Indent);
        }
        foreach (var steps in review.WaysToPass)
        {
            text.Append("\nHow to pass it\n");
            foreach (var line in AdoptionStep.Numbered(steps))
                TextFindings.Wrap(text, line, Indent, Indent + Indent);
        }
        foreach (var point in review.WarningsOfOpening.Concat(review.WeakPoints).Where(point => point.WhyNoMotion.Length > 0))
            TextFindings.Wrap(text.Append('\n'), $"No motion against: {point.Title}. {point.WhyNoMotion}", "", Indent);
        if (review.Top.Any(point => !point.IsOfModel && !review.WeakPoints.Any(stated => stated.Key == point.Key)))
            TextFindings.Wrap(text.Append('\n'), "Other points may get a motion once you have confirmed them with: apparat rules", "", "");
        return text.Length == 0 ? "" : $"{text}\n{ByLawReview.NoLegalAdvice}\n";
    }

    /// <summary>The whole review.</summary>
    public static string Render(ByLawReview review)
    {
        var text = Head(review);
        Opening(text, review, review.Summary);

        Seats(text, review.Seats);
        foreach (var (index, point) in review.WeakPoints.Index())
        {
            TextFindings.Wrap(text.Append('\n'), $"{index + 1}. {point.Level}: {point.Title} [{point.Findings[0].Rule.Id}]", "", Indent);
            TextFindings.Wrap(text, point.Story, Indent, Indent);
            foreach (var clause in point.Clauses)
                TextFindings.Wrap(text, $"{clause.Citation}: {clause.Shown}", Indent + "> ", Indent + "> ");
            foreach (var (label, detail) in point.Details)
                TextFindings.Wrap(text, $"{label}: {detail}", Indent, Indent + "  ");
        }
        if (!review.ModelPoints.IsEmpty)
            text.Append("\nAs a language model sees it\n");
        foreach (var (index, point) in review.ModelPoints.Index())
            Point(text, index + 1, point, review.Chain);
        ControlWithoutWarning(text, review.Control);
        Questions(text, "Questions to settle", [.. review.Questions.Where(q => q.Severity > Severity.Note)], inFull: true);
        Questions(text, "Smaller questions", [.. review.Questions.Where(q => q.Severity == Severity.Note)], inFull: false);
        foreach (
            var paragraph in new[] { review.CommonGaps, string.Join(' ', review.Basis), ByLawReview.NoLegalAdvice }.Where(p => p.Length > 0)
        )
            TextFindings.Wrap(text.Append('\n'), paragraph, "", "");
        return text.ToString();
    }

    private static StringBuilder Head(ByLawReview review)
    {
        ArgumentNullException.ThrowIfNull(review);
        var text = new StringBuilder();
        TextFindings.Wrap(
            text,
            review.CouldJudge || review.Chain is not null ? review.Title : $"Apparat could not judge: {review.Title}",
            "",
            ""
        );
        foreach (var alert in review.Alerts)
            TextFindings.Wrap(text, alert, "! ", "  ");
        return text;
    }

    private static void Opening(StringBuilder text, ByLawReview review, string verdict)
    {
        text.Append(review.Chain is { } chain ? ChainText.Of(chain, TextFindings.Width) : "");
        if (verdict.Length > 0)
            TextFindings.Wrap(text, verdict, "", "  ");
        if (review.Control is not { IsWarning: true } control)
            return;
        text.Append(RoutesHeading);
        foreach (var paragraph in control.Text)
            TextFindings.Wrap(text, paragraph, "", "  ");
    }

    private static void ControlWithoutWarning(StringBuilder text, ControlBrief? control)
    {
        if (control is { IsWarning: false })
            TextFindings.Wrap(text.Append(RoutesHeading), string.Join(' ', control.Text), "", "");
    }

    private static void Seats(StringBuilder text, BoardSeating? seats)
    {
        if (seats is null)
            return;
        var width = seats.Drawn.Select(share => share.Filler.Length).DefaultIfEmpty().Max();
        text.Append(seats.Drawn.IsEmpty ? "" : "\n");
        foreach (var share in seats.Drawn)
            text.Append(CultureInfo.InvariantCulture, $"{Indent}{share.Filler.PadRight(width)}  {share.Dots} {share.Seats}\n");
    }

    private static void Point(StringBuilder text, int number, ReviewPoint point, ChainAnswer? chain)
    {
        var rule = point.Rule.Length > 0 ? $" [{point.Rule}]" : "";
        TextFindings.Wrap(text.Append('\n'), $"{number}. {point.Statement} ({point.Certainty}){rule}", "", Indent);
        TextFindings.Wrap(text, point.Effect, Indent, Indent);
        foreach (var clause in point.Clauses)
            TextFindings.Wrap(
                text,
                chain?.Checks(clause.Id) == true ? $"{clause.Citation}, as above." : $"{clause.Citation}: {clause.Shown}",
                Indent,
                Indent + "  "
            );
        if (point.Check.Length > 0)
            TextFindings.Wrap(text, $"Check: {point.Check} If not, skip this point.", Indent, Indent + "  ");
        if (point.Fix.Length > 0)
            TextFindings.Wrap(text, $"Fix: {point.Fix}", Indent, Indent + "  ");
    }

    private static void Questions(StringBuilder text, string heading, List<OpenQuestion> questions, bool inFull)
    {
        if (questions.Count > 0)
            text.Append('\n').Append(heading).Append('\n');
        foreach (var question in questions)
        {
            var places =
                inFull || question.Clauses.IsEmpty ? "" : $" See {string.Join("; ", question.Clauses.Select(c => c.Citation).Distinct())}.";
            var level = inFull ? $"{WeakPoint.LevelOf(question.Severity)}: " : "";
            TextFindings.Wrap(text, $"{level}{question.Text}{places} [{question.Key}]", "?  ", Indent);
            foreach (var clause in inFull ? question.Clauses : [])
                TextFindings.Wrap(text, $"{clause.Citation}: {clause.Shown}", Indent + "> ", Indent + "> ");
        }
    }
}
