namespace Apparat.Sentences;

/// <summary>What the learned reader makes of a document.</summary>
/// <param name="Names">Who is who, as the answers take it.</param>
/// <param name="Answers">One for each <see cref="RuleQuestion"/>, in their order.</param>
internal sealed record LearnedReading(RoleNames Names, ImmutableArray<QuestionReading> Answers)
{
    /// <summary>One for each of <see cref="LoopholeScorer.All"/>, in that order.</summary>
    public ImmutableArray<LoopholeReading> Loopholes { get; init; } = [];

    /// <summary>The names that the board may have, the likeliest first.</summary>
    public ImmutableArray<string> BoardNames { get; init; } = [];

    /// <summary>The names that the members may have, the likeliest first.</summary>
    public ImmutableArray<string> MemberNames { get; init; } = [];

    /// <summary>The names that the chair may have, the likeliest first.</summary>
    public ImmutableArray<string> ChairNames { get; init; } = [];

    /// <summary>Whether no other name comes close for the board, and the document names a likely chair.</summary>
    public bool IsSureOfNames { get; init; }
}

/// <summary>What a document calls its main governing body ("Officers" if only they govern), its voting members and its highest officer.</summary>
internal sealed record RoleNames(string Board, string Members, string Chair);

/// <summary>The possible answers to one question.</summary>
/// <param name="Options">At least one; the best guess first. Their probabilities are calibrated, and add up to at most 1.</param>
/// <param name="Sentences">The sentences most likely to decide it, by index and the likeliest first, also if the likeliest answer is silence.</param>
/// <param name="SureFrom">The probability from which something counts as sure.</param>
internal sealed record QuestionReading(
    RuleQuestion Question,
    ImmutableArray<AnswerOption> Options,
    ImmutableArray<int> Sentences,
    double SureFrom
)
{
    /// <summary>The best sentences one by one: what each would answer alone, and how likely it is to bear on the question, whatever the others say.</summary>
    public ImmutableArray<AnswerOption> BySentence { get; init; } = [];

    public AnswerOption Best => Options[0];

    public bool IsSure => Best.Probability >= SureFrom;

    /// <summary>The chance that the true answer is of some sort: a power can be sure while its majority is not.</summary>
    public double ProbabilityThat(Func<CanonicalAnswer, bool> holds) => Options.Where(o => holds(o.Answer)).Sum(o => o.Probability);
}

/// <summary>A possible answer.</summary>
/// <param name="Probability">How likely it is.</param>
/// <param name="Sentence">The index of the sentence that gives it; null for silence, and for what only the whole document shows.</param>
internal sealed record AnswerOption(CanonicalAnswer Answer, double Probability, int? Sentence)
{
    /// <summary>The part of its probability that comes from other sentences than that one.</summary>
    public double FromOthers { get; init; }

    /// <summary>The probability by which the answers are ranked. In a close call a rule goes before silence, since its clause shows at a glance whether it is right.</summary>
    public double Weight => Probability * (Answer.IsSilent ? 0.75 : 1);
}
