using System.Text.RegularExpressions;
using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>Finds the column in which a word processor prints comments and tracked changes, beside the text.</summary>
internal static partial class PdfBalloonFinder
{
    // As a share of the width of the page.
    private const double WidestColumn = 0.4;

    // On average in a line. Numbers of clauses have fewer.
    private const int FewestLetters = 8;

    // Word's labels, without blanks. In a narrow balloon, "Commented" may fill the first line.
    [GeneratedRegex(
        @"^(Comment(ed)?\[[^\]]*\]|Formatted(Table)?|Deleted|Inserted|Moved(up|down|\(insertion\))?(\[[0-9]+\])?):|^FieldCodeChanged|^(FormattedTable|Commented)$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Label { get; }

    /// <summary>The letters of the balloons. A run is a line, or a part of one that no wide gap interrupts.</summary>
    public static HashSet<Glyph> Find(List<List<Glyph>> runs, List<PdfRectangle> boxes, double width, double height)
    {
        runs = [.. runs.Select(run => run.FindAll(glyph => !glyph.IsSpace)).Where(run => run.Count > 0)];
        // A running head may reach across the text and the balloons.
        bool IsAtEdge(List<Glyph> run) => run[0].Y < 0.13 * height || run[0].Y > 0.87 * height;

        return [.. OnSide(run => (width - run[^1].Right, width - run[0].Left)), .. OnSide(run => (run[0].Left, run[^1].Right))];

        // The function tells how far the two ends of a run are from that side of the page.
        IEnumerable<Glyph> OnSide(Func<List<Glyph>, (double Near, double Far)> distance)
        {
            var balloons = runs.FindAll(run => distance(run).Far < WidestColumn * width && IsBalloon(run, boxes));
            if (balloons.Count == 0)
                return [];
            var edge = balloons.Max(run => distance(run).Far);
            var isInColumn = runs.ToLookup(run => distance(run).Near < edge);
            var column = isInColumn[true].Where(run => distance(run).Far < edge + (3 * run[0].Size)).ToList();
            var isClear = isInColumn[true].Except(column).All(IsAtEdge);
            return isClear && AreBalloons(column, [.. isInColumn[false]], boxes) ? column.SelectMany(run => run) : [];
        }
    }

    private static bool AreBalloons(List<List<Glyph>> column, List<List<Glyph>> text, List<PdfRectangle> boxes)
    {
        if (text.Count == 0)
            return false;
        var isSmaller = UsualSize(column) < 0.9 * UsualSize(text);
        var isLabelledBox = column.Exists(run => IsLabelled(run) && IsBoxed(run, boxes));
        var isOnlyBoxed =
            column.TrueForAll(run => IsBoxed(run, boxes))
            && column.Sum(run => run.Count) > FewestLetters * column.Count
            && !text.Exists(run => IsBoxed(run, boxes));
        return isLabelledBox || (isSmaller && (column.Exists(IsLabelled) || isOnlyBoxed));
    }

    private static bool IsBalloon(List<Glyph> run, List<PdfRectangle> boxes) => IsLabelled(run) || IsBoxed(run, boxes);

    private static bool IsLabelled(List<Glyph> run) => Label.IsMatch(string.Concat(run.Select(glyph => glyph.Text)));

    private static bool IsBoxed(List<Glyph> run, List<PdfRectangle> boxes) =>
        boxes.Exists(box => box.Left <= run[0].Left + 1 && box.Right >= run[^1].Right - 1 && box.Bottom <= run[0].Y && box.Top > run[0].Y);

    private static double UsualSize(List<List<Glyph>> runs) => runs.CountBy(run => run[0].Size).MaxBy(size => size.Value).Key;
}
