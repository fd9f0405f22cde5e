using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>Finds the sentences outside ruled tables that stand beside other sentences, or are set off from them, and are not of the same text.</summary>
internal sealed class PdfSideBySideFinder
{
    private const int FewestClauses = 3;

    // In sizes of type.
    private const double NarrowestGutter = 0.5;

    private readonly List<PdfLine> stored;
    private readonly List<List<PdfLine>> blocks = [];
    private readonly Dictionary<PdfLine, PdfColumnRole> roles = [];

    private PdfSideBySideFinder(List<PdfLine> stored)
    {
        this.stored = stored;
        foreach (var (at, line) in stored.Index())
        {
            if (at == 0 || !line.IsRightBelow(stored[at - 1]) || !line.HasSizeOf(stored[at - 1]) || BeginsOtherType(line, stored[at - 1]))
                blocks.Add([]);
            blocks[^1].Add(line);
        }
    }

    /// <summary>The lines that are no rules or may be none, from the lines of a page in the order of the file.</summary>
    public static Dictionary<PdfLine, PdfColumnRole> In(List<PdfLine> stored, List<PdfRectangle> boxes)
    {
        var finder = new PdfSideBySideFinder(stored);
        finder.JudgeNeighbours();
        boxes.ForEach(finder.JudgeBox);
        finder.JudgeTypes();
        return finder.roles;
    }

    private static bool BeginsOtherType(PdfLine line, PdfLine above) => line.Face != above.Face && !line.BeginsSmall;

    private static bool AreLevel(PdfLine one, PdfLine other) => Math.Abs(one.Y - other.Y) < one.Size;

    private void JudgeNeighbours()
    {
        var prose = blocks.Where(PdfColumn.IsProse).SelectMany(block => block).ToList();
        var judged = new List<(double Gutter, List<PdfLine> Band)>();
        foreach (var left in prose)
        {
            if (prose.Where(line => line.Left > left.Right && AreLevel(left, line)).MinBy(line => line.Left) is not { } right)
                continue;
            if (judged.Exists(done => done.Gutter > left.Right && done.Gutter < right.Left && done.Band.Contains(left)))
                continue;
            judged.Add(BandAround(left, right));
            Judge(judged[^1].Gutter, judged[^1].Band);
        }
    }

    // The lines above and below two neighbours, as far as a gap runs between them.
    private (double Gutter, List<PdfLine> Band) BandAround(PdfLine left, PdfLine right)
    {
        var (from, to, band) = (left.Right, right.Left, new List<PdfLine>());
        var sides = stored.OrderBy(line => Math.Abs(line.Y - left.Y)).ToLookup(line => line.Y > left.Y);
        foreach (var line in sides.SelectMany(side => side.TakeWhile(LeavesGap)))
            band.Add(line);
        return ((from + to) / 2, band);

        bool LeavesGap(PdfLine line)
        {
            var (before, after) = (Math.Min(to, line.Left) - from, to - Math.Max(from, line.Right));
            if (Math.Max(before, after) < NarrowestGutter * left.Size)
                return false;
            // The left column has a ragged edge, so the gap lies against the right one.
            if (after >= NarrowestGutter * left.Size && (line.Left < from || after > before))
                from = Math.Max(from, line.Right);
            else
                to = Math.Min(to, line.Left);
            return true;
        }
    }

    private void Judge(double gutter, List<PdfLine> band)
    {
        var sides = band.ToLookup(line => line.Left < gutter);
        var (onLeft, onRight) = (sides[true].ToHashSet(), sides[false].ToHashSet());
        if (onLeft.Count == 0 || onRight.Count == 0)
            return;
        var titleRow = onRight.MaxBy(line => line.Y)!;
        var (left, right) = (Column(onLeft, titleRow), Column(onRight, titleRow));
        // A wide blank within a paragraph parts nothing.
        var isOneLine = onRight.Count == 1 && onLeft.Any(line => line.StoredLine == titleRow.StoredLine) && left.FlowsAround;
        if (isOneLine || (left.FlowsAround && right.FlowsAround) || !left.IsMostlyProse || !right.IsMostlyProse)
            return;
        var hasRows = AreStoredInTurn(stored.FindAll(band.Contains), gutter);
        SetAside(left, onLeft, onRight, PdfColumnRoles.Of(left, right, hasRows));
        SetAside(right, onRight, onLeft, PdfColumnRoles.Of(right, left, hasRows));
    }

    private PdfColumn Column(HashSet<PdfLine> side, PdfLine titleRow)
    {
        var own = blocks.FindAll(block => block.Exists(side.Contains));
        return new(own)
        {
            Title = side.LastOrDefault(line => AreLevel(line, titleRow) && line is { IsOpen: true, IsInSentence: false })?.Text ?? "",
            FlowsAround = own.Exists(block => PdfColumn.IsProse(block) && !block.TrueForAll(side.Contains)),
        };
    }

    // A file stores one column of a text after the other, but a table row by row.
    private static bool AreStoredInTurn(List<PdfLine> lines, double gutter)
    {
        var returns = lines.Zip(lines.Skip(1)).Where(pair => pair.First.Left > gutter && pair.Second.Left < gutter).ToList();
        var ofRows = returns.Count(pair => !pair.First.IsOpen && !pair.Second.BeginsSmall && pair.Second.Y < pair.First.Y);
        return ofRows > 1 && 2 * ofRows > returns.Count;
    }

    private void SetAside(PdfColumn column, HashSet<PdfLine> side, HashSet<PdfLine> otherSide, PdfColumnRole role)
    {
        bool HasNeighbour(PdfLine line) => otherSide.Any(other => AreLevel(line, other));
        if (role == PdfColumnRole.Rules)
            return;
        foreach (var block in column.Blocks.Where(block => block.TrueForAll(side.Contains)))
        {
            if (PdfColumn.IsProse(block) || block.Exists(HasNeighbour))
                block.ForEach(line => roles[line] = role);
        }
    }

    // Sentences without a number, in a frame or on a colour, among numbered clauses that have neither.
    private void JudgeBox(PdfRectangle box)
    {
        var atItsHeight = stored.FindAll(line => line.Y > box.Bottom && line.Y < box.Top);
        var inside = atItsHeight.FindAll(line => line.Left > box.Left - 1 && line.Right < box.Right + 1);
        if (!IsRemark(inside) || box.Height < 1.7 * inside[0].Size)
            return;
        var outside = new PdfColumn([.. blocks.Select(block => block.Except(inside).ToList())]);
        // Its number or its topic may stand beside the box.
        if (
            atItsHeight.Except(inside).All(outside.Prose.Contains)
            && outside.Numbers.Count(number => outside.Prose.Contains(number.Line)) > 1
        )
            inside.ForEach(line => roles[line] = PdfColumnRole.Aside);
    }

    // The same for sentences in another type, where every paragraph in the usual type has a number.
    private void JudgeTypes()
    {
        var page = new PdfColumn(blocks);
        var usual = page.Prose.FindAll(line => (line.Face, line.Size) == page.Type);
        var numbered = page.Numbers.Select(number => number.Line).Intersect(usual).ToList();
        var starts = usual.Where(
            (line, at) => at > 0 && !usual[at - 1].IsOpen && !PdfLine.InBlocks([usual[at - 1], line]).Any(block => block.Count > 1)
        );
        if (numbered.Count < FewestClauses || !starts.All(numbered.Contains))
            return;
        var between = stored.SkipWhile(line => line != numbered[0]).TakeWhile(line => line != numbered[^1]).ToHashSet();
        foreach (var block in blocks.Where(block => between.Contains(block[0]) && IsRemark(block) && !block.Exists(usual.Contains)))
        {
            var before = stored[stored.IndexOf(block[0]) - 1];
            var isFootnote = block[0].HasFootnoteMark || block[0].IsReferredTo || block[0].IsUnderRule;
            if (ProseHeuristics.EndsSentence(before.Text) && !isFootnote)
                block.ForEach(line => roles[line] = PdfColumnRole.Aside);
        }
    }

    private static bool IsRemark(List<PdfLine> lines) =>
        new PdfColumn([lines]) is { Prose: [{ BeginsSmall: false, IsLabelled: false }, ..], Numbers: [] }
        && ProseHeuristics.EndsSentence(lines[^1].Text);
}
