using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>What StepWriter says of one step of a route, and how Citations names its clauses.</summary>
public sealed class ControlStepFacts
{
    [Theory]
    [InlineData($"{ExOfficioBoard}|{BoardAmends}", "The Board can change the rules on who sits on it")]
    [InlineData($"{ExOfficioBoard}|{ChairAmends}", "The Chair can change the rules on who sits on the Board")]
    [InlineData($"{ExOfficioBoard}|{ChairAmends}|chair seats=1 by the members", "The Chair changes the rules on who sits on the Board")]
    [InlineData($"{ExOfficioBoard}|add-by=members|add-free=yes", "They appoint six extra members to the Board")]
    [InlineData(
        $"{FiveElected}; 2 ex officio|nominate-by=Panel|panel seats=3 by the board",
        "Only the Panel can nominate for five of the seven seats on the Board"
    )]
    [InlineData("board seats=the rest by the members|board term=1 year", "They win all seven seats on the Board")]
    [InlineData($"{Yearly}|nominate-by=Panel|panel seats=the rest by the board", "The Board fills all seats on the Panel")]
    [InlineData($"{Yearly}|{AnyoneJoins}", "They join")]
    [InlineData($"{Yearly}|{AnyoneJoins}|wait=1 day", "They join and wait 1 day")]
    public void A_step_says_who_does_what(string rows, string text) =>
        Assert.Contains(text, Unasked(rows).Routes.SelectMany(route => route.Steps).Select(step => step.Text));

    [Fact]
    public void Newcomers_join_on_the_first_day_and_add_to_the_turnout() =>
        Assert.Equal(
            [(0, ""), (182, "They have 21 of 41 votes at the annual meeting.")],
            Unasked($"{Yearly}|{AnyoneJoins}").Routes[^1].Steps.Select(step => (step.Day!.Value, step.Needs))
        );

    [Fact]
    public void One_person_and_one_seat_are_told_in_the_singular()
    {
        var steps = Unasked($"board seats=2 by the members|board retire=1|{Recall}|{BoardRefills}").Routes[0].Steps;

        Assert.Equal("They remove the holder of one of the two seats on the Board", steps[^2].Text);
        Assert.Equal("The one whom they have on the Board fills one empty seat", steps[^1].Text);
        Assert.Equal("That leaves the decision to one in office.", steps[^1].Needs);
    }

    [Theory]
    [InlineData($"{Yearly}|notice=14 days", "It takes 11 of 20 votes at the annual meeting.")]
    [InlineData($"{ExOfficioBoard}|{MembersAmend}|amend=1/2 of those present", "It takes 11 of 20 votes at the annual meeting.")]
    [InlineData($"{ExOfficioBoard}|{MembersAmend}|amend-request=11", "It takes 11 of 20 votes at the annual meeting.")]
    [InlineData($"{ExOfficioBoard}|{MembersAmend}|amend-request=12", "It takes 12 signatures, and then a vote at the annual meeting.")]
    [InlineData($"{Yearly}|nominate-by=members", "")]
    [InlineData("board seats=the rest by the board|board lead=1 month", "It takes 4 of 7 votes.")]
    public void A_step_names_only_the_hurdles_that_count(string rows, string needs) =>
        Assert.Equal(needs, Unasked(rows).Routes[0].Steps[0].Needs);

    [Theory]
    [InlineData(1, "It takes 1 of 1 votes at the annual meeting.")]
    [InlineData(2, "It takes 2 of 2 votes at the annual meeting, to have a quorum (clause 3).")]
    public void Where_nobody_else_comes_the_quorum_sets_the_number(int quorum, string needs) =>
        Assert.Equal(needs, Unasked($"{Yearly}|quorum={quorum}", new(100, 0)).Routes[0].Steps[0].Needs);

    [Theory]
    [InlineData(Yearly, "quorum", "Quorum: Check it.")]
    [InlineData(Yearly, "notice")]
    [InlineData($"{ExOfficioBoard}|{MembersAmend}", "notice", "Notice of the meeting: Check it.")]
    [InlineData($"{Yearly}|{Recall}", "quorum")]
    public void A_step_repeats_the_cautions_of_the_rows_that_it_uses(string rows, string id, params string[] conditions)
    {
        var book = Change(Complete($"{rows}|quorum=5|notice=7 days"), row => row.Id == id ? row with { Caution = "Check it." } : row);

        Assert.Equal(conditions, Answer(book).Routes[0].Steps[0].Conditions);
    }

    [Fact]
    public void Notes_and_consents_for_special_cases_are_left_to_the_reader()
    {
        var power = new PowerRow(new(BodyIds.Board, RuleIds.Amend))
        {
            Conditions =
            [
                new("The vote is secret", [Clause(1)]),
                new("The Guild must agree", [Clause(2)], ConditionKind.Consent),
                new("The Synod must agree to a new name", [Clause(3)], ConditionKind.Consent) { Case = "a new name" },
            ],
        };

        Assert.Equal(
            ["The vote is secret (clause 1).", "The Synod must agree to a new name (clause 3)."],
            StepWriter.ConditionsOf(new([], []), power)
        );
    }

    [Theory]
    [InlineData($"{Elected}|{Recall}|{BoardRefills}|board quorum=3|remove=2/3 of those present|notice=7 days")]
    [InlineData($"{Yearly}|{AnyoneJoins}|quorum=50")]
    [InlineData($"{Yearly}|admit-by=board|board admit-free=yes|expel-by=board|board expel-free=no")]
    public void A_power_or_a_rule_of_a_meeting_is_cited_by_its_first_sentence_alone(string rows)
    {
        var book = Complete(rows);
        var longer = Change(book, row =>
            row is (PowerRow or RuleRow) and { Sources: [var first] } ? row with { Sources = [first, Clause(99)] } : row
        );

        Assert.Equal(Told(Answer(book)), Told(Answer(longer)));

        static IEnumerable<string> Told(ControlAnswer answer) =>
            answer.Routes.SelectMany(route => route.Steps).Concat(answer.NotCounted).Select(step => $"{step.Sentence} {step.Needs}");
    }

    [Theory]
    [InlineData("")]
    [InlineData(" (clauses 4.2, 4.10, 11)", "clause 11", "clause 4.10", "clause 4.2", "clause 11")]
    [InlineData(" (clauses 3; 4, second part)", "clause 4, second part", "clause 3")]
    [InlineData(" (clause 3; Schedule)", "Schedule", "clause 3")]
    public void Clauses_are_cited_once_each_and_in_order(string cited, params string[] clauses) =>
        Assert.Equal(cited, Citations.Of(clauses.Select(clause => new Excerpt("", clause, ""))));
}
