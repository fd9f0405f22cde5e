using System.Globalization;
using System.Text;

namespace Apparat.Reviewing;

/// <summary>A review as plain text.</summary>
/// <param name="width">The letters of a line.</param>
internal sealed class ReviewText(int width)
{
    internal const string RoutesHeading = "\nHow control could change\n";

    private const string Indent = "   ";

    /// <summary>For a file or a wide screen.</summary>
    public static ReviewText Usual { get; } = new(TextFindings.Width);

    /// <summary>The review on one screen: who chooses, at most three weak points, and one line on the rest.</summary>
    /// <param name="failOn">To name the rules whose findings are at least this serious, since they fail a check; null to name none.</param>
    public string InBrief(ByLawReview review, Severity? failOn = Severity.Warning)
    {
        var text = Head(review).Append('\n').Append(Opening(review.Chain, review.Control));
        Seats(text, review.Seats);
        if (review.AfterOpening.Any())
            text.Append('\n').Append(WeakPoint.Heading).Append('\n');
        foreach (var (index, point) in review.AfterOpening.Index())
            Point(text, index + 1, point, withRule: failOn is not null);
        text.Append(text[^2] == '\n' ? "" : "\n");
        var ofOpening = review.Top.Where(point => point.IsInOpening).Select(point => point.Rule);
        var failing = review.NotShown.Where(point => point.Severity >= failOn).SelectMany(point => point.Rules);
        var rest = review.Rest.Length > 0 ? $"{review.Rest.TrimEnd('.')}: --all.{Ids(failing)}" : "";
        string[] closing =
        [
            review.NoPoint,
            failOn is not null && ofOpening.Any() ? $"The warning at the top counts as a finding too.{Ids(ofOpening)}" : "",
            rest,
            review.Accepted,
            "This is not legal advice.",
        ];
        foreach (var line in closing.Where(line => line.Length > 0))
            Wrap(text, line, "", "");
        return text.ToString();

        static string Ids(IEnumerable<string> rules) => string.Join(' ', rules.Distinct()) is [_, ..] ids ? $" [{ids}]" : "";
    }

    /// <summary>The top of that screen: the chain, and any route to warn of.</summary>
    internal string Opening(ChainAnswer? chain, ControlBrief? control)
    {
        var text = new StringBuilder(chain is null ? "" : ChainText.InBrief(chain, width));
        Warning(text, control);
        return text.ToString();
    }

    /// <summary>Only how far an office protects its holder. Until that can be counted, it is the chain with its open question.</summary>
    internal string Years(ByLawReview review)
    {
        var text = new StringBuilder();
        foreach (var alert in review.Alerts)
            Wrap(text, alert, "! ", "  ");
        if (review.Chain is { Years: { } years } counted)
            return text.Append(years.Request.Length > 0 ? ChainText.Ring(counted with { Notes = [] }, width) : "")
                .Append(YearText.Of(years, width, withHeadline: years.Request.Length == 0 || years.Headline != counted.Headline))
                .ToString();
        text.Append("Apparat cannot count the years until it knows who chooses whom.\n");
        return text.Append(Opening(review.Chain, control: null)).ToString();
    }

    /// <summary>The motions of a review, and once the steps to pass them.</summary>
    internal string Motions(ByLawReview review)
    {
        var text = new StringBuilder();
        var points = review.WithMotions;
        foreach (var (index, point) in points.Index())
        {
            var kind = point.Motion!.Draft is null ? "" : "a worksheet ";
            Wrap(text.Append('\n'), $"Motion {index + 1}, {kind}against: {point.Statement}", "", Indent);
            if (point.Motion.Draft is { } draft)
                text.Append(CureText.AmongMotions(draft, width, Indent));
            else
                Wrap(text, point.Motion.Wording, Indent, Indent);
            if (point.Motion.Routes.Length > 0)
                Wrap(text, point.Motion.Routes, Indent, Indent);
        }
        foreach (var steps in review.WaysToPass)
        {
            text.Append("\nHow to pass it\n");
            foreach (var line in AdoptionStep.Shown(steps))
                Wrap(text, line, Indent, Indent + Indent);
        }
        foreach (var point in review.WithoutMotions)
            Wrap(text.Append('\n'), $"No motion against: {point.Statement}. {point.WhyNoMotion}", "", Indent);
        if (review.Top.Any(point => !point.IsOfModel && !review.WeakPoints.Any(stated => stated.Key == point.Key)))
            Wrap(text.Append('\n'), "Other points may get a motion once you have confirmed them with: apparat rules", "", "");
        return text.Length == 0 ? "" : $"{text}\n{ByLawReview.NoLegalAdvice}\n";
    }

    /// <summary>The whole review.</summary>
    public string Render(ByLawReview review)
    {
        var text = Head(review);
        text.Append(review.Chain is { } chain ? ChainText.Of(chain, width) : "");
        Wrap(text, review.Summary, "", "  ");
        Warning(text, review.Control);
        Seats(text, review.Seats);
        foreach (var (index, point) in review.WeakPoints.Index())
        {
            Wrap(text.Append('\n'), $"{index + 1}. {point.Level}: {point.Statement} [{point.Rule}]", "", Indent);
            Wrap(text, point.Story, Indent, Indent);
            foreach (var clause in point.Clauses)
                Wrap(text, $"{clause.Citation}: {clause.Shown}", Indent + "> ", Indent + "> ");
            foreach (var (label, detail) in point.Details)
                Wrap(text, $"{label}: {detail}", Indent, Indent + "  ");
        }
        if (!review.ModelPoints.IsEmpty)
            text.Append("\nAs a language model sees it\n");
        foreach (var (index, point) in review.ModelPoints.Index())
            Point(text.Append('\n'), index + 1, point, withRule: true, point.Effect);
        if (review.Control is { IsWarning: false } control)
            Wrap(text.Append(RoutesHeading), string.Join(' ', control.Text), "", "");
        Questions(text, "Questions to settle", [.. review.Questions.Where(q => q.Severity > Severity.Note)], inFull: true);
        Questions(text, "Smaller questions", [.. review.Questions.Where(q => q.Severity == Severity.Note)], inFull: false);
        foreach (
            var paragraph in new[] { review.CommonGaps, string.Join(' ', review.Basis), ByLawReview.NoLegalAdvice }.Where(p => p.Length > 0)
        )
            Wrap(text.Append('\n'), paragraph, "", "");
        return text.ToString();
    }

    private StringBuilder Head(ByLawReview review)
    {
        var text = new StringBuilder();
        Wrap(text, review.CouldJudge || review.Chain is not null ? review.Title : $"Apparat could not judge: {review.Title}", "", "");
        foreach (var alert in review.Alerts)
            Wrap(text, alert, "! ", "  ");
        return text;
    }

    private void Warning(StringBuilder text, ControlBrief? control)
    {
        if (control is not { IsWarning: true })
            return;
        text.Append(RoutesHeading);
        foreach (var paragraph in control.Text)
            Wrap(text, paragraph, "", "  ");
    }

    private static void Seats(StringBuilder text, BoardSeating? seats)
    {
        if (seats is null)
            return;
        var column = seats.Drawn.Select(share => share.Filler.Length).DefaultIfEmpty().Max();
        text.Append(seats.Drawn.IsEmpty ? "" : "\n");
        foreach (var share in seats.Drawn)
            text.Append(CultureInfo.InvariantCulture, $"{Indent}{share.Filler.PadRight(column)}  {share.Dots} {share.Seats}\n");
    }

    private void Point(StringBuilder text, int number, WeakPoint point, bool withRule, string effect = "")
    {
        var reader = point.IsOfModel ? $" ({point.Certainty})" : "";
        var rule = withRule && point.Rule.Length > 0 ? $" [{point.Rule}]" : "";
        Wrap(text, $"{number}. {point.Statement}{reader}.{rule}", "", Indent);
        if (effect.Length > 0)
            Wrap(text, effect, Indent, Indent);
        foreach (var clause in point.ClausesInBrief)
            Wrap(text, $"{clause.Citation}: {clause.Shown}", Indent, Indent + "  ");
        if (point.Fix.Length > 0)
            Wrap(text, $"Fix: {point.Fix}", Indent, Indent + "  ");
    }

    private void Questions(StringBuilder text, string heading, List<WeakPoint> questions, bool inFull)
    {
        if (questions.Count > 0)
            text.Append('\n').Append(heading).Append('\n');
        foreach (var question in questions)
        {
            var places =
                inFull || question.ClausesToRead.IsEmpty
                    ? ""
                    : $" See {string.Join("; ", question.ClausesToRead.Select(c => c.Citation).Distinct())}.";
            var level = inFull ? $"{question.Level}: " : "";
            Wrap(text, $"{level}{question.Question}{places} [{question.Key}]", "?  ", Indent);
            foreach (var clause in inFull ? question.ClausesToRead : [])
                Wrap(text, $"{clause.Citation}: {clause.Shown}", Indent + "> ", Indent + "> ");
        }
    }

    private void Wrap(StringBuilder text, string sentence, string first, string rest) => Writing.Wrap(text, sentence, width, first, rest);
}
