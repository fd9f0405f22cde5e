namespace Apparat.Sentences;

/// <summary>The last step: each answer is weighed again beside the other questions' answers, and against an answer that nothing proposed.</summary>
internal static class AnswerWeighingStep
{
    private const int MostOptions = 5;

    /// <summary>Equal answers add their probabilities, and keep their likeliest sentence.</summary>
    public static AnswerOption[] Merge(IEnumerable<ProposedAnswer> proposals, double[] probabilities) =>
        [
            .. proposals
                .Zip(probabilities, (proposal, probability) => new AnswerOption(proposal.Answer, probability, proposal.Sentence))
                .GroupBy(option => option.Answer)
                .Select(Joined)
                .OrderByDescending(option => option.Probability)
                .Take(MostOptions),
        ];

    /// <summary>The last choice, null, stands for any other answer. The doubt is the chance that the board has another name.</summary>
    public static List<ModelCandidate<AnswerOption?>> For(
        int index,
        AnswerOption[][] options,
        AnswerChoosingStep choosing,
        double doubtOfNames
    )
    {
        var question = RuleQuestion.All[index];
        var clarity = options.Average(o => o[0].Probability) - 0.8;
        var other = new Features().Add("other").Add($"other for {question.Id}").Add("other if clear", 5 * clarity);
        other.Add("other by score", choosing.BestScore(index) / 3);
        other.Add("other by names", 2 * doubtOfNames).Add($"other by score for {question.Kind}", choosing.BestScore(index) / 6);
        var topical = Math.Min(3, choosing.Traits.SentencesWith(question.Topic)) / 3.0;
        var read = Math.Sqrt(choosing.Likeliest(index, passage => passage.Readings.Any(r => r.IsRead)));
        (string Name, double Value)[] doubts =
        [
            ("topic", topical),
            ("reading", read),
            ("score", Math.Min(0, choosing.BestScore(index)) / 3),
            ("clarity", 5 * clarity),
            ("names", 2 * doubtOfNames),
        ];
        return [.. options[index].Select(option => new ModelCandidate<AnswerOption?>(option, SignsOf(option))), new(null, other)];

        Features SignsOf(AnswerOption option)
        {
            var sort = option.Answer.IsSilent || question.Kind is AnswerKind.Who or AnswerKind.YesNo ? option.Answer.Text : "stated";
            var log = StableMath.Log(option.Probability + 0.001);
            var signs = new Features().Add("log", log).Add($"log for {question.Id}", log / 8).Add("log if clear", log * clarity);
            signs.Add("probability", option.Probability).Add($"silent {option.Answer.IsSilent}", 0.5).Add($"{question.Id} {sort}", 0.3);
            foreach (var (name, value) in doubts)
                signs.Add($"{name} {option.Answer.IsSilent}", value).Add($"log by {name} {option.Answer.IsSilent}", value * log / 3);
            if (option.Answer.IsSilent)
                signs.Add($"{question.Id} silent beside its topic", topical).Add($"{question.Id} silent beside a reading", read);
            if (option.Sentence is { } sentence)
                AddEvidence(signs, question, option, choosing.Evidence(index, sentence, option.Answer), log);
            foreach (var (at, beside) in RuleQuestion.All.Index().Where(q => q.Index != index))
            foreach (var theirs in options[at].Where(o => o.Probability > 0.1))
            {
                var theirSort = theirs.Answer.IsSilent || beside.Kind is AnswerKind.Who or AnswerKind.YesNo ? theirs.Answer.Text : "stated";
                signs.Add($"{question.Id} {sort} beside {beside.Id} {theirSort}", 0.12 * theirs.Probability);
                if (option.Sentence is not null && option.Sentence == theirs.Sentence)
                    signs.Add(
                        $"{question.Id} shares a sentence with {beside.Id} {option.Answer == theirs.Answer}",
                        0.5 * theirs.Probability
                    );
                else if (option.Answer == theirs.Answer)
                    signs.Add($"{question.Id} agrees with {beside.Id} {option.Answer.IsSilent}", 0.3 * theirs.Probability);
            }
            return signs;
        }
    }

    private static void AddEvidence(
        Features signs,
        RuleQuestion question,
        AnswerOption option,
        IEnumerable<(string, double)> evidence,
        double log
    )
    {
        foreach (var (name, value) in evidence.Append(("support", option.FromOthers)))
            signs
                .Add($"evidence {name}", value)
                .Add($"evidence {name} for {question.Kind}", value)
                .Add($"evidence {name} by log", value * Math.Max(-3, log) / 2);
    }

    private static AnswerOption Joined(IGrouping<CanonicalAnswer, AnswerOption> same)
    {
        var sentence = same.Where(o => o.Sentence is not null).MaxBy(o => o.Probability)?.Sentence;
        return new(same.Key, same.Sum(o => o.Probability), sentence)
        {
            FromOthers = same.Where(o => o.Sentence != sentence).Sum(o => o.Probability),
        };
    }
}
