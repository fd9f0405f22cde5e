using System.Text;

namespace Apparat.Seats;

/// <summary>The answer for a terminal.</summary>
internal sealed class SeatTerminalText(SeatAnswer answer, int width, bool inFull)
{
    private const int MostSpacedDots = 15;
    private const int MostDots = 40;
    private const int MostCounts = 20;

    private readonly StringBuilder _text = new();

    public string Write()
    {
        foreach (var sentence in SeatVerdictWording.Of(answer))
            Line(sentence);
        if (answer.Circle is not null)
            _text.Append('\n');
        foreach (var sentence in CircleWording.Lines(answer))
            Line(sentence);

        if (answer.Bodies is [var body])
            Body(body);
        else
            Bodies();
        foreach (var listing in MajorityAndTermListing.Terms(answer))
            Listing(listing);
        if (answer.Bodies.Any(b => b.Foremost is not null) && !answer.List.NamesLeaders)
            Paragraph($"{OutlookWording.NoLoyalty} To see whether they do, use apparat recount.");
        Paragraph(string.Join(' ', ListReadingNotes.Details(answer)));
        return _text.ToString();
    }

    private static char Sign(string kind) =>
        kind switch
        {
            SeatDots.Held => '●',
            SeatDots.Indirect => '◐',
            SeatDots.Open => '◌',
            _ => '○',
        };

    private static string Dots(int longest, params (string Kind, int Count)[] groups) =>
        string.Join(longest <= MostSpacedDots ? " " : "", SeatDots.Kinds(groups, SeatDots.Scale(longest, MostDots)).Select(Sign));

    private static string OnScale(int longest) =>
        SeatDots.Scale(longest, MostDots) is > 1 and var scale ? $" (a dot is up to {scale} seats)" : "";

    private void Bodies()
    {
        Listing(
            new(
                "Each body, counted alone",
                [.. answer.Bodies.Where(b => b.Size > 0).Select(b => (b.Name, SeatVerdictWording.InShort(answer, b)))]
            ),
            MostCounts
        );
        Line("Choose one with --body to see all its appointers, and what is assumed.");
        Reading();
    }

    private void Reading()
    {
        Paragraph(string.Join(' ', ListReadingNotes.Brief(answer)));
        Listing(ReadingSummary.Of(answer));
    }

    private void Body(BodySeats body)
    {
        if (MajorityAndTermListing.Bars(body) is [_, ..] bars)
        {
            var (longest, digits) = (bars.Max(bar => bar.Seats), bars.Max(bar => bar.Figure.Length));
            var rows = bars.ConvertAll(bar => (bar.Label, $"{bar.Figure.PadLeft(digits)}  {Dots(longest, (bar.Kind, bar.Seats))}"));
            Listing(new((answer.List.NamesLeaders ? "Joined under" : "Appointed by") + OnScale(longest), rows), MostCounts);
        }
        Listing(MajorityAndTermListing.Leaders(answer, body), MostCounts);
        Reading();
        Listing(MajorityAndTermListing.Majorities(answer, body));
        if (body.Drawn is not { } outlook)
            return;
        Course(body, outlook);
        Paragraph(SeatAssumptions.OfTheForecast(outlook));
        var remedies = OutlookWording
            .Remedies(answer, outlook)
            .Select(r => (OutlookWording.Rule(r, outlook), OutlookWording.Result(r.Course, answer)));
        Listing(new(OutlookWording.RemedyHeading(outlook), [.. remedies]));
    }

    private void Course(BodySeats body, SeatOutlook outlook)
    {
        var (course, most) = (outlook.Course, outlook.Course.Most);
        var rows = (inFull ? course.Steps : SeatDots.Shown(course))
            .Select(step => (Label: OutlookWording.Date(step, answer), Step: step))
            .ToList();
        rows.Insert(0, ($"{course.Start.On}", course.Start));
        var labels = rows.Max(row => row.Label.Length);
        _text.Append('\n');
        if (body.Needed <= body.Size)
        {
            var arrowAt = labels + 4 + Dots(body.Size, (SeatDots.Held, body.Needed)).Length;
            _text.Append($"{body.Needed} needed ↓".PadLeft(arrowAt)).Append('\n');
        }
        foreach (var (label, step) in rows)
        {
            var held = OutlookWording.Held(step).PadLeft($"{most}".Length);
            Row($"  {label.PadRight(labels)}  {Dots(body.Size, SeatDots.At(step, most, body.Size))}  {held}  ", OutlookWording.Cause(step));
        }
        _text.Append('\n');
        Row("  ", string.Join("   ", SeatDots.Key(outlook).Select(key => $"{Sign(key.Kind)} {key.Means}")) + OnScale(body.Size));
    }

    private void Listing(MajorityAndTermListing listing, int most = MajorityAndTermListing.MostShown)
    {
        if (listing.Rows.Count == 0)
            return;
        Paragraph(listing.Heading);
        var shown = inFull || listing.Rows.Count <= most + 1 ? listing.Rows : listing.Rows[..most];
        var labels = Math.Min(shown.Max(row => row.Label.Length), 3 * width / 5);
        foreach (var (label, text) in shown)
            Row($"  {label.PadRight(labels)}  ", text);
        if (shown.Count < listing.Rows.Count)
            Row("  ", $"and {listing.Rows.Count - shown.Count:N0} more (--full)");
    }

    private void Row(string start, string text)
    {
        var padding = text[..^text.TrimStart().Length];
        Writing.Wrap(_text, text, width, start + padding, new(' ', Math.Min(start.Length, 3 * width / 4)));
    }

    private void Paragraph(string text)
    {
        _text.Append('\n');
        Line(text);
    }

    private void Line(string text) => Row("", text);
}
