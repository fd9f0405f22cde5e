namespace Apparat.Sentences;

/// <summary>
/// Answers the questions of the page of rules in four learned steps: <see cref="RoleNamingStep"/>, <see cref="SentenceFeatures"/>, <see cref="AnswerChoosingStep"/>
/// and <see cref="AnswerWeighingStep"/>.
/// </summary>
internal static class QuestionReader
{
    private const double WorthReading = 0.1;
    private const double SureOfName = 0.8;

    /// <param name="sentences">The sentences that are rules.</param>
    /// <param name="reading">What the sentence reader made of them, as evidence.</param>
    /// <param name="names">Who is who, if the user has said so.</param>
    public static LearnedReading Read(
        IReadOnlyList<SourceSentence> sentences,
        DocumentReading reading,
        RoleNames? names,
        CancellationToken cancel
    ) => Read(ReaderModel.Shipped, sentences, reading, names, cancel);

    public static LearnedReading Read(
        ReaderModel model,
        IReadOnlyList<SourceSentence> sentences,
        DocumentReading reading,
        RoleNames? names,
        CancellationToken cancel
    )
    {
        var naming = new RoleNamingStep(sentences, reading);
        var (boards, chairs) = (Likeliest(naming.Boards), Likeliest(naming.Chairs));
        var doubt = names is null ? 1 - boards[0].Probability : 0;
        names ??= new(boards[0].Name, naming.Members[0], chairs[0].Name);

        var document = new DocumentTerms(sentences, reading, names, cancel);
        var (scores, loopholes) = (new double[sentences.Count][], new double[sentences.Count][]);
        foreach (var (index, passage) in document.Passages.Index())
        {
            cancel.ThrowIfCancellationRequested();
            var signs = SentenceFeatures.SignsOf(passage, document);
            scores[index] = model.Ranking.Scores(signs);
            loopholes[index] = LoopholeSentenceModel.Shipped.Ranking.Scores(LoopholeScorer.AddSigns(signs, passage, reading.Tokens[index]));
        }
        var choosing = new AnswerChoosingStep(document, scores);
        var proposals = RuleQuestion
            .All.Select((_, q) => choosing.For(q))
            .Select(all => (Values: all.ConvertAll(c => c.Value), Probabilities: model.Choosing.Probabilities(all)))
            .ToArray();
        var options = Array.ConvertAll(proposals, all => AnswerWeighingStep.Merge(all.Values, all.Probabilities));
        var hasChair = Array.Exists(document.Passages, p => p.Own.Has(ReaderTerm.Chair));
        return new(names, [.. RuleQuestion.All.Select((_, q) => Answer(q))])
        {
            Loopholes = LoopholeScorer.Read(loopholes, LoopholeSentenceModel.Shipped.Gravities),
            BoardNames = [.. boards.Select(b => b.Name)],
            MemberNames = [.. naming.Members],
            ChairNames = [.. chairs.Select(c => c.Name)],
            IsSureOfNames = boards[0].Probability >= SureOfName && chairs[0].Probability > 0.5 && hasChair,
        };

        (string Name, double Probability)[] Likeliest(ModelCandidate<Body>[] bodies) =>
            [
                .. bodies
                    .Zip(model.Naming.Probabilities(bodies), (body, p) => (body.Value.Name, p))
                    .OrderByDescending(b => b.p)
                    .DistinctBy(b => b.Name),
            ];

        QuestionReading Answer(int question)
        {
            var choices = AnswerWeighingStep.For(question, options, choosing, doubt);
            // Who elects the directors says nothing of an office that the document does not have.
            if (!hasChair && RuleQuestion.All[question].IsAbout("chair") && options[question].Any(option => option.Answer.IsSilent))
                choices.RemoveAll(choice => choice.Value is { Answer.IsSilent: false });
            return Conclude(question, choices, model.Weighing.Probabilities(choices), choosing, model.SureFrom) with
            {
                BySentence =
                [
                    .. from proposal in proposals[question].Values.Zip(proposals[question].Probabilities)
                    where proposal.First.Sentence is not null
                    group proposal by proposal.First.Sentence!.Value into own
                    select new AnswerOption(own.MaxBy(p => p.Second).First.Answer, StableMath.Logistic(scores[own.Key][question]), own.Key),
                ],
            };
        }
    }

    public static QuestionReading Conclude(
        int question,
        List<ModelCandidate<AnswerOption?>> choices,
        double[] probabilities,
        AnswerChoosingStep choosing,
        ConfidenceThresholds sureFrom
    )
    {
        ImmutableArray<AnswerOption> options =
        [
            .. choices
                .Zip(probabilities, (choice, probability) => choice.Value is null ? null : choice.Value with { Probability = probability })
                .OfType<AnswerOption>()
                .OrderByDescending(option => option.Weight),
        ];
        var deciding = options
            .Where((o, rank) => rank == 0 || o.Probability >= WorthReading)
            .Select(o => o.Sentence)
            .OfType<int>()
            .ToList();
        return new(
            RuleQuestion.All[question],
            options,
            [.. deciding.Union(choosing.Best[question])],
            sureFrom.For(question, options[0].Answer)
        );
    }
}
