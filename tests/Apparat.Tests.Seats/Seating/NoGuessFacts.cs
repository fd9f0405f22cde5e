using System.Text;
using static Apparat.Tests.RosterFacts;
using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>What a list says plainly is not overruled by a guess.</summary>
public sealed class NoGuessFacts
{
    private const string Table = "<table><tr><th>Name<th>From<th>Until<tr><td>Ada Fenn<td>2020<td><tr><td>Bo Garth<td>2021<td></table>";

    [Fact]
    public void A_cell_keeps_its_own_words_for_the_appointer()
    {
        const string List = "Name,Appointed by|Al,Presidential appointee (Holt)|Bo,Presidential appointee (Grey)|Cy,Mayoral appointee";

        Assert.Equal(
            ["Presidential appointee (Holt)", "Presidential appointee (Grey)", "Mayoral appointee"],
            CountOnly(List).List.Appointers
        );
    }

    [Fact]
    public void Tables_of_markdown_go_by_the_bold_lines_above_them()
    {
        const string Headings = "\n\nName | Appointed by\n--|--\n";
        var file = File("a.md", $"**Current members**{Headings}Ada Fenn | Holt\n\n**Former members**{Headings}Bo Garth | Grey");

        Assert.Equal("Ada Fenn: Holt", Members(file));
    }

    [Theory]
    [InlineData("a.csv", "Name,Term ends\nDistrict seats:\nAda Fenn,2030\nCitywide seats:\nBo Garth,2030")]
    [InlineData("a.md", "## Senate seats\n- Ada Fenn (term ends 2030)\n## House seats\n- Bo Garth (term ends 2030)")]
    public void A_heading_of_seats_names_no_appointer(string name, string text)
    {
        var question = Assert.Throws<TableException>(() => Members(File(name, text)));

        Assert.Equal("Ada Fenn: |Bo Garth: ", Members(File(name, text), ("tab", "all"), ("sections", "one")));
        Assert.NotEmpty(question.Answers);
    }

    [Theory]
    [InlineData("<p>Jo Lee, Clerk, since 2019</p>")]
    [InlineData("<p>Jo Lee, Clerk, appointed by the Mayor</p>")]
    public void A_sentence_beside_a_table_takes_neither_its_place_nor_its_corrections(string sentence)
    {
        var withAppointers = File("a.html", Table.Replace("From", "Appointed by").Replace("202", "Holt ") + sentence);

        Assert.Equal("Ada Fenn: |Cy Lowe: ", Members(File("a.html", Table + sentence), ("cell", "A3=Cy Lowe")));
        Assert.Equal("Ada Fenn: Holt 0|Bo Garth: Grey", Members(withAppointers, ("cell", "B3=Grey")));
    }

    [Fact]
    public void A_longer_table_comes_before_a_list_in_the_text_only_if_it_has_dates()
    {
        const string Text = "<li>Jo Lee, appointed by Holt<li>Al Orr, appointed by Holt";
        var dated = Table.Replace("</table>", "<tr><td>Cy Lowe<td>2022<td></table>");

        Assert.Equal("Ada Fenn: |Bo Garth: |Cy Lowe: ", Members(File("a.html", dated + Text)));
        Assert.Equal("Jo Lee: Holt|Al Orr: Holt", Members(File("a.html", dated.Replace("From<th>Until", "Room<th>Floor") + Text)));
    }

    [Theory]
    [InlineData("* appointed by the Mayor, † appointed by the Council", "Mayor", "Council", "")]
    [InlineData("* appointed by the Mayor and † appointed by the Council", "Mayor", "Council", "")]
    [InlineData("* appointed by the Mayor; † chair", "Mayor", "", "Mayor")]
    [InlineData("* appointed by the Mayor, all others are appointed by the Council", "Mayor", "Council", "Mayor")]
    public void Each_mark_has_its_own_footnote(string note, string star, string dagger, string both) =>
        Assert.Equal(
            $"Ada Fenn: {star}|Bo Garth: {dagger}|Cy Lowe: {both}",
            Members(
                File(
                    "a.html",
                    $"<table><tr><th>Name<th>Term ends<tr><td>Ada Fenn*<td>2030<tr><td>Bo Garth†<td>2030<tr><td>Cy Lowe*†<td>2030</table><p>{note}"
                )
            )
        );

    [Fact]
    public void Notes_on_elections_do_not_hold_up_a_count_under_leaders()
    {
        const string List = "Name,From,Until,Notes|Ada,1919,,Elected by the 8th Congress|Bo,1924,,Elected by the 13th Congress";

        Assert.Equal("1 of 2 colleagues joined under Holt.", CountOnly(List, leaders: "Leader,From|Holt,1922").Verdict[0]);
        Assert.Equal("appointed_by=Notes", CountOnly(List).List.OfferOfAppointers!.Answers[0].Value);
    }

    [Fact]
    public void Programs_get_an_outlook_even_where_the_words_give_none()
    {
        var answer = CountOnly("Name,Term ends|Ada,2030|Bo,2031", Usual with { By = "Holt" });

        Assert.Equal("Holt", answer.Bodies[0].Outlook!.By);
        Assert.DoesNotContain("Holt", answer.ToText() + answer.ToHtml() + answer.ToSvg());
    }

    [Fact]
    public void A_majority_without_an_end_has_its_condition() =>
        Assert.Contains(
            "If Nora Ward goes on filling these seats as their terms end, that majority has no end date.",
            CountOnly("Name,Appointed by,Term ends|Ada,Nora Ward,2030|Bo,Nora Ward,2031").Verdict
        );

    [Theory]
    [InlineData("Governor Appointee", "House Appointee")]
    [InlineData("Township Trustee", "Sheriff")]
    public void One_office_does_not_follow_another(string one, string other) =>
        Assert.DoesNotContain("now fills", CountOnly($"Name,Appointed by,Term ends|Ada,{one},2030|Bo,{other},2029").ToText(width: 1000));

    [Fact]
    public void Plain_text_has_no_tags() =>
        Assert.Equal(1, Answer(File("a.txt", "Appointed by the Mayor:\nAda Fenn\n<Vacant>\nBo Garth")).Bodies[0].Vacant);

    [Fact]
    public void No_majority_is_claimed_while_people_of_the_same_list_are_passed_over()
    {
        var answer = Answer(
            File(
                "a.md",
                "## Members\n### Project representatives\n- **Acme**\n  - Cy Lowe\n  - Di Marsh\n### Elected by Holt\n- Ada Fenn\n- Bo Garth"
            )
        );

        Assert.Equal("Apparat cannot tell whether that is a majority, because the page may have more members.", answer.Verdict[1]);
        Assert.Contains("Not counted, though under other headings of the same list: Cy Lowe and Di Marsh.", answer.Verdict);
        Assert.DoesNotContain("hold a majority", answer.ToSvg());
    }

    [Fact]
    public void A_link_for_the_keyboard_is_no_title() =>
        Assert.Equal(
            "Parks Board",
            SeatCaption.Name(Answer(File("a.html", $"<a href='#main'><h1>Skip to Main Content</h1></a><h1>Parks Board</h1>{Table}")))
        );

    [Fact]
    public void A_count_without_the_age_limit_does_not_speak_of_it()
    {
        const string List = "Name,Appointed by|Ada,Holt|Bo,Grey";

        Assert.Equal(CountOnly(List).Reading, CountOnly(List, Answered(List, Usual with { AgeLimit = 75 })).Reading);
    }

    private static SeatAnswer Answer(TableInputFile file) => CountSeats.In(file, Usual, null, TestContext.Current.CancellationToken);

    private static TableInputFile File(string name, string text) => TableInputFile.Of(name, Encoding.UTF8.GetBytes(text));
}
