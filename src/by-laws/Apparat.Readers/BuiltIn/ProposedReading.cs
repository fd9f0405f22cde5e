namespace Apparat.Readers;

/// <summary>One reader's reading of a rule that the page asks for. The <see cref="RowArbiter"/> makes rows of the one that wins.</summary>
/// <param name="Question">Which rule it is.</param>
/// <param name="Answer">What it says, with its sentences.</param>
/// <param name="Chance">How likely it is by that reader alone. The learned reader's is its calibrated <see cref="AnswerOption.Weight"/>. The others' are set.</param>
internal sealed record ProposedReading(RuleQuestion Question, PageAnswer Answer, double Chance)
{
    /// <summary>It moves no answer, but keeps silence from being sure.</summary>
    public const double Even = 0.5;

    /// <summary>A frame has read it against a weak answer. It wins unless the learned reader finds it far less likely than that.</summary>
    public const double Framed = 0.9;

    /// <summary>A sentence states what the learned reader has only inferred.</summary>
    public const double Outright = 0.995;

    /// <summary>A sentence names the chooser.</summary>
    public const double Named = 0.9999;

    /// <summary>A sentence says it in words that leave no other reading.</summary>
    public const double Plain = 0.999999;

    /// <summary>From here on, a weak sign is no reason to drop a proposal.</summary>
    private const double Likely = 0.8;

    /// <summary>What it would be marked as if no reader disagreed.</summary>
    public Certainty Certainty { get; init; }

    /// <inheritdoc cref="PageFact.Trust"/>
    public Trust Trust { get; init; }

    /// <summary>The rows that say more than its short answer can, such as who else has the same power.</summary>
    public ImmutableArray<Row> Details { get; init; } = [];

    public CanonicalAnswer Value => Answer.Value;

    /// <summary>The deciding one; null if it cites none.</summary>
    public Passage? Sentence => Answer.Passages.FirstOrDefault();

    public string Gist => AnswerParser.Gist(Question, Value);

    public bool LeavesNothingToAsk => Chance >= Plain;

    public bool IsWeak => Certainty == Certainty.PleaseCheck && Math.Max(Chance, Answer.Probability) < Likely;

    /// <summary>Another reading of the same rule.</summary>
    public ProposedReading Against(PageAnswer other, double chance, bool isSure = false) =>
        new(Question, other, chance) { Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck };

    /// <summary>The proposal with another answer. A sure power stays sure if only its figure differs.</summary>
    public ProposedReading Refined(PageAnswer other, double chance) =>
        Against(other, chance) with
        {
            Trust = AnswerParser.Gist(Question, other.Value) == Gist ? Trust : Trust.Guess,
        };

    /// <summary>Whether it rests only on sentences of some sort.</summary>
    public bool RestsOn(Func<string, bool> isOfSort) => Answer.Passages is [_, ..] all && all.All(sentence => isOfSort(sentence.Id));
}
