namespace Apparat.Tests;

/// <summary>Rings and rows of any length, with long names and links beside them.</summary>
public sealed class RingLaws
{
    private static readonly string[] Words = ["Board", "of", "Regional", "Vice-Presidents", "理事会", "Donaudampfschifffahrtsgesellschaft"];
    private static readonly string[] Deeds = ["elect", "appoints up to twenty-five of", "alone nominates", "can bar candidates for"];

    [Theory]
    [InlineData(RingLayout.Narrow)]
    [InlineData(RingLayout.Wide)]
    public void Every_arrow_is_drawn_within_the_width_and_nothing_covers_any_words(int width)
    {
        for (var seed = 0; seed < SampleCount.Of(400); seed++)
        {
            var ring = Invent(new(seed));

            var sketches = new RingLayout(ring, width).Sketches();

            Assert.Equal(
                ring.Arrows,
                sketches.SelectMany(sketch => sketch.Arrows, (_, placed) => placed.Arrow).OrderBy(arrow => arrow.Choice)
            );
            Assert.DoesNotContain(sketches.Skip(1).SelectMany(sketch => sketch.Arrows), placed => placed.Arrow.IsOnMainLine);
            foreach (var sketch in sketches)
            {
                List<Area> words = [.. sketch.Boxes.Select(box => box.Area), .. sketch.Arrows.Select(arrow => arrow.Label)];
                Assert.InRange(words.Max(area => area.Right) - words.Min(area => area.Left), 1, width);
                Assert.All(words, area => Assert.Single(words, area.Overlaps));
                Assert.DoesNotContain(sketch.Arrows, arrow => words.Exists(area => arrow.Track.Enters(area.Grown(-4))));
            }
        }
    }

    private static Ring Invent(Random random)
    {
        var (links, isClosed) = (random.Next(1, 13), random.Next(3) > 0);
        var boxes = Enumerable
            .Range(0, links + 4)
            .Select(_ => new RingBox(string.Join(' ', random.GetItems(Words, random.Next(1, 6)))))
            .ToList();
        var line = Enumerable
            .Range(0, links)
            .Select(at => new RingArrow(at, Deed(), isClosed ? (at + 1) % links : at + 1) { IsOnMainLine = true });
        var beside = Enumerable
            .Range(0, random.Next(6))
            .Select(_ => new RingArrow(random.Next(boxes.Count), Deed(), random.Next(boxes.Count)));
        return new([.. boxes], [.. line.Concat(beside).Select((arrow, at) => arrow with { Choice = at })]);

        string Deed() => Deeds[random.Next(Deeds.Length)];
    }
}
