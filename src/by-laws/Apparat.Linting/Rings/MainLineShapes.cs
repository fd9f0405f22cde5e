namespace Apparat.Linting;

/// <summary>The ways to draw arrows that follow one another: as a ring if they lead back, or else as a row or a column.</summary>
internal sealed class MainLineShapes(RingLayout layout, List<RingArrow> line)
{
    private const double Growth = 1.06;
    private const int MostSizes = 60;

    /// <summary>Those that fit, the best first.</summary>
    public IEnumerable<Sketch> All() => (line[0].From == line[^1].To ? Rings() : Lines()).OfType<Sketch>();

    // A ring that is turned or larger may have room for more links beside it.
    private IEnumerable<Sketch?> Rings()
    {
        var radius = line.Count == 1 ? 58 : Math.Max(74, 18 * line.Count);
        yield return SmallestRing(radius, turn: 0);
        yield return SmallestRing(radius, turn: -0.5);
        yield return SmallestRing(1.6 * radius, turn: 0);
    }

    private IEnumerable<Sketch?> Lines()
    {
        yield return Straight(isRow: true);
        yield return Straight(isRow: false);
    }

    private Sketch? Straight(bool isRow)
    {
        var at = default(CanvasPoint);
        var sketch = new Sketch(layout.Width).With(line[0].From, layout.WordsOf(line[0].From), at);
        foreach (var arrow in line)
        {
            var (from, label, to) = (layout.WordsOf(arrow.From), layout.WordsOf(arrow), layout.WordsOf(arrow.To));
            var next = at.Moved(isRow ? 0 : Math.PI / 2, ((Length(from) + Length(to)) / 2) + Math.Max(54, Length(label) + 20));
            sketch = sketch?.With(arrow.To, to, next)?.With(arrow, label, Track.Between(at, next));
            at = next;
        }
        return sketch;

        double Length(Lettering words) => isRow ? words.Width : words.Height;
    }

    /// <param name="radius">The least to try.</param>
    /// <param name="turn">How many stations the first box stands from the top.</param>
    private Sketch? SmallestRing(double radius, double turn)
    {
        var widestRadius = ((layout.Width - line.Max(arrow => layout.WordsOf(arrow.From).Width)) / 2) - 1;
        for (var size = 0; size < MostSizes; size++, radius *= Growth)
        {
            if (Around(new(Math.Tau * radius, Math.Min(radius, widestRadius)), turn) is { } sketch)
                return sketch;
        }
        return null;
    }

    private Sketch? Around(Oval oval, double turn)
    {
        Sketch? sketch = new(layout.Width) { IsCentred = true };
        foreach (var (station, arrow) in line.Index())
            sketch = sketch?.With(arrow.From, layout.WordsOf(arrow.From), At(station));
        foreach (var (station, arrow) in line.Index())
            sketch = sketch?.With(arrow, layout.WordsOf(arrow), Track.Along(oval.Length / line.Count, part => At(station + part)));
        return sketch;

        CanvasPoint At(double station) => oval.At((station + turn) / line.Count);
    }

    /// <summary>A circle, with straight sides if it is longer than its radius allows.</summary>
    private sealed record Oval(double Length, double Radius)
    {
        /// <summary>The point after some part of the way round, clockwise from the top.</summary>
        public CanvasPoint At(double part)
        {
            var signed = part - Math.Round(part);
            var (way, side) = (Math.Abs(signed) * Length, Math.Max(0, (Length / 2) - (Math.PI * Radius)));
            var down = Math.Clamp(way - (Math.PI * Radius / 2), 0, side);
            var (sin, cos) = Math.SinCos((way - down) / Radius);
            return new(Math.Sign(signed) * Radius * sin, down - (Radius * cos));
        }
    }
}
