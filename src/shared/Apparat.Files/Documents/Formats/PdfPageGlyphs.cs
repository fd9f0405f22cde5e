using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Graphics.Colors;

namespace Apparat.Files;

/// <summary>A letter, or the content of a form field. Y is its base line.</summary>
internal sealed record Glyph(string Text, double Left, double Right, double Y, double Size, bool IsBold)
{
    /// <summary>Its line in the order in which the file stores the text. Null if that is not known.</summary>
    public int? StoredLine { get; init; }

    /// <summary>Its font and colour.</summary>
    public string Face { get; init; } = "";

    /// <summary>See <see cref="PdfVisibleLetters.Unsure"/>.</summary>
    public bool IsUnsure { get; init; }

    public double Middle => Y + (0.3 * Size);

    public bool IsSpace => Text is [var sign] && char.IsWhiteSpace(sign);

    public bool IsDigit => Text is [>= '0' and <= '9'];

    // TeX prints an accent over its letter, as a sign of its own.
    private bool IsOfAWord => Text is [var sign] && (char.IsDigit(sign) || char.IsUpper(sign) || char.IsLower(sign));

    public bool IsIn(PdfRectangle box) =>
        box.Top > Middle && box.Bottom <= Middle && 2 * box.Left <= Left + Right && 2 * box.Right > Left + Right;

    /// <summary>Whether another letter or digit is printed over this one.</summary>
    public bool Overlaps(Glyph next) =>
        Text != next.Text
        && IsOfAWord
        && next.IsOfAWord
        && Math.Min(Right, next.Right) - next.Left > Math.Min(Right - Left, next.Right - next.Left) / 2;

    public bool IsCrossedBy(PdfRectangle box) =>
        box.Top > Y + (0.18 * Size) && box.Bottom < Y + (0.42 * Size) && 2 * box.Left < Left + Right && 2 * box.Right > Left + Right;

    /// <summary>Whether it ends at a place on its own line, or at most a blank before it.</summary>
    public bool IsRightBefore(double left, double y) => Math.Abs(y - Y) < 0.1 * Size && (left - Right) / Size is > -0.2 and < 0.7;

    public bool IsUnderlinedBy(PdfRectangle rule) =>
        rule.Top < Y + (0.05 * Size) && rule.Bottom > Y - (0.3 * Size) && 2 * rule.Left < Left + Right && 2 * rule.Right > Left + Right;
}

/// <summary>The letters of a page that run in one direction, turned so that their lines are level.</summary>
internal sealed class PdfPageGlyphs
{
    private const int MostShapes = 500;
    private const int MostTilt = 10;
    private const int FewestLettersForASlope = 20;

    private readonly PdfPoint centre;
    private readonly double scale;
    private readonly PdfVisibleLetters visible;
    private readonly Dictionary<(string?, IColor?), string> faces = [];
    private double angle;

    private PdfPageGlyphs(Page page, List<Letter> letters, int degrees, double scale, PdfVisibleLetters visible)
    {
        this.visible = visible;
        (centre, this.scale, angle) = (new(page.Width / 2, page.Height / 2), scale, double.DegreesToRadians(degrees));
        (Width, Height) = degrees % 180 == 90 ? (scale * page.Height, scale * page.Width) : (scale * page.Width, scale * page.Height);
        // A scanner lays invisible letters over its picture.
        IsRecognised = 2 * letters.Count(letter => letter.RenderingMode == TextRenderingMode.Neither) > letters.Count;
        Glyphs = letters.ConvertAll(Upright);
        var tilt = Median(
            Runs(Glyphs)
                .Select(WithoutMarks)
                .Where(run => run.Count >= FewestLettersForASlope)
                .Select(run => Math.Atan2(run[^1].Y - run[0].Y, run[^1].Left - run[0].Left))
        );
        angle += tilt;
        if (tilt != 0)
            Glyphs = letters.ConvertAll(Upright);
        if (IsRecognised)
            Glyphs = Evened();
    }

    public List<Glyph> Glyphs { get; private set; }

    /// <summary>Shapes that may be bullets.</summary>
    public List<PdfRectangle> Dots { get; private set; } = [];

    /// <summary>Level lines that are drawn on the page and underline nothing.</summary>
    public List<PdfRectangle> Rules { get; private set; } = [];

    /// <summary>The cells of its ruled tables and frames.</summary>
    public List<List<PdfRectangle>> Grids { get; private set; } = [];

    /// <summary>Its frames and coloured areas.</summary>
    public List<PdfRectangle> Boxes { get; private set; } = [];

    public HashSet<string> FootnoteMarks => field ??= PdfFootnotes.MarksIn(Glyphs);

    /// <summary>Whether it had comments or tracked changes in its margin, which are left out.</summary>
    public bool HadBalloons { get; private set; }

    /// <summary>The large words that lay over its text and are left out: their signs without blanks, and their base line.</summary>
    public List<(string Signs, double Y)> Watermarks { get; } = [];

    public double Width { get; }

    public double Height { get; }

    /// <summary>Whether most letters of the page run this way, along one of its edges.</summary>
    public bool IsMain { get; private init; }

    public bool IsRecognised { get; }

    /// <summary>The ways in which its letters are marked.</summary>
    public HashSet<TextAppearance> Looks { get; } = [];

    public static IEnumerable<PdfPageGlyphs> Of(
        Page page,
        PdfVisibleLetters visible,
        PdfAnnotations markings,
        double scale,
        ExtractedLineCollector into
    )
    {
        var last = 0;
        var directions = visible.Letters.Where(letter => !IsDirectionMark(letter)).ToLookup(letter => last = Direction(letter) ?? last);
        var main = directions.Where(same => same.Key % 90 == 0).MaxBy(same => same.Count())?.Key ?? 0;
        foreach (var degrees in directions.Select(same => same.Key).Prepend(main).Distinct())
        {
            var sheet = new PdfPageGlyphs(page, [.. directions[degrees]], degrees, scale, visible) { IsMain = degrees == main };
            var shapes = sheet.Shapes(page);
            sheet.RemoveWatermark();
            sheet.RemoveBalloons(shapes);
            sheet.Strike(shapes, markings, into);
            if (!sheet.IsRecognised)
            {
                PdfFractions.JoinIn(sheet.Glyphs);
                PdfBlanks.FillIn(sheet.Glyphs, sheet.Rules);
                sheet.DoubtDigitsInBoxes(shapes);
            }
            PdfDropCapitals.Shrink(sheet.Glyphs);
            if (sheet is { IsMain: true, IsRecognised: false })
                sheet.FindBoxes(page);
            if (sheet.IsMain)
                markings.Filled.ForEach(filled => sheet.Fill(sheet.Upright(filled.Corners), filled.Text));
            yield return sheet;
        }
    }

    // Google Docs puts these around each word and prints them as blanks, which fill the gaps between the words.
    private static bool IsDirectionMark(Letter letter) =>
        letter.Value is ['\u200E' or '\u200F' or (>= '\u202A' and <= '\u202E') or (>= '\u2066' and <= '\u2069')];

    // In degrees. A letter without width has none.
    private static int? Direction(Letter letter)
    {
        var (x, y) = (letter.EndBaseLine.X - letter.StartBaseLine.X, letter.EndBaseLine.Y - letter.StartBaseLine.Y);
        var degrees = double.RadiansToDegrees(Math.Atan2(y, x)) + 360;
        var step = Math.Abs(Math.IEEERemainder(degrees, 90)) <= MostTilt ? 90 : 15;
        return Math.Abs(x) + Math.Abs(y) > 0.01 ? step * (int)Math.Round(degrees / step) % 360 : null;
    }

    private static double Median(IEnumerable<double> values) => values.Order().ToList() is [_, ..] sorted ? sorted[sorted.Count / 2] : 0;

    private PdfPoint Upright(PdfPoint point)
    {
        var (x, y, (sin, cos)) = (scale * (point.X - centre.X), scale * (point.Y - centre.Y), Math.SinCos(angle));
        return new(Math.Round((Width / 2) + (x * cos) + (y * sin), 4), Math.Round((Height / 2) + (y * cos) - (x * sin), 4));
    }

    private PdfRectangle Upright(PdfPoint[] corners) => PdfPaintRecorder.Around(Array.ConvertAll(corners, Upright));

    private Glyph Upright(Letter letter)
    {
        var start = Upright(letter.StartBaseLine);
        var isBold = letter.FontDetails.IsBold || letter.FontName?.Contains("Bold") == true;
        var size = Math.Max(1, scale * letter.PointSize);
        var lift = LiftOf(letter, start.Y, size);
        return new(TextOf(letter), start.X, Upright(letter.EndBaseLine).X, start.Y + lift, size - lift, isBold)
        {
            StoredLine = !IsRecognised && visible.StoredLines.TryGetValue(letter, out var line) ? line : null,
            Face = FaceOf(letter),
            IsUnsure = visible.Unsure.Contains(letter),
        };
    }

    // PdfPig gives no text for a hyphen that the file marks as soft. Its ink is a short, flat stroke.
    private static string TextOf(Letter letter) =>
        letter is { Value: "", BoundingBox: var ink } && ink.Height > 0 && ink.Width > 2 * ink.Height ? "-" : letter.Value;

    // A font may have raised digits of its own. They keep the size and the base line of the words, and only their ink is higher.
    private double LiftOf(Letter letter, double baseLine, double size)
    {
        if (IsRecognised || letter.Value is not [>= '0' and <= '9'])
            return 0;
        var ink = Upright([letter.BoundingBox.BottomLeft, letter.BoundingBox.TopRight]);
        return (ink.Bottom - baseLine) / size is > 0.2 and < 0.5 && ink.Height / size is > 0.2 and < 0.55 ? ink.Bottom - baseLine : 0;
    }

    // A file may hold several excerpts of one font, each with a prefix: "ABCDEF+Times".
    private string FaceOf(Letter letter) =>
        faces.TryGetValue((letter.FontName, letter.Color), out var face)
            ? face
            : faces[(letter.FontName, letter.Color)] = $"{letter.FontName?.Split('+')[^1]} {letter.Color}";

    private void FindBoxes(Page page)
    {
        Grids = [.. PdfCellFinder.Grids([.. page.Paths.SelectMany(PdfCellFinder.EdgesOf).Select(Upright)])];
        var drawn = page.Paths.Where(path => path.IsStroked || (path.IsFilled && !PdfPaint.IsWhiteColour(path.FillColor)));
        var areas = drawn
            .Select(path => path.GetBoundingRectangle())
            .OfType<PdfRectangle>()
            .Select(box => Upright([box.BottomLeft, box.TopRight]));
        Boxes =
        [
            .. Grids
                .Where(grid => grid.Count == 1)
                .Select(grid => grid[0])
                .Concat(areas.Where(box => box.Height > 10 && box.Width > 50))
                .Take(MostShapes),
        ];
    }

    // Letters that follow each other in the file and on the page. Their slope shows a tilt even where each word is set level.
    private static IEnumerable<List<Glyph>> Runs(List<Glyph> glyphs)
    {
        static bool Follows(Glyph before, Glyph next) =>
            Math.Abs(next.Left - before.Right) < 2 * next.Size && Math.Abs(next.Y - before.Y) < next.Size / 2;
        for (int start = 0, end = 1; end <= glyphs.Count; end++)
        {
            if (end < glyphs.Count && Follows(glyphs[end - 1], glyphs[end]))
                continue;
            yield return glyphs[start..end];
            start = end;
        }
    }

    // A raised mark at the end of a line would tilt it.
    private List<Glyph> WithoutMarks(List<Glyph> run) =>
        IsRecognised ? run : run.FindAll(glyph => glyph.Size > 0.85 * run[run.Count / 2].Size);

    // Recognised words waver in size and height, and their boxes overlap, so their order in the file is kept.
    private List<Glyph> Evened()
    {
        var (evened, size) = (new List<Glyph>(), Median(Glyphs.Select(glyph => glyph.Size)));
        foreach (var run in Runs(Glyphs))
        {
            var (y, left) = (Median(run.Select(glyph => glyph.Y)), double.MinValue);
            foreach (var glyph in run)
            {
                left = Math.Max(left, glyph.Left);
                evened.Add(glyph with { Left = left, Y = y, Size = size });
            }
        }
        return evened;
    }

    private List<PdfRectangle> Shapes(Page page) =>
        [
            .. page
                .Paths.Select(path => path.GetBoundingRectangle())
                .OfType<PdfRectangle>()
                .Select(box => Upright([box.BottomLeft, box.TopRight])),
        ];

    // A few very large words that lie over the text.
    private void RemoveWatermark()
    {
        var leastSize = 3 * Median(Glyphs.Select(glyph => glyph.Size));
        var large = Runs(Glyphs.FindAll(glyph => glyph.Size > leastSize)).Where(run => run.Count > 2).Take(MostShapes);
        var marks = large.Where(run => Glyphs.Count(glyph => !glyph.IsSpace && IsCoveredBy(run, glyph)) > run.Count).ToList();
        Watermarks.AddRange(marks.Select(run => (string.Concat(run.Select(glyph => glyph.Text.Trim())), run[0].Y)));
        Glyphs.RemoveAll(marks.SelectMany(run => run).ToHashSet().Contains);

        static bool IsCoveredBy(List<Glyph> run, Glyph glyph) =>
            2 * glyph.Size < run[0].Size
            && glyph.Left > run[0].Left
            && glyph.Right < run[^1].Right
            && glyph.Y > run[0].Y
            && glyph.Y < run[0].Y + (run[0].Size / 2);
    }

    private void RemoveBalloons(List<PdfRectangle> shapes)
    {
        var boxes = shapes.Where(box => box.Height > 4 && box.Width > 20 && box.Width < Width / 2).Take(MostShapes).ToList();
        var balloons = PdfBalloonFinder.Find([.. Runs(Glyphs)], boxes, Width, Height);
        HadBalloons = Glyphs.RemoveAll(balloons.Contains) > 0;
    }

    private void Strike(List<PdfRectangle> shapes, PdfAnnotations markings, ExtractedLineCollector into)
    {
        Dots = [.. shapes.Where(box => box.Height is > 2 and < 7 && Math.Abs(box.Width - box.Height) < 0.5).Take(MostShapes)];
        var rules = shapes
            .Where(box => box.Height < PdfStroke.ThinnestBar && box.Width > 3)
            .Take(MostShapes)
            .Concat(markings.Struck.Take(MostShapes).Select(Upright))
            .ToList();
        rules.RemoveAll(JoinsFraction);
        var underlines = rules.FindAll(IsUnderline);
        Rules = [.. rules.Except(underlines)];
        for (var i = 0; i < Glyphs.Count && rules.Count > 0; i++)
        {
            var look =
                rules.Exists(Glyphs[i].IsCrossedBy) ? TextAppearance.Struck
                : underlines.Exists(Glyphs[i].IsUnderlinedBy) ? TextAppearance.Underlined
                : TextAppearance.Plain;
            if (!Glyphs[i].IsSpace)
                Looks.Add(look);
            if (into.Drops(look))
                Glyphs[i] = Glyphs[i] with { Text = "" };
            else if (Glyphs[i].Text is [var sign] && ExtractedLineCollector.Clings(sign))
                CloseGapBefore(i);
        }
    }

    // The border of a table runs on beyond the words above it.
    private bool IsUnderline(PdfRectangle rule) =>
        Glyphs.FindAll(glyph => glyph.IsUnderlinedBy(rule)) is [var first, ..] above
        && above.Min(glyph => glyph.Left) - rule.Left < first.Size / 2
        && rule.Right - above.Max(glyph => glyph.Right) < first.Size / 2;

    private void CloseGapBefore(int sign)
    {
        if (sign == 0 || Glyphs[sign - 1].Text.Length > 0)
            return;
        for (var i = sign - 1; i > 0 && Glyphs[i].Y == Glyphs[i - 1].Y && (Glyphs[i].IsSpace || Glyphs[i].Text.Length == 0); i--)
            Glyphs[i] = Glyphs[i] with { Text = "", Left = Math.Min(Glyphs[i].Left, Glyphs[i - 1].Right) };
    }

    /// <summary>If a rule is the bar between two numbers, puts the fraction in their place, on the line of the words around it.</summary>
    private bool JoinsFraction(PdfRectangle bar)
    {
        const double WidestBar = 40;
        // The bar stands this far above the base line, as a share of the size of the words.
        const double Axis = 0.25;
        if (bar.Width > WidestBar)
            return false;
        var near = Glyphs.FindAll(g =>
            !g.IsSpace && g.Left > bar.Left - 1 && g.Right < bar.Right + 1 && Math.Abs(g.Y - bar.Bottom) <= g.Size
        );
        var (over, under) = (near.FindAll(g => g.Y > bar.Bottom), near.FindAll(g => g.Y < bar.Bottom - (g.Size / 2)));
        if (over is [] || under is [] || !near.TrueForAll(g => g.IsDigit))
            return false;
        var at = Glyphs.IndexOf(near[0]);
        var before = at > 0 && Math.Abs(Glyphs[at - 1].Y - bar.Bottom) < Glyphs[at - 1].Size / 2 ? Glyphs[at - 1] : null;
        var text = $"{(before is { IsDigit: true } ? " " : "")}{Digits(over)}/{Digits(under)}";
        Glyphs.RemoveAll(near.Contains);
        var size = before?.Size ?? Median(Glyphs.Select(g => g.Size).Append(near[0].Size));
        Glyphs.Insert(at, new(text, bar.Left, bar.Right, before?.Y ?? bar.Bottom - (Axis * size), size, IsBold: false));
        return true;

        static string Digits(List<Glyph> number) => string.Concat(number.OrderBy(g => g.Left).Select(g => g.Text));
    }

    // A form may have a box for each digit of one number, and a narrow table one for each of two numbers.
    private void DoubtDigitsInBoxes(List<PdfRectangle> shapes)
    {
        const double WidestGap = 1.5;
        for (var at = 1; at < Glyphs.Count && shapes.Count > 0; at++)
        {
            var (one, next) = (Glyphs[at - 1], Glyphs[at]);
            if (!IsLoneDigit(at - 1) || !IsLoneDigit(at) || Math.Abs(one.Y - next.Y) > 0.1 * one.Size)
                continue;
            if (
                (next.Left - one.Right) / one.Size is > PdfLayout.WordGap and < WidestGap
                && shapes.Take(MostShapes).Any(box => Parts(box, one, next))
            )
                Glyphs[at] = next with { IsUnsure = true };
        }

        bool IsLoneDigit(int at) => Glyphs[at].IsDigit && !Touches(at - 1) && !Touches(at);

        bool Touches(int at) =>
            at >= 0
            && Glyphs.ElementAtOrDefault(at + 1) is { IsSpace: false } next
            && !Glyphs[at].IsSpace
            && Math.Abs(next.Left - Glyphs[at].Right) < PdfLayout.WordGap * next.Size;

        static bool Parts(PdfRectangle box, Glyph one, Glyph next) =>
            box.Bottom < one.Middle
            && box.Top > one.Middle
            && new[] { box.Left, box.Right }.Any(edge => edge >= one.Right && edge <= next.Left);
    }

    private void Fill(PdfRectangle box, string text)
    {
        const double UsualSize = 11;
        Glyphs.RemoveAll(glyph =>
            glyph.Text is "_" or "…" && glyph.IsCrossedBy(new(box.Left - glyph.Size, box.Bottom, box.Right + glyph.Size, box.Top))
        );
        // Some programs print the value on the page as well.
        var printed = string.Concat(Glyphs.Where(glyph => !glyph.IsSpace && glyph.IsCrossedBy(box)).Select(glyph => glyph.Text));
        if (printed.Contains(text.Replace(" ", "")))
            return;
        var y = Math.Max(box.Bottom, box.Top - UsualSize);
        var beside = Glyphs.Where(glyph => Math.Abs(glyph.Y - y) < 0.8 * glyph.Size).MinBy(glyph => Math.Abs(glyph.Y - y));
        var size = beside?.Size ?? Glyphs.ElementAtOrDefault(Glyphs.Count / 2)?.Size ?? UsualSize;
        // A field may have been laid over a printed figure.
        Glyphs.Add(
            new($" {text} ", box.Left, box.Right, beside?.Y ?? y, size, IsBold: false) { IsUnsure = printed.Any(char.IsAsciiDigit) }
        );
    }
}
