namespace Apparat.Training.Essays;

/// <summary>Trains the judge of the essay check on sentences that are labelled as wholes.</summary>
internal static class JudgeTrainer
{
    // About this share of sentences has an error that the record cannot show.
    private const double Unexplained = 0.25;

    // To call a sentence of a real text wrong is the worst fault.
    private const double OfProse = 3;

    private const double Half = 0.5;

    // Many wordings were taken from the training essays, so a new essay fits the record less well than they do.
    // They are therefore also read against these shares of the true and the false wordings, drawn at random.
    private static readonly (double OfTrue, double OfFalse)[] Shares = [(0.35, 0.35), (Half, Half), (1, 0.35), (1, 1)];

    /// <summary>
    /// Gives the finder a new judge. Whom a pronoun is taken to mean depends on the errors. So each
    /// reading uses the judge that was learned from those before it.
    /// </summary>
    /// <param name="finder">Reads the texts.</param>
    /// <param name="essays">Essays with errors.</param>
    /// <param name="prose">Real texts without errors, which show how a true sentence can resemble a false one.</param>
    public static void Train(ClauseFactChecker finder, List<LabelledEssay> essays, List<LabelledEssay> prose)
    {
        var none = new ErrorNeuralNetwork(new() { [ErrorNeuralNetwork.Bias] = [1], [ErrorNeuralNetwork.Output] = [-10] });
        var random = new Random(1);
        List<ReadSentence> invented = [];
        List<ReadSentence> real = [];
        finder.Judge = none;
        foreach (var (ofTrue, ofFalse) in Shares)
        {
            var thinned = finder.WithWordings(isTrue => random.NextDouble() < (isTrue ? ofTrue : ofFalse));
            invented.AddRange(Read(thinned, essays));
            real.AddRange(Read(thinned, prose));
            // The wordings that were left out are short sentences of known truth, each very near to an error or to a fact.
            if (ofTrue == Half)
            {
                invented.AddRange(Read(thinned, LeftOut(finder, thinned, areTrue: false)));
                real.AddRange(Read(thinned, LeftOut(finder, thinned, areTrue: true)));
            }
            finder.Judge = Errors(invented, real);
        }
    }

    public static List<ReadSentence> Read(ClauseFactChecker finder, IEnumerable<LabelledEssay> essays) =>
        [.. essays.SelectMany(e => e.Read(finder))];

    private static IEnumerable<LabelledEssay> LeftOut(ClauseFactChecker whole, ClauseFactChecker thinned, bool areTrue) =>
        from wording in whole.Wordings(areTrue).Except(thinned.Wordings(areTrue))
        select new LabelledEssay(wording, [($"{string.Concat(wording.Split('[', ']'))}.", areTrue ? "right" : "wrong")]);

    private static ErrorNeuralNetwork Errors(List<ReadSentence> essays, List<ReadSentence> prose) =>
        Perceptron.Fit([
            .. essays.Where(IsForTheJudge).Select(s => new Bag(SuspicionsOf(s), s.Label == "wrong") { Unexplained = Unexplained }),
            .. prose.Where(IsForTheJudge).Select(s => new Bag(SuspicionsOf(s), HasCase: false, OfProse)),
        ]);

    // An error that was looked up needs no suspicion to take the blame.
    private static bool IsForTheJudge(ReadSentence sentence) =>
        sentence.Checked.IsAsserted && !sentence.Checked.Findings.Any(f => f is { Truth: Truth.Fails, Signs: null });

    private static List<NamedFeatures> SuspicionsOf(ReadSentence sentence) =>
        [.. sentence.Checked.Findings.Select(f => f.Signs).OfType<NamedFeatures>()];
}
