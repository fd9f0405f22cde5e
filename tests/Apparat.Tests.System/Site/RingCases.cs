namespace Apparat.Tests;

/// <summary>Typical drawings, kept to the letter in <c>Cases/rings</c>. Look at one in a browser before you accept a change.</summary>
public sealed class RingCases
{
    /// <summary>Each paragraph has a name and a width, then the main line, and then the links beside it.</summary>
    public static TheoryData<string> Paragraphs =>
        [.. File.ReadAllText($"{Golden.Root}/tests/Cases/rings/links.txt").TrimEnd().Split("\n\n")];

    [Theory]
    [MemberData(nameof(Paragraphs))]
    public void A_main_line_and_the_links_beside_it_are_drawn_so(string paragraph)
    {
        var lines = paragraph.Split('\n');
        var (name, screen) = (lines[0].Split(' ')[0], lines[0].Split(' ')[1]);

        Holds(new(RingOf(lines[1], lines[2..]), screen is "narrow" ? RingLayout.Narrow : RingLayout.Wide), name);
    }

    [Fact]
    public void A_box_may_have_a_figure_and_a_note_and_an_arrow_may_be_a_claim()
    {
        RingBox[] boxes =
        [
            new("General Secretary") { Note = "Stalin" },
            new("Congress")
            {
                Figure = "7 of 9",
                Note = "are Stalin's people; it takes 5",
                IsFilled = true,
            },
        ];
        var claim = new RingArrow(0, "Did the office fill the posts?", 1)
        {
            Verdict = "Some evidence",
            IsOnMainLine = true,
            IsDashed = true,
        };
        var back = claim with { From = 1, Does = "Did they vote for him?", To = 0, Verdict = "Not proved" };

        Holds(new(new([.. boxes], [claim, back]), RingLayout.Narrow), "claims");
    }

    [Fact]
    public void A_bar_shows_the_supporters_in_a_box_and_a_last_station_without_a_deed_leaves_the_ring_open()
    {
        var ring = Ring.Of(
            (new("Members") { Note = "Ada 12 of 40, you\u00a08", Supporters = [12, 0, 8, 20] }, "choose"),
            (new("Board") { Note = "Ada 4 of 5, you\u00a01", Supporters = [4, 0, 1, 0] }, "")
        );

        Holds(new(ring with { IsWarning = false }), "supporters");
    }

    [Fact]
    public void A_body_without_links_is_one_box() => Holds(new(new([new("Board")], [])), "alone");

    [Fact]
    public void A_file_has_its_title_above_the_ring()
    {
        var ring = Ring.Of((new("President") { IsFilled = true }, "appoints"), (new("Council"), "elects"), (new("Board"), "elects"));

        var file = new RingDrawing(ring).File("The President appoints the Council, which elects the Board that elects the President.");

        Golden.Holds(file, "tests", "Cases", "rings", "file.svg");
    }

    [Fact]
    public void Within_a_larger_file_it_hangs_from_the_given_point_in_colours_of_its_own()
    {
        var (shapes, height) = new RingDrawing(RingOf("Members > elect > Board", [])).Within(new(150, 10));

        Golden.Holds($"<svg xmlns=\"http://www.w3.org/2000/svg\">{shapes}</svg>\n", "tests", "Cases", "rings", "within.svg");
        Assert.Equal(48, height, precision: 2);
    }

    private static void Holds(RingDrawing drawing, string name) =>
        Golden.Holds($"{drawing.Figure}\n", "tests", "Cases", "rings", $"{name}.html");

    private static Ring RingOf(string line, string[] beside)
    {
        var main = line.Split(" > ");
        List<string[]> links =
        [
            .. Enumerable.Range(0, main.Length / 2).Select(at => main[(2 * at)..]),
            .. beside.Select(link => link.Split(" > ")),
        ];
        var names = links.SelectMany(link => new[] { link[0], link[2] }).Distinct().ToList();
        var arrows = links.Select(
            (link, at) => new RingArrow(names.IndexOf(link[0]), link[1], names.IndexOf(link[2])) { IsOnMainLine = at < main.Length / 2 }
        );
        return new([.. names.Select(name => new RingBox(name))], [.. arrows]);
    }
}
