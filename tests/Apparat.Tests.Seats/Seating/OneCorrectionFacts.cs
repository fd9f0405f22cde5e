using System.Text;
using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>The first output shows all that there is to correct, and a correction brings an answer.</summary>
public sealed class OneCorrectionFacts
{
    private const string Prose = "Members serve six-year, alternating terms, which end in odd years.\n\nThey are not paid.\n\n";

    private const string TwoBoards =
        "Board,Name,Position,Term ends|Parks,Ada Fenn,Governor Appointee,2030|Parks,Bo Garth,Governor Appointee,2030|Parks,Cy Lowe,Senate Appointee,2030"
        + "|Roads,Di Marsh,Lay Member,2030|Roads,Ed Noon,Member,2030|Roads,Flo Orr,Alternate,2030|Roads,Gil Pym,Chair,2030";

    [Theory]
    [InlineData("Name\tAppointed by\nAda Fenn\tHolt\nBo Garth\tGrey")]
    [InlineData("Name,Appointed by\nAda Fenn,Holt\nBo Garth,Grey")]
    [InlineData("Ada Fenn, nommée par Holt qui est aussi maire\nBo Garth, nommé par Grey")]
    public void A_sentence_above_a_list_gives_no_headings(string list) =>
        Assert.Equal("Ada Fenn: Holt|Bo Garth: Grey", RosterFacts.Members(File("a.txt", Prose + list)));

    [Fact]
    public void Prose_is_not_cut_into_a_table_at_its_commas()
    {
        var file = File("a.txt", $"{Prose}Who by whom until when\nIt began on May 3, 2020 and ends on May 2, 2026\nThat is all");

        Assert.Contains("has no list of members", Assert.Throws<TableException>(() => RosterFacts.Members(file)).Message);
    }

    [Fact]
    public void A_list_without_appointers_says_nothing_of_one_and_shows_where_they_may_be()
    {
        var answer = CountOnly("Name,Route,Term ends|Ada Fenn,Holt,2030|Bo Garth,Holt,2030|Cy Lowe,Grey,2030", Usual with { By = "Holt" });

        Assert.Equal(
            ["The list has 3 sitting members.", "Apparat found no appointer in it. If a column names them, give it that role."],
            answer.Verdict
        );
        Assert.Contains("perhaps Route: \"Holt\" and \"Grey\" (--column \"appointed_by=Route\")", answer.ToText());
    }

    [Fact]
    public void A_question_on_dates_comes_with_the_one_on_appointers()
    {
        const string List = "Name,Route,Seit|Ada Fenn,Holt,2020-01-20|Bo Garth,Holt,2021-01-20|Cy Lowe,Grey,2022-01-20";

        Assert.Equal("Holt appointed 2 of 3 sitting members.", CountOnly(List, Answered(List, Usual)).Verdict[0]);
    }

    [Fact]
    public void Questions_and_notes_are_about_the_chosen_body()
    {
        var answer = CountOnly(TwoBoards, Answered(TwoBoards, Usual with { Body = "Parks" }));

        Assert.Equal("Governor Appointee appointed 2 of 3 sitting members.", answer.Verdict[0]);
        Assert.DoesNotMatch("Flo Orr|Lay Member|Not used", answer.ToText());
    }

    [Fact]
    public void Like_names_in_a_column_that_the_user_chose_bring_a_warning() =>
        Assert.Contains(
            "Counted apart, though they may be one appointer: \"Holt\" from \"Nora Holt\".",
            CountOnly(
                "Name,Route|Ada Fenn,Nora Holt|Bo Garth,Nora Holt|Cy Lowe,Holt",
                Usual with
                {
                    Reading = [("column", "appointed_by=Route")],
                }
            ).Verdict
        );

    [Theory]
    [InlineData("## Board\n- Ada Fenn (2020-2030)\n- Bo Garth (2020-2030)\n## Alumni\n- Cy Lowe (2010-2020)", "Alumni")]
    [InlineData("## Groups\nName | Sponsor\n--|--\nTools | Acme\n## Board\nName | Appointed by\n--|--\nAda Fenn | Holt", "Groups")]
    [InlineData("## Board\n- Ada Fenn (2020-2030)\n## Past members\nName | Appointed by\n--|--\nCy Lowe | Holt", "Past members")]
    public void The_likeliest_list_is_counted_and_the_other_named(string text, string other)
    {
        var answer = CountSeats.In(File("a.md", text), Usual, null, TestContext.Current.CancellationToken);

        Assert.Contains($"Apparat counted the list \"Board\", and not \"{other}\".", answer.Verdict);
        Assert.Contains($"--tab \"{other}\"", answer.ToText());
    }

    [Theory]
    [InlineData(
        "a.md",
        "- Ada Fenn,@ada (A, B, C) [Elected staff seat]\n- Bo Garth [Elected GB seat]",
        "Elected staff seat",
        "Elected GB seat"
    )]
    [InlineData(
        "a.php",
        "<table><tr><td>(i) Two Deans (Nominated by the Mayor)<tr><td>1. Ada Fenn<br>2.Vacant<tr><td>(ii) One Elected Member<tr><td>1. Bo Garth</table>",
        "Mayor",
        "Elected"
    )]
    [InlineData(
        "a.html",
        "<h3>Ada Fenn</h3><p>Appointed by Holt<h3>Ada Fenn</h3><p>Appointed by Holt<h3>Bo Garth</h3><p>Appointed by Grey",
        "Holt",
        "Grey"
    )]
    public void Labels_in_running_text_are_read(string name, string text, string first, string second) =>
        Assert.Equal($"Ada Fenn: {first}|Bo Garth: {second}", RosterFacts.Members(File(name, text)));

    [Theory]
    [InlineData("Name,Appointed by\nAda Fenn,Holt\nVacant (Two),Holt")]
    [InlineData("Ada Fenn, appointed by Holt\nVacant, appointed by Holt\nVacant, appointed by Holt")]
    public void Two_vacancies_are_two_seats(string list) => Assert.Equal(2, CountOnly(list).Bodies[0].Vacant);

    [Fact]
    public void A_heading_of_past_members_is_no_appointer() =>
        Assert.Equal(
            "Ada Fenn: Acme|Bo Garth: Bolt",
            RosterFacts.Members(
                File("a.md", "# Panel\n## Members\n### Acme\n- Ada Fenn\n### Bolt\n- Bo Garth\n## Emeritus\n- Cy Lowe\n- Di Marsh"),
                ("sections", "appointers")
            )
        );

    [Fact]
    public void On_a_past_day_all_planned_ends_are_listed() =>
        Assert.All(
            CountOnly(
                "Name,Appointed by,From,Until|Ada Fenn,Holt,2020-01-20,2024-06-30|Bo Garth,Holt,2021-01-20,2026-06-30",
                Usual with
                {
                    On = new(2023, 1, 1),
                }
            )
                .Bodies[0]
                .Members,
            member => Assert.NotNull(member.TermEnds)
        );

    [Fact]
    public void A_listed_retirement_is_not_called_worked_out_and_an_initial_fits_a_first_name()
    {
        var answer = CountOnly(
            "Name,Appointed by,Mandatory retirement|Ada Fenn,\"Holt , N\",2030-06-30|Bo Garth,Grey,2031-06-30",
            Usual with
            {
                AgeLimit = 75,
                By = "Nora Holt",
            }
        );

        Assert.Equal("Holt , N appointed 1 of 2 sitting members.", answer.Verdict[0]);
        Assert.Contains("Members leave on their day of mandatory retirement.", answer.Reading);
    }

    [Fact]
    public void Classes_of_seats_differ_in_colour()
    {
        var colours = CountOnly("Name,Appointed by|Ada Fenn,Board|Bo Garth,Parents|Cy Lowe,Staff").Colours;

        Assert.Distinct([colours.Paint("Board"), colours.Paint("Parents"), colours.Paint("Staff")]);
    }

    private static TableInputFile File(string name, string text) => TableInputFile.Of(name, Encoding.UTF8.GetBytes(text));
}
