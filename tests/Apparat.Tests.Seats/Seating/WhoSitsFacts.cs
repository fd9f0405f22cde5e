using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>A column that may decide who sits is used or asked about.</summary>
public sealed class WhoSitsFacts
{
    [Theory]
    [InlineData("Status", "ATIVO", "APOSENTADO")]
    [InlineData("Status", "Active", "Suspended")]
    [InlineData("Status", "", "Ausgeschieden 2019")]
    [InlineData("Status", "1", "2")]
    [InlineData("Term status", "Current", "Over")]
    [InlineData("Active", "Sim", "Não")]
    [InlineData("in_office", "true", "false")]
    [InlineData("Role", "Member", "Former member")]
    [InlineData("Kind", "Regular", "Alternate")]
    public void One_round_settles_a_status(string heading, string sitting, string gone)
    {
        var list = $"Name,Appointed by,{heading}|Ada,Imrie,{sitting}|Bo,Imrie,{sitting}|Cy,Holt,{sitting}|Di,Holt,{gone}";

        var answers = Questions(list)
            .Select(one => one.Answers.Single(answer => answer.Option == (answer.Value == "5" ? "leave-out" : "keep")));

        Assert.Equal(["Ada", "Bo", "Cy"], Sitting(list, answers));
    }

    [Fact]
    public void Under_foreign_headings_any_column_of_few_words_may_be_the_status()
    {
        const string List = "Nome,Indicado por,Situação|Ana,Prado,ATIVO|Bento,Prado,LICENÇA|Caio,Sousa,ATIVO|Dora,Sousa,APOSENTADO";
        var questions = Questions(List);

        var chosen = questions[1].Answers.Where(answer => answer.Value is "Situação=ATIVO" or "Situação=LICENÇA");

        Assert.Equal(["Ana", "Bento", "Caio"], Sitting(List, chosen.Append(questions[0].Answers[0])));
    }

    [Theory]
    [InlineData("Name,Appointed by,Status|Ada,Holt,Reappointed|Bo,Holt,Acting")]
    [InlineData("Name,Appointed by,Occupation,Party,Role|Ada,Holt,Retired,Left,Past President|Bo,Holt,Baker,Right,Member")]
    [InlineData("Name,Appointed by,Until,Status|Ada,Holt,,ATIVO|Bo,Holt,,ATIVO|Cy,Holt,2019,APOSENTADO")]
    public void What_decides_nothing_is_no_question(string list) => Assert.Equal(["Ada", "Bo"], Sitting(list, []));

    [Theory]
    [InlineData("is_panel_voter", "true", "false")]
    [InlineData("Votes this year", "x", "")]
    [InlineData("Non-voting", "no", "yes")]
    public void A_column_on_voting_is_a_question_if_it_changes_the_majority_and_else_a_note(string heading, string votes, string not)
    {
        var list = $"Name,Appointed by,{heading}|Ada,Holt,{votes}|Bo,Holt,{votes}|Cy,Senate,{votes}|Di,Senate,{not}";

        Assert.Equal(["Ada", "Bo", "Cy"], Sitting(list, [Questions(list)[0].Answers[0]]));
        Assert.Equal(
            3,
            Count(list, Usual with { Reading = [("column", $"eligible={heading}")] }).Bodies[0].Appointers.Sum(one => one.Seats)
        );
        Assert.Contains(Count($"{list}|Ed,Holt,{votes}").Reading, note => note.Contains("1 member who may have no vote"));
    }

    [Fact]
    public void On_a_past_day_somebody_without_a_start_may_not_have_come()
    {
        var holt = Count("Name,Appointed by,Since|Ada,Holt,2001|Bo,Holt,|Cy,Imrie,2020", Usual with { On = new(2010, 1, 1) })
            .Bodies[0]
            .Appointers[0];

        Assert.Equal((1, 2), (holt.AtLeast, holt.AtMost));
    }

    [Theory]
    [InlineData("Not appointed")]
    [InlineData("No appointer")]
    [InlineData("Nonpartisan election")]
    [InlineData("TBD")]
    public void A_denial_or_a_placeholder_appoints_nobody(string cell) =>
        Assert.StartsWith("Nott appointed 1 of 3", Count($"Name,Appointed by|Ada,{cell}|Bo,{cell}|Cy,Nott").Verdict[1]);

    [Fact]
    public void A_date_or_a_story_in_a_cell_makes_no_further_appointer() =>
        Assert.Equal(
            ["Holt 3", "Not appointed 2"],
            Count(
                "Name,Appointed by|Al,Holt (April 2020)|Bo,Holt (2011)|Cy,Holt (3 May 2019)|Di,Not appointed — elected 2012|Ed,Not appointed — won in 2014"
            )
                .Bodies[0]
                .Appointers.Select(one => $"{one.AppointedBy} {one.Seats}")
        );

    [Fact]
    public void Many_appointers_without_any_date_may_be_a_whole_history() =>
        Assert.Contains("former members", Count("Name,President|Al,Ash|Bo,Birch|Cy,Cedar|Di,Elm|Ed,Fir|Flo,Oak|Gus,Yew").Verdict[^1]);

    [Fact]
    public void All_unreadable_dates_of_a_column_are_one_question() =>
        Assert.Equal(
            "3-4",
            Assert.Single(Questions("Name,Appointed by,Since|Ada,Holt,2019|Bo,Holt,week 3|Cy,Holt,week 4")).Answers[0].Value
        );

    private static List<TableException> Questions(string list)
    {
        var first = Assert.Throws<TableException>(() => Count(list));
        return [first, .. first.Further];
    }

    private static IEnumerable<string> Sitting(string list, IEnumerable<TableQuestionChoice> answers) =>
        Count(list, Usual with { Reading = [.. answers.Select(answer => (answer.Option, answer.Value))] })
            .Bodies[0]
            .Members.Select(member => member.Name);
}
