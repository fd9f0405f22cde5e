using System.Text;
using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>Members in Markdown, and in the running text of a page.</summary>
public sealed class RosterFacts
{
    private const string Three = "Ada Fenn: Mayor|Bo Garth: Mayor|Cy Lowe: Senate";

    [Theory]
    [InlineData(
        "a.md",
        "# Board\nWords, with commas.\n## Mayor Elected\nAda Fenn @ada\n\nBo Garth\n## Senate appointees\n1. Cy Lowe\n## Agendas\n- Special Session"
    )]
    [InlineData(
        "a.md",
        "* **Ada&nbsp;Fenn** [Mayor-appointed][Chair]\n* [Bo Garth](/bo) (appointed by\n  the Mayor)\n* ~~Di Marsh~~\n* Cy Lowe, Senate appointee"
    )]
    [InlineData(
        "a.md",
        "- Appointed by the Mayor\n  - Ada Fenn, Acme\n  - Bo Garth\n  - Di Marsh (alternate)\n- Senate appointees\n  - Cy Lowe"
    )]
    [InlineData(
        "a.md",
        "Now:\n| Name | Appointed by |\n|--|--|\n| **Ada&nbsp;Fenn** | Mayor |\n| [Bo Garth][b] | Mayor |\n| Cy Lowe | Senate |\n## Emeritus\nName | Appointed by\n--|--\nDi Marsh | Senate"
    )]
    [InlineData(
        "a.md",
        "| Name | Term ends |\n|--|--|\n| Ada Fenn | 2030 |\n| Bo Garth | 2030 |\n| Cy Lowe | 2030\\* |\n\n\\* Appointed by the Senate; all others are appointed by the Mayor."
    )]
    [InlineData(
        "a.txt",
        "Trustees\nAda Fenn, Trustee, appointed by the Mayor\nChair: Bo Garth, Mayoral appointee\nCy Lowe, Trustee, appointed by the Senate"
    )]
    [InlineData(
        "a.html",
        "<nav><li>Annual Budget</nav><div>Ada Fenn, Chair</div><div>Appointed by the Mayor.</div><div>Bo Garth</div><div>Appointed by the Mayor</div><div>Cy Lowe</div><div>Senate Appointment</div>"
    )]
    [InlineData(
        "a.html",
        "<h3>Ada Fenn</h3><p>Acme Widgets<p><b>Appointed by:</b> Mayor<h3>Bo Garth</h3><p>Mayor's Appointee<h3>Cy Lowe</h3><p>Appointed by the Senate"
    )]
    [InlineData(
        "a.html",
        "<table><tr><td>Ada Fenn<br>Acme Widgets<br>Appointed by Mayor<tr><td>Bo Garth<br>Appointed by Mayor<tr><td>Cy Lowe<br>Appointed by Senate</table>"
    )]
    [InlineData(
        "a.txt",
        "Ada Fenn\nAppointed by the Mayor\nBo Garth\nAppointed by the Mayor\nCy Lowe, appointed by the Senate\nChair Holt"
    )]
    public void Each_layout_gives_the_same_members(string name, string text) => Assert.Equal(Three, Members(File(name, text)));

    [Theory]
    [InlineData("Ada Fenn", "Ada Fenn")]
    [InlineData("Chair Ada Fenn", "Chair Ada Fenn")]
    [InlineData("Chair Fenn", null)]
    [InlineData("Fenn-Garth", null)]
    [InlineData("Library Board", null)]
    public void A_name_has_two_words_besides_a_post(string line, string? name) => Assert.Equal(name, RosterNames.In(SeatPhrases.In(line)));

    [Theory]
    [InlineData(
        "Ada Fenn, appointed by the Mayor\n\nBo Garth, appointed by the Mayor\n\nCy Lowe\n\nNote: one seat is filled by the Senate"
    )]
    [InlineData("- Ada Fenn, appointed by the Mayor\n- Bo Garth, appointed by the Mayor\n- Cy Lowe\n- Appointed by the Senate")]
    [InlineData("Ada Fenn, appointed by the Mayor\n\nBo Garth, appointed by the Mayor\n\nCy Lowe\n\nNote: Appointed by the Senate")]
    public void A_note_or_a_further_item_is_no_detail_of_the_last_member(string text) =>
        Assert.DoesNotContain("Cy Lowe: Senate", Members(File("a.md", text)), StringComparison.Ordinal);

    [Theory]
    [InlineData("Term expires 12/31/2027, appointed by the County Council", "County Council,,12/31/2027,")]
    [InlineData("(term: 2 years - start date: 3/4/2025 - 3/4/2027) [GB-appointed]", "GB,3/4/2025,3/4/2027,")]
    [InlineData("Appointed by Gov. Nora J. Holt in 2019. Term ends June 30, 2029.", "Gov. Nora J. Holt,2019,June 30, 2029,")]
    [InlineData("appointed by Grey, reappointed by Holt (2016-24)", "Holt,2016,,2024")]
    [InlineData("Newly appointed", ",,,")]
    [InlineData("ex officio", "Ex officio,,,")]
    public void Words_give_the_appointer_and_the_dates(string words, string facts)
    {
        var read = SeatPhrases.In(words);

        Assert.Equal(facts, $"{read.By},{read.From},{read.TermEnds},{read.Until}");
    }

    [Theory]
    [InlineData("## Governor\n* Ada Fenn\n## Senate\n* Bo Garth", "sections", "appointers")]
    [InlineData("* Ada Fenn - Governor's office\n* Bo Garth - Senate", "column", "appointed_by=Detail 1 (Governor's office)")]
    [InlineData(
        "Name | Seat | Term ends\n--|--|--\nAda Fenn | Board-appointed | 2028\nBo Garth | Elected | 2028",
        "column",
        "appointed_by=Seat"
    )]
    [InlineData("## Board\n* Ada Fenn (Mayor-appointed)\n* Bo Garth (elected)\n## Panel\n* Cy Lowe (elected)", "tab", "Board")]
    public void One_answer_settles_what_the_page_leaves_open(string text, string option, string value)
    {
        var file = File("a.md", text);
        var question = Assert.Throws<TableException>(() => Count(file, Usual));

        Assert.Equal((option, value, 0), (question.Answers[0].Option, question.Answers[0].Value, question.Further.Count));
        Assert.Equal(2, Count(file, Usual with { Reading = [(option, value)] }).Bodies[0].Sitting);
    }

    [Fact]
    public void The_verdict_says_what_may_have_been_missed()
    {
        var answer = Count(File("a.html", "<p>Ada Fenn<p>Appointed by Holt<p>bo<p>Appointed by Grey<p>Cy Lowe"), Usual);

        Assert.Equal(
            [
                "The members were read from running text, not from a table, so check that none is missing or too many.",
                "Not counted, though it may tell of a member: \"Appointed by Grey\".",
                "Apparat found no appointer for 1 member, who could change who has a majority.",
            ],
            answer.Verdict.TakeLast(3)
        );
    }

    [Fact]
    public void A_bullet_with_an_appointer_needs_no_full_name() =>
        Assert.Equal("Andi: Holt|bo: Grey", Members(File("a.md", "- Andi (appointed by Holt)\n- bo (appointed by Grey)")));

    [Theory]
    [InlineData("a.md", "# Rules\n\nA member, director, or trustee\n\nserves for a year.\n\nNobody is paid.")]
    [InlineData("a.html", "<p>A member, director, or trustee\n<p>serves, if elected, for a year.")]
    public void A_page_without_members_is_refused(string name, string text) =>
        Assert.Contains("has no list of members", Assert.Throws<TableException>(() => Members(File(name, text))).Message);

    [Fact]
    public void A_table_of_appointers_comes_before_a_list_in_the_text()
    {
        var file = File(
            "a.html",
            "<h2>Now</h2><table><tr><th>Name<th>Appointed by<tr><td>Ada Fenn<td>Holt</table><h2>Panel</h2><li>Bo Garth, appointed by Grey"
        );

        Assert.Equal("Ada Fenn: Holt", Members(file));
        Assert.Equal("Bo Garth: Grey", Members(file, ("tab", "Panel")));
    }

    [Fact]
    public void Rows_of_markdown_have_the_numbers_of_their_lines() =>
        Assert.Equal(
            ["Ada Fenn: Holt", "Ada Fenn: Holt"],
            [
                Members(File("a.md", "# Board\n\nName | Appointed by\n--|--\nAda Fenn | Holt\nBo Garth | Holt"), ("leave-out", "6")),
                Members(
                    File("a.md", "# Board\n\nWords.\n\n- Ada Fenn, appointed by Holt\n- Bo Garth, appointed by Holt"),
                    ("leave-out", "6")
                ),
            ]
        );

    internal static string Members(TableInputFile file, params (string, string)[] reading) =>
        string.Join(
            '|',
            Count(file, Usual with { Reading = reading }).List.Appointments.Select(seat => $"{seat.Name}: {seat.AppointedBy}")
        );

    private static SeatAnswer Count(TableInputFile file, SeatOptions options) =>
        CountSeats.In(file, options, null, TestContext.Current.CancellationToken);

    private static TableInputFile File(string name, string text) => TableInputFile.Of(name, Encoding.UTF8.GetBytes(text));
}
