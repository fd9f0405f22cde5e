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

    /// <summary>The boxes that are laid over the page.</summary>
    public List<PdfPaint> Covers { get; } = [];

    /// <summary>The lines that are drawn over it.</summary>
    public List<PdfStroke> Strokes { get; } = [];

    public static PdfAnnotations Of(PdfDocument pdf, Page page)
    {
        IToken? Resolved(IToken? token) =>
            token is IndirectReferenceToken reference ? pdf.Structure.GetObject(reference.Data)?.Data : token;
        IToken? Entry(IToken? owner, string key) => Resolved((owner as DictionaryToken)?.Data.GetValueOrDefault(key));
        bool ChangesText(IToken note) =>
            Entry(Resolved(note), "Subtype")
                is NameToken
                {
                    Data: "StrikeOut" or "Widget" or "Caret" or "FreeText" or "Square" or "Redact" or "Ink" or "Line" or "PolyLine"
                };
        IEnumerable<PdfStroke> StrokesThrough(IToken? line)
        {
            var numbers = (Resolved(line) as ArrayToken)?.Data.OfType<NumericToken>() ?? [];
            return PdfStroke.Through([.. numbers.Chunk(2).Select(pair => new PdfPoint(pair[0].Data, pair[^1].Data))]);
        }

        var markings = new PdfAnnotations([], []);
        // PdfPig takes the comments that LibreOffice writes for damage, so it is asked only where that matters.
        if (Entry(page.Dictionary, "Annots") is not ArrayToken notes || !notes.Data.Any(ChangesText))
            return markings;
        foreach (var note in page.GetAnnotations().Where(note => !note.Flags.HasFlag(AnnotationFlags.Hidden)).Take(MostMarkings))
        {
            var entries = note.AnnotationDictionary;
            PdfPoint[] corners = [note.Rectangle.BottomLeft, note.Rectangle.TopRight];
            if (note.Type == AnnotationType.StrikeOut)
                markings.Struck.AddRange(note.QuadPoints.Take(MostMarkings).Select(quad => quad.Points.ToArray()).DefaultIfEmpty(corners));
            var lines = (Entry(entries, "InkList") as ArrayToken)?.Data ?? [];
            markings.Strokes.AddRange(lines.Append(Entry(entries, "L")).Append(Entry(entries, "Vertices")).SelectMany(StrokesThrough));
            var isFilled = Entry(entries, "IC") is ArrayToken { Length: > 0 } && Entry(entries, "CA") is not NumericToken { Data: < 1 };
            if (isFilled || Entry(entries, "Subtype") is NameToken { Data: "FreeText" or "Redact" })
                markings.Covers.Add(new(PdfPaintRecorder.Around(corners), int.MaxValue, IsOpaque: true));
            var text = note.Type switch
            {
                AnnotationType.Widget => TextOf(Entry(entries, "V") ?? Entry(Entry(entries, "Parent"), "V")),
                AnnotationType.Caret => note.Content,
                AnnotationType.FreeText when Entry(entries, "IT") is NameToken { Data: "FreeTextTypeWriter" or "FreeTextTypewriter" } =>
                    note.Content,
                _ => null,
            };
            if (!string.IsNullOrWhiteSpace(text))
                markings.Filled.Add((corners, text));
        }
        return markings;
    }

    private static string? TextOf(IToken? value) => (value as StringToken)?.Data ?? (value as HexToken)?.Data;
}
