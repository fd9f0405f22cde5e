using Apparat.Analysis;
using Apparat.English;
using Apparat.Model;
using Apparat.Recounting.Counting;
using Apparat.Recounting.Reports;
using Apparat.Reporting;
using Apparat.Reporting.Answers;
using Apparat.Reporting.Cards;
using Apparat.Reporting.Renderers;

namespace Apparat.Recounting.Answers;

/// <summary>The claim that an office turned appointments into votes, link by link, with the evidence for each.</summary>
internal sealed class EvidenceChain(
    Scenario scenario,
    OfficeHolderVotes? contest,
    ImmutableArray<LinkEvidence> evidence,
    AuthoredAnswer author
)
{
    private const string NoData = "No data";

    private static readonly EvidenceChainLink[] Links = Enum.GetValues<EvidenceChainLink>();

    public bool HasEvidence => Links.Any(link => Facts(link).Any());

    public Section Section =>
        new(
            "evidence",
            "The evidence, link by link",
            [
                .. Links.SelectMany(
                    IEnumerable<Block> (link) =>
                        [
                            new Paragraph($"{Claim(link)} {(Facts(link).Any() ? "" : "There are no data. ")}{Missing(link)}".Trim()),
                            .. Facts(link).Any()
                                ?
                                [
                                    new Table(
                                        "",
                                        [new("when"), new("what"), new("source")],
                                        [.. Facts(link).Select(f => Cell.Row(f.Lead, f.Text, f.Source))]
                                    ),
                                ]
                                : Array.Empty<Block>(),
                        ]
                ),
            ]
        );

    /// <summary>A circle: each link is an arrow from its actor to the next, and the last leads back to the office.</summary>
    public Html Picture => $"<ol class=\"chain\">\n{Html.Each(Links, Step)}</ol>\n";

    private Html Step(EvidenceChainLink link)
    {
        var (verdict, says, _) = author.Verdict(link) ?? General(link);
        var closed = Facts(link).Concat(Missing(link) is { Length: > 0 } missing ? [missing] : []);
        return Html.In(
            verdict is AuthoredAnswer.NotProved or NoData ? "li.open" : "li",
            $"<strong>{Who(link)}</strong>",
            Html.In(
                "div",
                $"<p><b>{Claim(link)}</b> <em>{verdict}</em></p><p>{says}</p>",
                Html.If(Facts(link).Any(), PictureElements.Closed("Evidence", closed))
            )
        );
    }

    // Only an author can weigh rows. Without one, the checked rows speak for themselves.
    private AuthoredPassage General(EvidenceChainLink link) =>
        Facts(link, onlyChecked: true).Take(2).Select(f => f.Lead.Length > 0 ? $"{f.Text.TrimEnd('.')} ({f.Lead})." : f.Text).ToList()
            is [_, ..] facts
            ? new("", string.Join(' ', facts))
            : new(Facts(link).Any() ? AuthoredAnswer.NotProved : NoData, Missing(link));

    private IEnumerable<Passage> Facts(EvidenceChainLink link, bool onlyChecked = false)
    {
        if (link == EvidenceChainLink.Elects && contest?.Seats is { } seats && (seats.IsChecked || !onlyChecked))
            yield return Counted(new OfficeHolderWording(contest).Seats, seats.IsChecked);
        if (
            link == EvidenceChainLink.Votes
            && contest is { HasDecidingBody: true }
            && contest.Dissent(withLeaders: false) is ({ OutOf: > 0 } old, { OutOf: > 0 } added)
            && (old.IsChecked || !onlyChecked)
        )
            yield return Counted(
                $"Leaders aside, {added} new members opposed {contest.Name} in these votes, and {old} old members.",
                old.IsChecked
            );
        foreach (var row in evidence.Where(row => row.Link == link && (row.Frequency.IsChecked || !onlyChecked)))
            yield return row.InWords;
    }

    private static Passage Counted(string text, bool isChecked) =>
        new("", text, isChecked ? "The recount" : "The recount, with unchecked lists of members");

    private string Missing(EvidenceChainLink link) =>
        (author.Plain(link, "needs") ?? (Facts(link, onlyChecked: true).Any() ? null : Usual(link).Needs)) is { } needs
            ? $"What would settle it: {needs}"
            : "";

    private string Who(EvidenceChainLink link) => author.Plain(link, "who") ?? Writing.Capital(Usual(link).Who);

    private string Claim(EvidenceChainLink link) => author.Plain(link, "claim") ?? Usual(link).Claim;

    private (string Who, string Claim, string Needs) Usual(EvidenceChainLink link)
    {
        var question = scenario.Question!;
        var holder = InText.Person(scenario[question.Holder].Name);
        return link switch
        {
            EvidenceChainLink.Appoints => (
                scenario.Charter[question.Office].Name,
                "Did the office fill the posts?",
                "dated lists of who held them, and who named each."
            ),
            EvidenceChainLink.Delivers => (
                "Those in the posts",
                "Did they deliver the electors?",
                "votes of the electors, by who led them."
            ),
            EvidenceChainLink.Elects => (
                "The electors",
                "Did they drop opponents?",
                "the members before and after each election, and their sides."
            ),
            _ => (
                scenario.Charter[question.DecisiveBody].Name,
                $"Did newcomers vote with {holder}?",
                "votes by name, of old and new members."
            ),
        };
    }
}
