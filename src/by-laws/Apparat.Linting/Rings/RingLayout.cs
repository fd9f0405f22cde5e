namespace Apparat.Linting;

/// <summary>Gives every box and arrow a place within some width: first the main line, and then each link beside it.</summary>
/// <remarks>Nothing crosses. Links that find no room go into a further sketch, which repeats the boxes that it needs.</remarks>
internal sealed class RingLayout(Ring ring, int width)
{
    /// <summary>The width on a phone.</summary>
    public const int Narrow = 340;

    public const int Wide = 720;

    private readonly Lettering[] _boxes = [.. ring.Boxes.Select(box => Lettering.Of(box, width <= Narrow))];
    private readonly Dictionary<RingArrow, Lettering> _arrows = ring
        .Arrows.Distinct()
        .ToDictionary(arrow => arrow, arrow => Lettering.Of(arrow, width <= Narrow));

    public int Width => width;

    public Lettering WordsOf(int box) => _boxes[box];

    public Lettering WordsOf(RingArrow arrow) => _arrows[arrow];

    /// <summary>From the top down.</summary>
    public List<Sketch> Sketches()
    {
        if (ring.Arrows.IsEmpty)
            return [new Sketch(width).With(0, WordsOf(0), default)!];
        List<Sketch> sketches = [];
        for (var left = ring.Arrows.Distinct().ToList(); left.Count > 0; )
        {
            var line = MainLineOf(left);
            sketches.Add(Fullest(line, [.. left.Except(line)]));
            left = [.. left.Except(sketches[^1].Arrows.Select(placed => placed.Arrow))];
        }
        return sketches;
    }

    // It ends before an arrow that would cross it, as when two bodies have one name.
    private static List<RingArrow> MainLineOf(List<RingArrow> arrows)
    {
        List<RingArrow> line = [arrows.Find(arrow => arrow.IsOnMainLine) ?? arrows[0]];
        foreach (var next in arrows.Where(arrow => arrow.IsOnMainLine).Skip(1))
        {
            var (isClosed, follows) = (line[^1].To == line[0].From, next.From == line[^1].To);
            if (isClosed || !follows || line.Exists(arrow => arrow.To == next.To))
                break;
            line.Add(next);
        }
        return line;
    }

    private Sketch Fullest(List<RingArrow> line, List<RingArrow> beside)
    {
        List<Sketch> tried = [];
        foreach (var shape in new MainLineShapes(this, line).All())
        {
            tried.Add(new SideLinkPlacer(this, beside).AddTo(shape));
            if (tried[^1].Arrows.Length == line.Count + beside.Count)
                break;
        }
        return tried.MaxBy(sketch => sketch.Arrows.Length)!;
    }
}
