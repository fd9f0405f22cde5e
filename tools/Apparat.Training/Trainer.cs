namespace Apparat.Training;

/// <summary>Trains the four steps of <see cref="QuestionReader"/>, one after the other.</summary>
internal sealed class Trainer(IReadOnlyList<LabelledDocument> documents, TextWriter log)
{
    /// <summary>At most this share of the sure answers is wrong in cross-validation, which flatters a little.</summary>
    private const double SureButWrong = 0.025;

    private static readonly Folds Folds = new(10);
    private static readonly int[] Questions = [.. Enumerable.Range(0, RuleQuestion.All.Length)];

    /// <summary>The model, and for each document the answers of a model that never saw it.</summary>
    public (ReaderModel Model, QuestionReading[][] HeldOut) Train()
    {
        var (naming, terms, doubts) = LearnNames();
        var (ranking, choosings) = LearnRanks(terms);
        var (choosing, options) = LearnChoices(choosings);
        var (weighing, answers) = LearnWeighing(choosings, options, doubts);
        var sureFrom = new ConfidenceThresholds(
            Lowest(answers, Questions[..RuleQuestion.Main], from => new(from, 1)),
            Lowest(answers, Questions[RuleQuestion.Main..], from => new(1, from))
        );
        return (
            new(naming, ranking, choosing, weighing, sureFrom),
            [.. answers.Select(own => Array.ConvertAll(Questions, q => own[q] with { SureFrom = sureFrom.For(q, own[q].Best.Answer) }))]
        );
    }

    private (Weights, DocumentTerms[], double[] Doubts) LearnNames()
    {
        log.WriteLine($"Learning who is who from {documents.Count} documents.");
        var learner = new Softmax(new(Passes: 10, Rate: 0.3f, Damping: 0.5f));
        var prepared = documents
            .Select(
                (document, d) =>
                {
                    var naming = new RoleNamingStep(document.Sentences, document.Reading);
                    var board = learner.Add(d, naming.Boards, body => IsCalled(body, document.Names.GetValueOrDefault("board_name")));
                    var chair = learner.Add(d, naming.Chairs, body => IsCalled(body, document.Names.GetValueOrDefault("chair_name")));
                    return (document, naming, board, chair);
                }
            )
            .ToList();
        var (weights, heldOut) = learner.Learn(Folds);
        return (
            weights,
            [
                .. prepared.Select(p =>
                {
                    var names = new RoleNames(Best(p.naming.Boards, p.board), p.naming.Members[0], Best(p.naming.Chairs, p.chair));
                    return new DocumentTerms(p.document.Sentences, p.document.Reading, names, default);
                }),
            ],
            [.. prepared.Select(p => 1 - heldOut[p.board].Max())]
        );

        string Best(ModelCandidate<Body>[] bodies, int example) => bodies.Zip(heldOut[example]).MaxBy(b => b.Second).First.Value.Name;
    }

    private static double IsCalled(Body body, string? label) =>
        body.Also.Prepend(body.Name).Select(BodyDirectory.KeyOf).Intersect(label?.Split('|').Select(BodyDirectory.KeyOf) ?? []).Any()
            ? 1
            : 0;

    private (Weights, AnswerChoosingStep[]) LearnRanks(DocumentTerms[] terms)
    {
        log.WriteLine($"Learning to rank {terms.Sum(t => t.Passages.Length)} sentences.");
        var families = Questions.GroupBy(q => RuleQuestion.All[q].Topic).Where(g => g.Count() > 1).Select(g => g.ToArray());
        var learner = new Ranker(new(Passes: 4, Rate: 0.1f, Damping: 0.1f), Questions.Length, [.. families]);
        foreach (var (d, document) in terms.Index())
        {
            // Where a stated answer's sentence was not found, no sentence is known to be the wrong one.
            learner.Add(
                d,
                document.Passages.Select(passage => SentenceFeatures.SignsOf(passage, document)),
                isKnown: q => documents[d].Labels[q] is { Sentences.Length: > 0 } or { IsStated: false },
                (q, sentence) => documents[d].Labels[q]?.Sentences.Contains(sentence) == true
            );
        }
        var (weights, heldOut) = learner.Learn(Folds, leastWeight: 0.04, grain: 4);
        return (weights, [.. terms.Select((document, d) => new AnswerChoosingStep(document, [.. heldOut[d]]))]);
    }

    private (Weights, AnswerOption[][][]) LearnChoices(AnswerChoosingStep[] choosings)
    {
        log.WriteLine("Learning to choose answers.");
        var learner = new Softmax(new(Passes: 6, Rate: 0.1f, Damping: 0.3f));
        var examples = Each(
            (d, q) =>
            {
                var choices = choosings[d].For(q);
                return (
                    Number: learner.Add(d, choices, proposal => Credit(documents[d].Labels[q], proposal)),
                    Proposals: choices.ConvertAll(c => c.Value)
                );
            }
        );
        var (weights, heldOut) = learner.Learn(Folds, least: 0.016);
        return (weights, Each((d, q) => AnswerWeighingStep.Merge(examples[d][q].Proposals, heldOut[examples[d][q].Number])));
    }

    // The right answer from another sentence than the labelled one may be right by luck.
    private static double Credit(Label? label, ProposedAnswer proposal) =>
        label is null || !label.Answers.Contains(proposal.Answer) ? 0
        : proposal.Answer.IsSilent || label.Sentences.Contains(proposal.Sentence ?? -1) ? 1
        : 0.3;

    private (Weights, QuestionReading[][]) LearnWeighing(AnswerChoosingStep[] choosings, AnswerOption[][][] options, double[] doubts)
    {
        log.WriteLine("Learning how sure to be.");
        var learner = new Softmax(new(Passes: 6, Rate: 0.1f, Damping: 1f));
        var examples = Each(
            (d, q) =>
            {
                var (choices, right) = (AnswerWeighingStep.For(q, options[d], choosings[d], doubts[d]), documents[d].Labels[q]?.Answers);
                var isMissing = right is not null && !options[d][q].Any(o => right.Contains(o.Answer));
                return (
                    Number: learner.Add(d, choices, option =>
                        (option is null ? isMissing : right?.Contains(option.Answer) == true) ? 1 : 0
                    ),
                    Choices: choices
                );
            }
        );
        var (weights, heldOut) = learner.Learn(Folds);
        return (
            weights,
            Each((d, q) => QuestionReader.Conclude(q, examples[d][q].Choices, heldOut[examples[d][q].Number], choosings[d], new(1, 1)))
        );
    }

    // The lowest threshold, in steps of a tenth of a percentage point, at which few enough of the sure answers are wrong. With few
    // documents the fixed thresholds alone let too many through, and then it is the one with the smallest share.
    private double Lowest(QuestionReading[][] answers, int[] questions, Func<double, ConfidenceThresholds> thresholds)
    {
        var judged = documents
            .SelectMany((document, d) => questions.Select(q => (Question: q, answers[d][q].Best, Label: document.Labels[q])))
            .Where(a => a.Label is not null)
            .ToList();
        return Enumerable
            .Range(500, 501)
            .Select(thousandths => thousandths / 1000.0)
            .MinBy(from => Math.Max(SureButWrong, ShareWrong(thresholds(from))));

        double ShareWrong(ConfidenceThresholds from) =>
            judged.FindAll(a => a.Best.Probability >= from.For(a.Question, a.Best.Answer)) is [_, ..] sure
                ? sure.Count(a => !a.Label!.Answers.Contains(a.Best.Answer)) / (double)sure.Count
                : 0;
    }

    private T[][] Each<T>(Func<int, int, T> make) => [.. documents.Select((_, d) => Array.ConvertAll(Questions, q => make(d, q)))];
}
