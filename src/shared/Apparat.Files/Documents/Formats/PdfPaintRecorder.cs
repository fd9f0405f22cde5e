using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics;
using UglyToad.PdfPig.Graphics.Colors;
using UglyToad.PdfPig.Graphics.Core;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.Outline.Destinations;
using UglyToad.PdfPig.Parser;
using UglyToad.PdfPig.PdfFonts;
using UglyToad.PdfPig.Tokenization.Scanner;
using UglyToad.PdfPig.Tokens;

namespace Apparat.Files;

/// <summary>A filled shape or a picture. It lies over the letters whose <see cref="Letter.TextSequence"/> is at most LastText.</summary>
internal sealed record PdfPaint(PdfRectangle Box, int LastText, bool IsOpaque)
{
    public bool IsWhite { get; init; }

    public bool IsPicture { get; init; }

    public static bool IsWhiteColour(IColor? colour) =>
        colour is not (null or PatternColor) && colour.ToRGBValues() is (> 0.97, > 0.97, > 0.97);
}

/// <summary>Plays the drawing commands of a page. PdfPig's own pages do not tell what lies on top, or what shines through.</summary>
internal sealed class PdfPaintRecorder(
    PdfPaintRecorder.Factory pdf,
    int number,
    CropBox crop,
    UserSpaceUnit unit,
    PageRotationDegrees rotation,
    TransformationMatrix matrix
)
    : BaseStreamProcessor<List<PdfPaint>>(
        number,
        pdf.ResourceStore,
        pdf.PdfScanner,
        pdf.PageContentParser,
        pdf.FilterProvider,
        crop,
        unit,
        rotation,
        matrix,
        pdf.ParsingOptions
    )
{
    private const double ThickLine = 4;
    private const double Far = 1e6;

    private readonly List<PdfPaint> paints = [];
    private readonly List<PdfPoint> path = [];
    private readonly Stack<(PdfRectangle Clip, bool IsSheer)> saved = [];

    // For each open stretch of marked content, whether it is a layer, which may be switched off.
    private readonly Stack<bool> layers = [];
    private (PdfRectangle Clip, bool IsSheer) state = (new(-Far, -Far, Far, Far), false);
    private int subpaths;

    private bool IsOpaque =>
        !state.IsSheer
        && !layers.Contains(true)
        && GetCurrentState() is { AlphaConstantNonStroking: >= 1, BlendMode: BlendMode.Normal, SoftMask: null };

    // A rectangle, also with round corners.
    private bool IsBox => subpaths == 1 && path.Count >= 4 && AreaOf(path) > 0.85 * Around(path).Area;

    public static PdfRectangle Around(IReadOnlyList<PdfPoint> points) =>
        new(points.Min(p => p.X), points.Min(p => p.Y), points.Max(p => p.X), points.Max(p => p.Y));

    /// <summary>None if nothing on the page could hide a letter. That saves playing it twice.</summary>
    public static List<PdfPaint> Of(PdfDocument pdf, Page page)
    {
        var afterText = page.Operations.Select(step => step.Operator).SkipWhile(step => step is not ("BT" or "Do"));
        var mayCover =
            afterText.Any(step => step is "f" or "F" or "f*" or "B" or "B*" or "b" or "b*" or "Do" or "EI")
            && (
                page.NumberOfImages > 0
                || page.Paths.Any(shape => shape.IsFilled && shape.GetBoundingRectangle() is { Height: > 2, Width: > 2 })
            );
        return mayCover || page.Letters.Any(letter => PdfPaint.IsWhiteColour(letter.FillColor))
            ? pdf.GetPage<List<PdfPaint>>(page.Number)
            : [];
    }

    public override List<PdfPaint> Process(int pageNumberCurrent, IReadOnlyList<IGraphicsStateOperation> operations)
    {
        CloneAllStates();
        ProcessOperations(operations);
        return paints;
    }

    public override void PushState()
    {
        base.PushState();
        saved.Push(state);
    }

    public override void PopState()
    {
        base.PopState();
        state = saved.TryPop(out var before) ? before : state;
    }

    public override void ShowPositionedText(IReadOnlyList<IToken> tokens) => TextSequence++;

    public override void BeginSubpath() => subpaths++;

    public override void MoveTo(double x, double y)
    {
        BeginSubpath();
        LineTo(x, y);
    }

    public override void LineTo(double x, double y) => path.Add(CurrentTransformationMatrix.Transform(new PdfPoint(x, y)));

    public override void BezierCurveTo(double x2, double y2, double x3, double y3) => LineTo(x3, y3);

    public override void BezierCurveTo(double x1, double y1, double x2, double y2, double x3, double y3) => LineTo(x3, y3);

    public override void Rectangle(double x, double y, double width, double height)
    {
        BeginSubpath();
        path.AddRange(Corners(x, y, width, height));
    }

    public override PdfPoint? CloseSubpath() => null;

    public override void ClosePath() { }

    public override void EndPath()
    {
        path.Clear();
        subpaths = 0;
    }

    public override void StrokePath(bool close)
    {
        var half = GetCurrentState().LineWidth / 2;
        if (2 * half > ThickLine && path.Count > 0 && Around(path) is var box)
            Add(new(new(box.Left - half, box.Bottom - half, box.Right + half, box.Top + half), TextSequence, IsOpaque: false));
        EndPath();
    }

    public override void FillPath(FillingRule fillingRule, bool close)
    {
        var colour = GetCurrentState().CurrentNonStrokingColor;
        if (path.Count > 0)
            Add(
                new(Around(path), TextSequence, IsOpaque && IsBox && colour is not PatternColor)
                {
                    IsWhite = PdfPaint.IsWhiteColour(colour),
                }
            );
        EndPath();
    }

    public override void FillStrokePath(FillingRule fillingRule, bool close) => FillPath(fillingRule, close);

    public override void ModifyClippingIntersect(FillingRule clippingRule)
    {
        if (path.Count > 0)
            state = (Clipped(Around(path)), state.IsSheer || !IsBox);
    }

    public override void PaintShading(NameToken shadingName) => Add(new(state.Clip, TextSequence, IsOpaque: false));

    public override void BeginMarkedContent(NameToken name, NameToken? propertyDictionaryName, DictionaryToken? properties) =>
        layers.Push(name.Data == "OC");

    public override void EndMarkedContent() => layers.TryPop(out _);

    public override void RenderGlyph(
        IFont font,
        CurrentGraphicsState currentState,
        double fontSize,
        double pointSize,
        int code,
        string unicode,
        long currentOffset,
        in TransformationMatrix renderingMatrix,
        in TransformationMatrix textMatrix,
        in TransformationMatrix transformationMatrix,
        CharacterBoundingBox characterBoundingBox
    ) { }

    // A group starts opaque inside, and is then drawn as sheer as its surroundings say.
    protected override void ProcessFormXObject(StreamToken formStream, NameToken xObjectName)
    {
        var outer = state;
        state.IsSheer = !IsOpaque || formStream.StreamDictionary.Data.ContainsKey("OC");
        base.ProcessFormXObject(formStream, xObjectName);
        state = outer;
    }

    protected override void ClipToRectangle(PdfRectangle rectangle, FillingRule clippingRule) =>
        state.Clip = Clipped(Around(Corners(rectangle.Left, rectangle.Bottom, rectangle.Width, rectangle.Height)));

    protected override void RenderXObjectImage(XObjectContentRecord xObjectContentRecord) =>
        AddPicture(hasHoles: xObjectContentRecord.Stream.StreamDictionary.Data.Keys.Any(key => key is "SMask" or "Mask" or "ImageMask"));

    protected override void RenderInlineImage(InlineImage inlineImage) => AddPicture(inlineImage.IsImageMask);

    private static double AreaOf(List<PdfPoint> outline) =>
        Math.Abs(outline.Zip([.. outline[1..], outline[0]], (from, to) => (from.X * to.Y) - (to.X * from.Y)).Sum()) / 2;

    private PdfPoint[] Corners(double x, double y, double width, double height) =>
        Array.ConvertAll<PdfPoint, PdfPoint>([new(x, y), new(x + width, y), new(x + width, y + height), new(x, y + height)], point =>
            CurrentTransformationMatrix.Transform(point)
        );

    private void AddPicture(bool hasHoles) =>
        Add(new(Around(Corners(0, 0, 1, 1)), TextSequence, IsOpaque && !hasHoles) { IsPicture = true });

    private void Add(PdfPaint paint) => paints.Add(paint with { Box = Clipped(paint.Box) });

    private PdfRectangle Clipped(PdfRectangle box)
    {
        var (left, bottom) = (Math.Max(box.Left, state.Clip.Left), Math.Max(box.Bottom, state.Clip.Bottom));
        return new(
            left,
            bottom,
            Math.Max(left, Math.Min(box.Right, state.Clip.Right)),
            Math.Max(bottom, Math.Min(box.Top, state.Clip.Top))
        );
    }

    /// <summary>Lets a document give its pages as lists of <see cref="PdfPaint"/>.</summary>
    internal sealed class Factory(
        IPdfTokenScanner scanner,
        IResourceStore resources,
        ILookupFilterProvider filters,
        IPageContentParser parser,
        ParsingOptions options
    ) : BasePageFactory<List<PdfPaint>>(scanner, resources, filters, parser, options)
    {
        protected override List<PdfPaint> ProcessPage(
            int pageNumber,
            DictionaryToken dictionary,
            NamedDestinations namedDestinations,
            MediaBox mediaBox,
            CropBox cropBox,
            UserSpaceUnit userSpaceUnit,
            PageRotationDegrees rotation,
            TransformationMatrix initialMatrix,
            IReadOnlyList<IGraphicsStateOperation> operations
        ) => new PdfPaintRecorder(this, pageNumber, cropBox, userSpaceUnit, rotation, initialMatrix).Process(pageNumber, operations ?? []);
    }
}
