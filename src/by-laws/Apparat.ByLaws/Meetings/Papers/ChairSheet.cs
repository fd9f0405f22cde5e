using static Apparat.Files.HtmlFragments;

namespace Apparat.ByLaws;

/// <summary>One page for the chair: the quorum, and the votes that each kind of decision takes. It has no scripts.</summary>
internal static class ChairSheet
{
    private const int EmptyRows = 6;

    public static string Write(MeetingView meeting, MeetingForm form, string[] agenda)
    {
        var title = $"{meeting.Name}{(form.Day is { } day ? $" on {DateText.Said(day)}" : "")}";
        var (decisions, shown) = (meeting.Decisions.ToLookup(decision => decision.Rule.Topic is null), new HashSet<string>());
        return $"""
            {Head(title, "review.css")}<h1>{Escape(title)}</h1>
            <p class="basis">Sheet for the chair. {Escape(meeting.Title)}{(meeting.Change is null ? "" : $" <b>{meeting.Change.Notice}</b>")}</p>
            <section><h2>Quorum</h2>
            <div>{Rule(meeting.Quorum, shown)}</div>{string.Concat(
                meeting.Quorum.WholeClauses.Where(_ => meeting.Quorum.Topic is null).Select(clause => $"<blockquote>“{Escape(clause.Quote)}”</blockquote>")
            )}
            {(
                meeting.Door is { } door
                    ? $"<p><b>{Escape(door.Text)}</b> {Escape(string.Join(' ', [.. door.Sums, .. door.Notes]))}</p>"
                    : ""
            )}
            </section>
            <section><h2>Votes needed</h2>
            <table class="votes"><tr><th>Decision</th><th>Rule</th><th>Needs if all vote</th></tr>
            {string.Concat(decisions[true].Select(decision => Row(decision, shown)))}</table>
            <p><b>Where a rule counts the votes cast, abstentions lower the number.</b> Two numbers are two readings of the rule.</p>
            <p>{Escape(meeting.OnTies)}</p>
            {string.Concat(decisions[false].Select(decision => $"<div>{Rule(decision.Rule, shown)}</div>"))}
            </section>
            <section><h2>Votes taken</h2>
            <table class="votes tally"><tr><th>Motion</th><th>For</th><th>Against</th><th>Abstaining</th><th>Result</th></tr>
            {string.Concat((agenda is [] ? Enumerable.Repeat("", EmptyRows) : agenda).Select(RowToFill))}</table>
            </section>
            {Footer([ByLawReview.NoLegalAdvice])}</body>
            </html>

            """;
    }

    private static string RowToFill(string item) => $"<tr><td>{Escape(item)}</td><td></td><td></td><td></td><td></td></tr>\n";

    private static string Row(DecisionView decision, HashSet<string> shown) =>
        $"<tr><th>{Escape(decision.Rule.Title)}</th><td>{Rule(decision.Rule, shown)}{(decision.Quorum is { } own ? $"<br/>Its own quorum: {Rule(own, shown)}" : "")}</td>"
        + $"<td><b>{Escape(decision.Needed)}</b></td></tr>\n";

    private static string Rule(RuleView rule, HashSet<string> shown) =>
        rule.Topic is { } topic ? $"<span class=\"level warning\">{rule.Status}</span> {TopicMarkup.Of(topic, shown)}" : GivenRule(rule);

    private static string GivenRule(RuleView rule) =>
        $"{Escape(Writing.Capital(rule.Words))}. <cite>{Escape(string.Join(", ", rule.Clauses.Select(clause => clause.Citation).Distinct()))}</cite> "
        + $"{Escape(rule.Caution)}{(rule.NotCounted is [] ? "" : " Its clause may ask for more.")}{(rule.IsConfirmed ? "" : $" <span class=\"level warning\">{rule.Status}</span>")}";
}
