namespace Apparat.Tests.ByLaws;

public class QuestionReaderFacts
{
    private static readonly SourceSentence[] Choir =
    [
        new("Membership is open to anyone who pays the annual subscription.", ["Members"]),
        new("The Committee may expel a member by a two-thirds vote.", ["Members"]),
        new("The Committee shall consist of the President, the Secretary, the Treasurer and four other members.", ["The Committee"]),
        new("The Committee shall be elected by the members at the Annual General Meeting for a term of two years.", ["The Committee"]),
        new("The Committee may fill a casual vacancy until the next Annual General Meeting.", ["The Committee"]),
        new("The quorum for a meeting of the Committee is three.", ["The Committee"]),
        new("The President shall chair all meetings of the Committee.", ["The Committee"]),
        new("Members shall be given at least three weeks' notice of the Annual General Meeting.", ["General meetings"]),
        new("The quorum at a general meeting is twenty members or 10% of the members, whichever is less.", ["General meetings"]),
        new("A special general meeting shall be called on the written request of twelve members.", ["General meetings"]),
        new("These rules may be amended by three quarters of the members voting at a general meeting.", ["Amendments"]),
    ];

    private static readonly LearnedReading Page = Read(Choir);

    private static LearnedReading Read(SourceSentence[] sentences, RoleNames? names = null, CancellationToken cancel = default) =>
        QuestionReader.Read(sentences, ByLawReader.Read(sentences), names, cancel);

    private static AnswerOption Best(LearnedReading page, string id) => page.Answers.Single(a => a.Question.Id == id).Best;

    [Fact]
    public void It_finds_who_is_who() => Assert.Equal(new("Committee", "Members", "President"), Page.Names);

    [Theory]
    [InlineData("admitted_by", "automatic", 0)]
    [InlineData("expelled_by", "board", 1)]
    [InlineData("board_size", "7", 2)]
    [InlineData("board_chosen_by", "members", 3)]
    [InlineData("board_term", "24", 3)]
    [InlineData("vacancy_filled_by", "board", 4)]
    [InlineData("board_quorum", "3", 5)]
    [InlineData("notice_days", "21", 7)]
    [InlineData("members_quorum", "min(20,10%)", 8)]
    [InlineData("members_call_meeting", "12", 9)]
    [InlineData("members_amend", "3/4", 10)]
    [InlineData("board_amends", "silent", null)]
    [InlineData("appeal_to", "silent", null)]
    [InlineData("proxies", "silent", null)]
    public void An_answer_comes_with_the_sentence_that_gives_it(string id, string answer, int? sentence) =>
        Assert.Equal((answer, sentence), (Best(Page, id).Answer.Text, Best(Page, id).Sentence));

    // The weights fit only the features that they were trained with. If this changes, train again: docs/development/training.md.
    [Fact]
    public void Its_probabilities_are_the_same_on_every_machine() =>
        Golden.Holds(
            string.Concat(Page.Answers.Select(a => $"{a.Question.Id} {a.Best.Answer} {a.Best.Probability:R} {a.IsSure}\n")),
            "tests",
            "Apparat.Tests.ByLaws",
            "ByLaws",
            "probabilities.txt"
        );

    [Fact]
    public void Names_from_the_user_decide_whose_power_it_is()
    {
        SourceSentence[] rules = [.. Choir[7..10], new("The Wheelhouse may amend these rules by a two-thirds vote.", ["Amendments"])];
        Assert.Equal("2/3", Best(Read(rules, new("Wheelhouse", "Members", "Chair")), "board_amends").Answer.Text);
        Assert.NotEqual("2/3", Best(Read(rules, new("Board", "Wheelhouse", "Chair")), "board_amends").Answer.Text);
    }

    [Theory]
    [InlineData]
    [InlineData("")]
    [InlineData("The", ", , :", "3 out of", "0 days of 7/0 by (")]
    public void Text_without_rules_gives_no_sure_power(params string[] sentences)
    {
        var page = Read([.. sentences.Select(text => new SourceSentence(text, []))]);
        Assert.Equal(RuleQuestion.All, page.Answers.Select(a => a.Question));
        Assert.DoesNotContain(page.Answers, a => a.IsSure && !a.Best.Answer.IsSilent && a.Question.Id != "has_members");
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Its_cost_grows_in_step_with_the_document()
    {
        Assert.InRange(Allocated(400), 0, 12 * Allocated(40));

        static long Allocated(int copies)
        {
            SourceSentence[] sentences = [.. Enumerable.Repeat(Choir, copies).SelectMany(copy => copy)];
            var (reading, before) = (ByLawReader.Read(sentences), GC.GetAllocatedBytesForCurrentThread());
            QuestionReader.Read(sentences, reading, null, default);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    [Fact]
    public void It_can_be_cancelled() => Assert.Throws<OperationCanceledException>(() => Read(Choir, cancel: new(canceled: true)));

    [Theory]
    [InlineData("expelled_by", "Board + members", "members+board")]
    [InlineData("expelled_by", "automatic", null)]
    [InlineData("members_amend", "66.7%", "2/3")]
    [InlineData("members_amend", "75%", "3/4")]
    [InlineData("members_amend", "51%", "majority")]
    [InlineData("members_amend", "4/3", null)]
    [InlineData("members_quorum", "min(10%, 20)", "min(20,10%)")]
    [InlineData("board_size", "3-", "3-")]
    [InlineData("board_size", "9-3", null)]
    public void An_answer_has_one_spelling(string id, string typed, string? spelt) =>
        Assert.Equal(spelt, CanonicalAnswer.Parse(RuleQuestion.Find(id)!.Value, typed)?.Text);
}
