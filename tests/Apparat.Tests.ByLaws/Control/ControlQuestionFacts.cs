using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>How QuestionWriter and DeciderMenu word a question, and what they take from a draft.</summary>
public sealed class ControlQuestionFacts
{
    private const string Mixed = $"{FiveElected}; 2 by the Guild";

    [Fact]
    public void Each_menu_offers_the_usual_answers()
    {
        var deciders = new[] { "amend", "remove", "nominate", "admit", "vacancy", "call", "expel", "appeal", "add" };
        MissingRow[] rows =
        [
            Missing("board size", RowTopic.Size),
            Missing("guild size", RowTopic.Size),
            Missing("board seats", RowTopic.Seats),
            Missing("chair seats", RowTopic.Seats),
            Missing("guild seats", RowTopic.Seats),
            .. deciders.Select(id => Missing($"members {id}-by", RowTopic.Deciders, id)),
            .. Organisation.Discretionary.Select(id => Missing($"board {id}-free", RowTopic.Free, id)),
            Missing("automatic admit-free", RowTopic.Free, "admit"),
            Missing("members remove-of", RowTopic.Scope, "remove"),
            Missing("board amend-needs", RowTopic.Consent, "amend"),
            Missing("members meets", RowTopic.Interval),
            Missing("members request", RowTopic.Request),
            Missing("members call-within", RowTopic.Within, "call"),
            Missing("members amend", RowTopic.Majority, "amend"),
            Missing("members quorum", RowTopic.Quorum),
            Missing("annual quorum", RowTopic.Quorum),
            Missing("board quorum", RowTopic.Quorum),
            Missing("members amend-at", RowTopic.Occasion, "amend"),
            Missing("special notice", RowTopic.Notice, "amend"),
            Missing("members wait", RowTopic.Wait),
            Missing("board term", RowTopic.Term),
            Missing("board method", RowTopic.Method),
        ];
        var questions = rows.Select(Writer(TypedRulebook.Of("")).Ask).ToList();
        var menus = questions.Select(question => $"{question.Text}\n{string.Concat(question.Choices.Select(one => $"  {Told(one)}\n"))}");

        Golden.Holds(string.Concat(menus), "tests", "Cases", "control", "questions.txt");
        Assert.All(questions.SelectMany(question => question.Choices).SelectMany(choice => choice.Rules), rule =>
            Assert.NotNull(TypedRulebook.Read(rule).Value)
        );
    }

    [Fact]
    public void One_person_has_a_term_of_office() =>
        Assert.Equal("How long is a term of the Chair?", Writer(TypedRulebook.Of("")).Ask(Missing("chair term", RowTopic.Term)).Text);

    [Theory]
    [InlineData("board term=1 year|board size=11", "board size", "Size", "", "11 seats: board size=11@2")]
    [InlineData("notice=7 days|quorum=12", "members quorum", "Quorum", "", "12 members: members quorum=12 members@2")]
    [InlineData("amend-by=members or board", "board amend-free", "Free", "amend", "Yes: board amend-free=yes@1")]
    [InlineData("amend-by=members", "board amend-free", "Free", "amend", "Yes: board amend-free=yes")]
    [InlineData("call-by=members", "members call-by", "Deciders", "call", "Yes: call-by=members@1")]
    [InlineData("call-by=members", "members call-within", "Within", "call", "The rules do not say: members call-within=none")]
    [InlineData(Yearly, "board seats", "Seats", "", "The members: board seats=the rest by members@1")]
    [InlineData("board seats=5 by the Guild", "board seats", "Seats", "", "5 by the Guild: board seats=5 by the Guild@1")]
    public void The_first_choice_follows_the_draft(string draft, string key, string topic, string id, string choice) =>
        Assert.Equal(choice, Told(Writer(TypedRulebook.Of(draft)).Ask(Missing(key, Enum.Parse<RowTopic>(topic), id)).Choices[0]));

    [Theory]
    [InlineData("board size=5", "board size", "Size", "", "clause 1")]
    [InlineData("", "board size", "Size", "", "on size")]
    [InlineData("", "special notice", "Notice", "amend", "on notice")]
    [InlineData("", "board amend-free", "Free", "amend", "on amend")]
    [InlineData(Yearly, "board seats", "Seats", "", "clause 1, on seats")]
    [InlineData("amend-by=members or board", "members amend-by", "Deciders", "amend", "clause 1, on amend")]
    public void A_question_quotes_its_draft_or_sentences_on_its_subject(string draft, string key, string topic, string id, string quoted)
    {
        var question = Writer(TypedRulebook.Of(draft)).Ask(Missing(key, Enum.Parse<RowTopic>(topic), id));

        Assert.Equal(quoted, string.Join(", ", question.Clauses.Select(clause => clause.Citation)));
    }

    [Theory]
    [InlineData("guild or synod", "Only the Guild: vacancy-by=guild@1")]
    [InlineData("chair", "The rules do not say: vacancy-by=nobody")]
    public void A_menu_ends_with_one_drafted_body_that_it_lacks(string bodies, string last)
    {
        var draft = TypedRulebook.Of($"vacancy-by={bodies}");
        Row[] names = [new BodyRow("guild", "Guild"), new BodyRow("synod", "Synod"), new BodyRow("chair", "Chair")];
        var menu = new DeciderMenu(Organise(Mixed), draft with { Rows = [.. draft.Rows, .. names] }, RuleIds.Vacancy);

        Assert.Equal(last, Told(menu.Ask().Choices[^1]));
    }

    private static MissingRow Missing(string key, RowTopic topic, string decision = "") => new(RuleKey.Parse(key)!, topic, decision);

    private static QuestionWriter Writer(Rulebook draft) =>
        new(Organise(Mixed), new(draft, new(), CancellationToken.None), key => [new(key.Id, $"on {key.Id}", "")]);

    private static string Told(ControlChoice choice) => $"{choice.Label}: {string.Join(", ", choice.Rules)}";
}
