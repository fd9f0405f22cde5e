namespace Apparat.Training.Chains;

/// <summary>Fits the four steps of <see cref="ClauseModel"/>. Each learns from what the one before says of texts that it never saw.</summary>
/// <param name="real">Whole by-laws.</param>
/// <param name="invented">Typed rules and single sentences.</param>
/// <param name="folds">For the cross-validation.</param>
internal sealed class ChainTrainer(List<LabelledChain> real, List<LabelledChain> invented, Folds folds)
{
    // Smaller weights are left out, and the others rounded, to keep the first download of the web site small.
    private const double LeastForFinding = 0.07;
    private const double LeastForRanking = 0.1;
    private const double LeastForAnswering = 0.05;
    private const int Grain = 8;
    private const double CreditOfSecondAnswer = 0.3;

    private readonly List<LabelledChain> _all = [.. real, .. invented];

    /// <summary>The answers that a model gave for documents that it never saw.</summary>
    public List<(ClauseTopic Topic, TopicLabel Label, ClauseAnswer Given)> HeldOut { get; } = [];

    public ClauseModel Train()
    {
        var (finding, bearing) = LearnFinding();
        var read = Cores.Map(_all.Index(), (one, _) => one.Item.Read(Found(one.Item, [.. bearing[one.Index]])), TextWriter.Null);
        var (ranking, scores) = LearnRanking(read.Select(one => (one.Text, one.Signs)));
        var features = read.Select((one, at) => new AnswerFeatures(new(one.Text, [.. scores[at]]), one.Linked)).ToList();
        return new(finding, ranking, LearnAnswering(features), LearnNaming(features));
    }

    private static IEnumerable<int> Found(LabelledChain text, double[][] scores) =>
        ClauseFinder.Pick(text.Sentences, (index, _) => scores[index][0]).Select(clause => clause.Index);

    private (Weights, ILookup<int, double[]>) LearnFinding()
    {
        var learner = new Ranker(new(Passes: 6, Rate: 0.09f, Damping: 0.1f), width: 1, families: []);
        foreach (var (at, text) in _all.Index())
            learner.Add(
                at,
                text.Sentences.Select((_, index) => new CandidateClause(text.Sentences, index).Describe()),
                _ => true,
                (_, index) => text.Bearing.Contains(index)
            );
        return learner.Learn(folds, LeastForFinding, Grain);
    }

    private (Weights, ILookup<int, double[]>) LearnRanking(IEnumerable<(ResolvedText Text, ClauseFeatures Signs)> read)
    {
        var columns = ClauseScores.Columns;
        var learner = new Ranker(
            new(Passes: 6, Rate: 0.03f, Damping: 0.1f),
            columns.Count,
            [.. columns.Index().GroupBy(one => one.Item.Topic, (_, own) => own.Select(one => one.Index).ToArray())]
        );
        foreach (var (at, (text, signs)) in read.Index())
        {
            var labels = _all[at].Labels;
            learner.Add(
                at,
                text.Sentences.Select(signs.Of),
                column => _all[at].Knows(columns[column].Topic, columns[column].Answer),
                (column, place) =>
                    labels.TryGetValue(columns[column].Topic, out var label)
                    && label.Sentences.Contains(text.Sentences[place].Index)
                    && (columns[column].Answer is not { } answer || label.Answers.FirstOrDefault() == answer)
            );
        }
        return learner.Learn(folds, LeastForRanking, Grain);
    }

    private Weights LearnAnswering(List<AnswerFeatures> features)
    {
        var learner = new Softmax(new(Passes: 20, Rate: 0.06f, Damping: 1));
        var examples = _all.SelectMany(
                (text, at) =>
                    text
                        .Labels.Where(one => text.TeachesAnswers && one.Value.Answers is not [])
                        .Select(one => (Text: at, Topic: one.Key, Label: one.Value))
            )
            .ToList();
        foreach (var (at, topic, label) in examples)
            learner.Add(at, features[at].Answers(topic), answer => answer == label.Answers[0] ? 1
                : label.Answers.Contains(answer) ? CreditOfSecondAnswer
                : 0);
        var (weights, chances) = learner.Learn(folds, LeastForAnswering);
        HeldOut.AddRange(
            examples
                .TakeWhile(one => one.Text < real.Count)
                .Zip(chances, (one, own) => (one.Topic, one.Label, ClauseScores.AnswersOn(one.Topic)[Array.IndexOf(own, own.Max())]))
        );
        return weights;
    }

    private Weights LearnNaming(List<AnswerFeatures> features)
    {
        var learner = new Softmax(new(Passes: 10, Rate: 0.2f, Damping: 1));
        foreach (var (at, text) in _all.Index())
        foreach (var (topic, label) in text.Labels)
        {
            if (
                label is { Body: { } name, Answers: [not ClauseAnswer.Silent and var answer, ..] }
                && features[at].Bodies(topic, answer) is [_, ..] bodies
            )
                learner.Add(at, bodies, body => name.Split('|').Max(one => Likeness(body, one)));
        }
        return learner.Learn(folds).Weights;
    }

    private static double Likeness(NamedBody body, string labelled) =>
        BodyRegister.NameOf(labelled) is { } name
            ? body.Names.Max(own =>
                own.Key == name.Key ? 1
                : own.Head == name.Head ? CreditOfSecondAnswer
                : 0
            )
            : 0;
}
