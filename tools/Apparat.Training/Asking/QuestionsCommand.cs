using Apparat.ByLaws.Questions.Model;
using Apparat.Reviewing.Asking;

namespace Apparat.Training.Asking;

/// <summary>Trains the two models of <see cref="Answerer"/>, saves them, and prints how they do on documents that they have not seen.</summary>
internal static class QuestionsCommand
{
    // The right verdict from another sentence than the labelled one may be right by luck.
    private const double ByLuck = 0.2;
    private const double LeastWeight = 0.04;

    private static readonly Folds Folds = new(10);

    public static int Run(string[] args, TextWriter output, TextWriter log) => TrainCommand.RunWith(Train, args, output, log);

    public static void Train(string weights, DocumentFolder[] folders, TextWriter output, TextWriter log)
    {
        var documents = folders.SelectMany(folder => LabelledQuestion.In(folder, log)).ToList();
        if (documents.Count < TrainCommand.LeastDocuments)
            throw new InputException($"Training needs questions on {TrainCommand.LeastDocuments} documents, and found {documents.Count}.");
        var questions = documents.SelectMany((own, document) => own.Select(question => (document, question))).ToList();
        log.WriteLine($"Learning from {questions.Count} questions.");
        var (ranking, ranked) = LearnRanks(questions);
        var (choosing, answers) = LearnChoices(ranked);
        WeightSet.Questions.Save(weights, new AskModel(ranking, choosing).Write, folders, documents.Count);
        output.WriteLine($"Cross-validation on {documents.Count} documents.");
        Score([.. ranked.Select(one => one.Question).Zip(answers)], output);
    }

    // Each question gets its ranks from a model that never saw its document.
    private static (Weights, List<(int Document, LabelledQuestion Question)>) LearnRanks(List<(int, LabelledQuestion)> questions)
    {
        var learner = new Softmax(new(Passes: 4, Rate: 0.2f, Damping: 1));
        var candidates = new List<RuleSentence?[]>();
        foreach (var (document, question) in questions)
        {
            var choices = question.Answerer.Sentences(question.Inquiry);
            learner.Add(
                document,
                choices,
                p => (p is null ? question.Verdict == RuleAnswer.Silent : question.Sentences.Contains(p)) ? 1 : 0
            );
            candidates.Add([.. choices.Select(choice => choice.Value)]);
        }
        var (weights, heldOut) = learner.Learn(Folds, LeastWeight);
        return (weights, [.. questions.Select((one, at) => (one.Item1, Ranked(one.Item2, at)))]);

        LabelledQuestion Ranked(LabelledQuestion question, int at) =>
            question with
            {
                Inquiry = question.Inquiry.With(SentenceRelevance.Of(candidates[at], heldOut[at], question.Answerer.Rules)),
            };
    }

    private static (Weights, IEnumerable<RuleAnswer>) LearnChoices(List<(int, LabelledQuestion Question)> questions)
    {
        var learner = new Softmax(new(Passes: 8, Rate: 0.12f, Damping: 1));
        var proposals = new List<List<ModelCandidate<RuleAnswer>>>();
        foreach (var (document, question) in questions)
        {
            var choices = question.Answerer.Propose(question.Inquiry);
            var canBeRight = choices.Exists(choice => Credit(question, choice.Value) == 1);
            bool IsRightlyOpen(RuleAnswer answer) =>
                answer.Verdict is null && !canBeRight && (answer == choices[0].Value || answer.Grounds.Any(question.Sentences.Contains));
            learner.Add(document, choices, answer => IsRightlyOpen(answer) ? 1 : Credit(question, answer));
            proposals.Add(choices);
        }
        var (weights, heldOut) = learner.Learn(Folds, LeastWeight);
        return (weights, questions.Select((one, at) => one.Question.Answerer.Conclude(one.Question.Inquiry, proposals[at], heldOut[at])));
    }

    private static double Credit(LabelledQuestion question, RuleAnswer answer) =>
        answer.Verdict is null || answer.Verdict != question.Verdict ? 0
        : answer.Verdict == RuleAnswer.Silent || answer.Grounds.Any(question.Sentences.Contains) ? 1
        : ByLuck;

    // A question for a clause can be answered wrongly only by calling the document silent.
    private static void Score(List<(LabelledQuestion Question, RuleAnswer Answer)> all, TextWriter output)
    {
        var judged = all.FindAll(one =>
            one.Question.Verdict is null ? one.Answer.Verdict == RuleAnswer.Silent : one.Answer.Verdict is not null
        );
        var right = judged.Count(one => one.Answer.Verdict == one.Question.Verdict);
        output.WriteLine($"Right: {right} of {all.Count(one => one.Question.Verdict is not null)} questions with a plain answer.");
        output.WriteLine($"Wrong: {judged.Count - right} of {judged.Count} verdicts.");
    }
}
