namespace Apparat.Tests;

/// <summary>How one proposal or objection moves the learned reader's answers on the <see cref="Rowers"/>.</summary>
public sealed class RowArbiterFacts
{
    private static readonly ImportedDocument Document = Rowers.Read(Rowers.Text());
    private static readonly PassageIndex Passages = new(Document);

    [Theory]
    [InlineData(ProposedReading.Even, "9")]
    [InlineData(ProposedReading.Framed, "9")]
    [InlineData(ProposedReading.Outright, "11")]
    [InlineData(ProposedReading.Plain, "11")]
    public void A_sure_answer_gives_way_only_to_what_a_sentence_says_outright(double chance, string winner)
    {
        var fact = Arbiter(new Witness(RuleQuestion.BoardSize, "11", chance))[RuleQuestion.BoardSize];

        Assert.Equal(winner, fact.Answer.Value.Text);
        Assert.Contains(fact.Others, other => other.Value.Text == (winner == "9" ? "11" : "9"));
    }

    [Fact]
    public void The_order_of_the_readers_changes_no_answer()
    {
        Witness[] readers =
        [
            new(RuleQuestion.BoardSize, "11", ProposedReading.Outright),
            new(RuleQuestion.BoardSize, "13", ProposedReading.Named),
        ];

        Assert.Equal("13", Arbiter(readers)[RuleQuestion.BoardSize].Answer.Value.Text);
        Assert.Equal("13", Arbiter(readers[1], readers[0])[RuleQuestion.BoardSize].Answer.Value.Text);
    }

    [Fact]
    public void A_proposal_that_any_reader_rules_out_cannot_win()
    {
        var fact = Arbiter(new Witness(RuleQuestion.BoardSize, "11", ProposedReading.Plain), new Objector())[RuleQuestion.BoardSize];

        Assert.Equal((true, Trust.Guess), (fact.Answer.Value.IsSilent, fact.Trust));
    }

    [Fact]
    public void The_faintest_proposal_keeps_a_silence_from_being_sure()
    {
        var doubted = Arbiter(new Witness(RuleQuestion.ExpelledBy, "board", ProposedReading.Even))[RuleQuestion.ExpelledBy];

        Assert.Equal(Trust.Sure, Arbiter()[RuleQuestion.ExpelledBy].Trust);
        Assert.Equal((true, Trust.Guess, "1"), (doubted.Answer.Value.IsSilent, doubted.Trust, doubted.Passages[0].Id));
    }

    private static RowArbiter Arbiter(params IWitness[] witnesses) =>
        new(new(Document, Document.ReadQuestions(null, CancellationToken.None), Passages), witnesses);

    private sealed class Witness(RuleQuestion question, string answer, double chance) : IWitness
    {
        public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) =>
            likeliest.Question == question ? [new(question, new(AnswerParser.Of(question, answer), [Passages[0]]), chance)] : [];
    }

    private sealed class Objector : IWitness
    {
        public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) => [];

        public bool RulesOut(ProposedReading proposal) => proposal.Sentence is not null;
    }
}
