using UglyToad.PdfPig;
using UglyToad.PdfPig.Annotations;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Apparat.Files;

/// <summary>What people add to a finished page: lines through words, and words in form fields or at an insertion mark. Comments are left out.</summary>
internal sealed record PdfAnnotations(List<PdfPoint[]> Struck, List<(PdfPoint[] Corners, string Text)> Filled)
{
    private const int MostMarkings = 2000;
    private const double MostSheer = 0.6;

    /// <summary>The boxes that are laid over the page.</summary>
    public List<PdfPaint> Covers { get; } = [];

    /// <summary>The lines that are drawn over it.</summary>
    public List<PdfStroke> Strokes { get; } = [];

    public static PdfAnnotations Of(PdfDocument pdf, Page page)
    {
        IToken? Resolved(IToken? token) =>
            token is IndirectReferenceToken reference ? pdf.Structure.GetObject(reference.Data)?.Data : token;
        IToken? Entry(IToken? owner, string key) => Resolved((owner as DictionaryToken)?.Data.GetValueOrDefault(key));
        IToken? Field(IToken widget, string key) => Entry(widget, key) ?? Entry(Entry(widget, "Parent"), key);
        bool ChangesText(IToken note) =>
            Entry(Resolved(note), "Subtype")
                is NameToken
                {
                    Data: "StrikeOut"
                        or "Widget"
                        or "Caret"
                        or "FreeText"
                        or "Square"
                        or "Redact"
                        or "Ink"
                        or "Line"
                        or "PolyLine"
                        or "Stamp"
                };
        double[] NumbersIn(IToken? array) =>
            [.. (Resolved(array) as ArrayToken)?.Data.OfType<NumericToken>().Select(one => one.Data) ?? []];

        var markings = new PdfAnnotations([], []);
        // PdfPig takes the comments that LibreOffice writes for damage, so it is asked only where that matters.
        if (Entry(page.Dictionary, "Annots") is not ArrayToken notes || !notes.Data.Any(ChangesText))
            return markings;
        var hasComment = false;
        foreach (var note in page.GetAnnotations().Where(note => !note.Flags.HasFlag(AnnotationFlags.Hidden)).Take(MostMarkings))
        {
            var entries = note.AnnotationDictionary;
            PdfPoint[] corners = [note.Rectangle.BottomLeft, note.Rectangle.TopRight];
            if (note.Type == AnnotationType.StrikeOut)
                markings.Struck.AddRange(note.QuadPoints.Take(MostMarkings).Select(quad => quad.Points.ToArray()).DefaultIfEmpty(corners));
            var lines = (Entry(entries, "InkList") as ArrayToken)?.Data ?? [];
            var isHighlight =
                NumbersIn(Entry(entries, "C")) is [var red, var green, var blue] && PdfStroke.IsPale(red, green, blue)
                || Entry(entries, "CA") is NumericToken { Data: < MostSheer };
            if (!isHighlight && NumbersIn(Entry(entries, "Rect")) is [_, _, _, _] frame)
                markings.Strokes.AddRange(
                    lines
                        .Append(Entry(entries, "L"))
                        .Append(Entry(entries, "Vertices"))
                        .SelectMany(line => PdfStroke.Through(OnThePage(NumbersIn(line), frame, note.Rectangle)))
                        .Take(PdfStroke.MostOnAPage + 1 - markings.Strokes.Count)
                );
            var isFilled = Entry(entries, "IC") is ArrayToken { Length: > 0 } && Entry(entries, "CA") is not NumericToken { Data: < 1 };
            if (isFilled || Entry(entries, "Subtype") is NameToken { Data: "FreeText" or "Redact" })
                markings.Covers.Add(new(PdfPaintRecorder.Around(corners), int.MaxValue, IsOpaque: true));
            if (note.Type == AnnotationType.Stamp)
                markings.Covers.Add(new(PdfPaintRecorder.Around(corners), int.MaxValue, IsOpaque: false) { IsPicture = true });
            var text = note.Type switch
            {
                AnnotationType.Widget when Field(entries, "FT") is NameToken { Data: "Btn" } => Entry(entries, "AS") is NameToken state
                    ? TickBox.Of(state.Data != "Off")
                    : null,
                AnnotationType.Widget => TextOf(Field(entries, "V")),
                AnnotationType.Caret => note.Content,
                AnnotationType.FreeText when Entry(entries, "IT") is NameToken { Data: "FreeTextTypeWriter" or "FreeTextTypewriter" } =>
                    note.Content,
                _ => null,
            };
            if (!string.IsNullOrWhiteSpace(text))
                markings.Filled.Add((corners, text));
            hasComment |= note.Type == AnnotationType.FreeText && text is null;
        }
        // A comment on the page may hold what replaces the struck words, so they leave a hole.
        if (hasComment)
            markings.Covers.AddRange(
                markings.Struck.Select(quad => new PdfPaint(PdfPaintRecorder.Around(quad), int.MaxValue, IsOpaque: true))
            );
        return markings;
    }

    // PdfPig has moved and turned the frame of a note as it does the letters, but not the points in it.
    private static List<PdfPoint> OnThePage(double[] numbers, double[] stored, PdfRectangle frame)
    {
        var (left, bottom) = (Math.Min(stored[0], stored[2]), Math.Min(stored[1], stored[3]));
        var (origin, (sin, cos)) = (frame.BottomLeft, Math.SinCos(double.DegreesToRadians(frame.Rotation)));
        return
        [
            .. from pair in numbers.Chunk(2)
            let x = pair[0] - left
            let y = pair[^1] - bottom
            select new PdfPoint(origin.X + (x * cos) - (y * sin), origin.Y + (x * sin) + (y * cos)),
        ];
    }

    private static string? TextOf(IToken? value) => (value as StringToken)?.Data ?? (value as HexToken)?.Data;
}
