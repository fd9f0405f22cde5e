namespace Apparat.History;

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
                    IEnumerable<ReportBlock> (link) =>
                        [
                            Weighing(link),
                            .. Facts(link).Any()
                                ?
                                [
                                    new Table(
                                        "",
                                        [new("when"), new("what"), new("source")],
                                        [.. Facts(link).Select(f => Cell.Row(f.Lead, f.Text, f.Source))]
                                    ),
                                ]
                                : Array.Empty<ReportBlock>(),
                        ]
                ),
            ]
        );

    /// <summary>Each link is an arrow from its actor to the next, and the last leads back to the office. A figure lights a box, never an arrow.</summary>
    public Html Circle(Dictionary<EvidenceChainLink, AuthoredPassage> figures) =>
        Html.In(
            "div.claimed-circle",
            Html.In("h3", $"The claimed circle of power"),
            new RingDrawing(RingOf(figures), RingLayout.Narrow).Figure,
            Html.In("p.legend", $"Broken arrow: a claim.{(figures.Count > 0 ? " Filled box: from a source." : "")}")
        );

    /// <summary>The same figures as lines of text.</summary>
    public IEnumerable<SourcedText> InWords(Dictionary<EvidenceChainLink, AuthoredPassage> figures) =>
        figures.Select(box => new SourcedText(Who(box.Key), $"{box.Value.Heading} {box.Value.Says}".Trim()));

    private Ring RingOf(Dictionary<EvidenceChainLink, AuthoredPassage> figures)
    {
        var boxes = Links.Select(link => Station(link, figures.GetValueOrDefault(link)));
        var claims = Links.Select(
            (link, at) =>
                new RingArrow(at, Claim(link), (at + 1) % Links.Length)
                {
                    Verdict = Verdict(link),
                    IsOnMainLine = true,
                    IsDashed = true,
                }
        );
        return author.Plain(Links[^1], "also elects") is { } body
            ? new([.. boxes, new(body)], [.. claims, new(Links.Length - 1, "elects", Links.Length)])
            : new([.. boxes], [.. claims]);
    }

    private RingBox Station(EvidenceChainLink link, AuthoredPassage? figure) =>
        new(Who(link))
        {
            Figure = figure?.Heading ?? "",
            Note = figure?.Says ?? author.Plain(link, "role") ?? "",
            IsFilled = figure is not null,
        };

    // Only an author can weigh rows.
    private string Verdict(EvidenceChainLink link) =>
        author.Verdict(link) is { } weighed ? weighed.Heading
        : Facts(link, onlyChecked: true).Any() ? "Some evidence"
        : Facts(link).Any() ? AuthoredAnswer.NotProved
        : NoData;

    private Paragraph Weighing(EvidenceChainLink link)
    {
        var weighed = author.Verdict(link);
        string?[] sentences =
        [
            $"{Who(link)}: {Claim(link)}",
            weighed?.Heading is [_, ..] verdict ? $"{verdict}." : null,
            weighed?.Says,
            Facts(link).Any() ? null : "There are no data.",
            Missing(link),
        ];
        return new(string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence))));
    }

    private IEnumerable<SourcedText> Facts(EvidenceChainLink link, bool onlyChecked = false)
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

    private static SourcedText Counted(string text, bool isChecked) =>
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
