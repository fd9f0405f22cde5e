namespace Apparat.Seats;

/// <summary>The answer as markup. The saved page is these parts in order; the site puts its controls between them.</summary>
internal sealed class SeatPage(SeatAnswer answer, ChosenRemedy? remedy = null)
{
    private const int MostDots = 300;
    private const int MostLargeDots = 15;
    private const int MostBars = 20;

    private List<string> Verdict => field ??= [.. SeatVerdictWording.Of(answer)];

    private string Title => SeatCaption.Name(answer);

    public string Document =>
        HtmlFragments.Head(Title, "saved-answer.css", "answer.css", "ring.css", "seats.css")
        + Html.In("article.answer-page appointers", Opening, answer.Bodies is [var body] ? Pictures(body) : Bodies, Closing)
        + "</main>\n</body>\n</html>\n";

    public Html Opening =>
        Html.In(
            "header",
            $"<h1>{Title} on {DateText.Said(answer.On)}</h1><p class=\"verdict\">{Verdict[0]}</p>",
            Html.If(Verdict.Count > 1, $"<p>{string.Join(' ', Verdict.Skip(1))}</p>"),
            answer.Circle is { } circle ? Circle(circle) : null,
            answer.Bodies is [var body] ? Counts(body) : null,
            Aside(ListReadingNotes.Brief(answer))
        );

    public Html Closing =>
        Html.In(
            "div",
            answer.Bodies is [var body] ? Listing(MajorityAndTermListing.Majorities(answer, body)) : null,
            Html.Each(MajorityAndTermListing.Terms(answer), listing => Listing(listing)),
            Html.If(
                answer.Bodies.Any(b => b.Foremost is not null) && !answer.List.NamesLeaders,
                $"<p class=\"aside\">{OutlookWording.NoLoyalty} A recount of their votes shows whether they do.</p>"
            ),
            Aside(ListReadingNotes.Details(answer).Prepend(SeatCaption.Source(answer)))
        );

    private Html Bodies =>
        Html.In(
            "figure.rows",
            Html.Each(answer.Bodies.Where(b => b.Size > 0), b => Row(b.Name, DotsOf(b), SeatVerdictWording.InShort(answer, b)))
        );

    public Html DotsOf(BodySeats body)
    {
        var (held, indirect) = (body.Foremost?.Held ?? 0, answer.IndirectSeats(body, body.Foremost?.AppointedBy));
        return InColourOf(
            body.Foremost?.AppointedBy ?? "",
            Dots(
                body.Size,
                body.Needed,
                (SeatDots.Held, held),
                (SeatDots.Indirect, indirect),
                (SeatDots.Other, body.Sitting - held - indirect),
                (SeatDots.Open, body.Vacant)
            )
        );
    }

    public Html InColourOf(string appointer, Html dots) => Html.In($"div.{answer.Colours.Class(appointer)}", dots);

    /// <summary>A ring marks the seat that makes the majority. The figures always stand beside the dots.</summary>
    public static Html Dots(int longest, int needed, params IEnumerable<(string Kind, int Count)> groups)
    {
        var scale = SeatDots.Scale(longest, MostDots);
        var tipping = (needed + scale - 1) / scale;
        var dots = Html.Each(SeatDots.Kinds(groups, scale).Index(), dot =>
            $"<i class=\"{dot.Item}{(dot.Index + 1 == tipping ? " tips" : "")}\"></i>"
        );
        return $"<span class=\"dots{(longest <= MostLargeDots ? " few" : "")}\" aria-hidden=\"true\">{dots}</span>";
    }

    public Html Key(SeatOutlook outlook) =>
        PictureElements.Key(SeatDots.Key(outlook).Append(("tips", $"makes {SeatVerdictWording.Goal(answer)}")));

    private static Html Aside(IEnumerable<string> sentences) => $"<p class=\"aside\">{string.Join(' ', sentences)}</p>";

    private static Html Row(string label, Html dots, string text) => $"<div><b>{label}</b>{dots}<span>{text}</span></div>\n";

    private static Html? Listing(MajorityAndTermListing listing, int most = MajorityAndTermListing.MostShown) =>
        Html.If(listing.Rows.Count > 0, Html.In("section", $"<h2>{listing.Heading}</h2>", Folded(listing.Rows, most, Pairs)));

    private static Html Pairs(List<(string Label, string Text)> rows) =>
        Html.In("dl", Html.Each(rows, row => $"<dt>{row.Label}</dt><dd>{row.Text}</dd>\n"));

    private static Html Folded<T>(List<T> rows, int most, Func<List<T>, Html> draw) =>
        rows.Count <= most + 1
            ? draw(rows)
            : Html.Of(
                $"{draw(rows[..most])}<details class=\"folded\"><summary>{rows.Count - most} more</summary>{draw(rows[most..])}</details>"
            );

    private Html Counts(BodySeats body)
    {
        var bars = MajorityAndTermListing.Bars(body);
        var longest = bars.Select(bar => bar.Seats).DefaultIfEmpty().Max();
        var caption = answer.List.NamesLeaders ? "Joined under" : "Appointed by";
        var figure = Html.In("figure.bars", $"<figcaption>{caption}</figcaption>", Folded(bars, MostBars, some => Html.Each(some, Bar)));
        return $"{Html.If(bars.Count > 0, figure)}{(body.Leaders.Count > 0 ? Leaders(body) : null)}";

        Html Bar(AppointerSeatCountBar bar)
        {
            var kind = bar.Kind == SeatDots.Held ? answer.Colours.Class(bar.Label) : bar.Kind;
            return $"<div><span>{bar.Label}</span> <b>{bar.Figure}</b>{Dots(longest, 0, (kind, bar.Seats))}</div>\n";
        }
    }

    private Html Circle(SeatCircle circle)
    {
        var ring = AppointerRing.Of(circle);
        var key = Html.If(ring.Boxes.Any(box => box.IsFilled), Html.In("p.legend", $"Filled box: {circle.By}'s people are over half."));
        return Html.In(
            "div",
            Html.In("ul.links", Html.Each(CircleWording.Lines(answer), line => $"<li>{line}</li>")),
            Html.In("figure", new RingDrawing(ring).Figure, key)
        );
    }

    private Html Leaders(BodySeats body)
    {
        var listing = MajorityAndTermListing.Leaders(answer, body);
        var lines = LeaderChart.Of(body, answer.On) is { } chart ? new PageChart(answer.Colours).Draw(chart, listing.Heading) : (Html?)null;
        return $"{Html.If(lines is not null, Html.In("figure", lines))}{Listing(listing, MostBars)}";
    }

    private Html Pictures(BodySeats body)
    {
        var page = new PageChart(answer.Colours);
        var caption = Html.If(remedy is not null, $"<figcaption>{remedy?.Finding}.</figcaption>");
        var terms = TermChart.OfAll(answer, body, (remedy?.Outlook ?? body.Drawn)?.Course) is { } chart
            ? Html.In("figure", page.Key(chart, body), page.Draw(chart), caption)
            : (Html?)null;
        return $"{terms}{(body.Drawn is { } outlook ? Ahead(body, outlook) : null)}";
    }

    private Html Ahead(BodySeats body, SeatOutlook outlook)
    {
        var course = (remedy?.Outlook ?? outlook).Course;
        var remedies = OutlookWording
            .Remedies(answer, outlook)
            .Select(r => (OutlookWording.Rule(r, outlook), OutlookWording.Result(r.Course, answer)));
        return Html.In(
            "div",
            Html.In(
                $"figure.rows {answer.Colours.Class(outlook.By)}",
                Row($"{course.Start.On}", DotsAt(course.Start), OutlookWording.Held(course.Start)),
                Html.Each(SeatDots.Shown(course), step =>
                    Row(OutlookWording.Date(step, answer), DotsAt(step), $"{OutlookWording.Held(step)}: {OutlookWording.Cause(step)}")
                ),
                Key(outlook),
                $"<figcaption>{SeatAssumptions.OfTheForecast(outlook)}</figcaption>"
            ),
            Listing(new(OutlookWording.RemedyHeading(outlook), [.. remedies]))
        );

        Html DotsAt(SeatStep step) => Dots(body.Size, body.Needed, SeatDots.At(step, course.Most, body.Size));
    }
}
