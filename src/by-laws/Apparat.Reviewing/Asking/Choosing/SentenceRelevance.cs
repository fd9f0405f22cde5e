namespace Apparat.Reviewing.Asking;

/// <summary>How likely each sentence is the one that answers a question, and how likely none does.</summary>
/// <param name="Sentences">By the index of the sentence.</param>
/// <param name="Silence">That none does.</param>
internal sealed record SentenceRelevance(double[] Sentences, double Silence)
{
    /// <summary>The probability from which a sentence is taken to be on the question, whatever its words are.</summary>
    public const double Likely = 0.3;

    /// <summary>The probability from which a sentence with a telling word of the question cannot be passed over.</summary>
    public const double Possible = 0.02;

    /// <summary>The relevance of a sentence that is at least a quarter as likely as the best.</summary>
    public const double Close = 0.7;

    /// <summary>The same on the scale of the search, where the closest sentence has 1. The fourth root spreads them about as widely.</summary>
    public double[] Relevance { get; } =
        Sentences.DefaultIfEmpty().Max() is > 0 and var best ? Array.ConvertAll(Sentences, p => Math.Sqrt(Math.Sqrt(p / best))) : Sentences;

    public double this[RuleSentence sentence] => Sentences[sentence.Index];

    /// <summary>Gives every other sentence a probability of 0.</summary>
    /// <param name="choices">Those of <see cref="RelevanceFeatures.Choices"/>.</param>
    /// <param name="probabilities">One for each of them.</param>
    /// <param name="rules">The document.</param>
    public static SentenceRelevance Of(IEnumerable<RuleSentence?> choices, double[] probabilities, RuleIndex rules)
    {
        var sentences = new double[rules.All.Length];
        foreach (var (choice, probability) in choices.Zip(probabilities).SkipLast(1))
            sentences[choice!.Index] = probability;
        return new(sentences, probabilities[^1]);
    }
}
