using Apparat.Training.Chains;
using Apparat.Training.Duties;

namespace Apparat.Training.Stamps;

/// <summary>
/// Lists the candidates and features that each model gets for the invented sample.md, a line each. Fixed numbers stand in for what one
/// step of a model hands to the next.
/// </summary>
internal static class SampleFeatures
{
    private const int SentencesAtOnce = 6;

    private static readonly RoleNames Names = new("Committee", "Members", "President");

    public static IEnumerable<string> DescribeReader()
    {
        var document = ReadSample();
        var naming = new RoleNamingStep(document.Sources, document.Reading);
        var terms = new DocumentTerms(document.Sources, document.Reading, Names, default);
        return
        [
            .. naming.Boards.Concat(naming.Chairs).Select(choice => Describe(choice.Value.Name, choice.Features)),
            .. terms.Passages.Select((passage, at) => Describe($"sentence {at}", SentenceFeatures.SignsOf(passage, terms))),
            .. Enumerable.Range(0, terms.Passages.Length).Chunk(SentencesAtOnce).SelectMany(best => DescribeAnswers(terms, best)),
        ];
    }

    public static IEnumerable<string> DescribeLoopholes()
    {
        var document = ReadSample();
        return new MarkedDocument(document.Sources, document.Reading, Names, [])
            .Describe()
            .Select((signs, at) => Describe($"sentence {at}", signs))
            .Append(string.Join(' ', LoopholeScorer.All.Select(kind => kind.Id())));
    }

    public static IEnumerable<string> DescribeChains()
    {
        var document = ReadSample();
        var (text, signs, linked) = new LabelledChain(document.Sources, document.Reading, Names, []).Read(
            Enumerable.Range(0, document.Sources.Count)
        );
        var answers = new AnswerFeatures(
            new(text, [.. text.Sentences.Select(one => ClauseScores.Columns.Select(_ => one.Has(Sign.Election) ? 1.0 : -9).ToArray())]),
            linked
        );
        return
        [
            .. text.Sentences.Select(sentence =>
                Describe($"sentence {sentence.Index}", new CandidateClause(document.Sources, sentence.Index).Describe(), signs.Of(sentence))
            ),
            .. Enum.GetValues<ClauseTopic>()
                .SelectMany(answers.Answers, (topic, answer) => Describe($"{topic} {answer.Value}", answer.Features)),
            .. answers.Bodies(ClauseTopic.Chooser, ClauseAnswer.Other).Select(body => Describe(body.Value.Shown, body.Features)),
        ];
    }

    /// <summary>These features build on the page of rules, so they also depend on the reader's weights.</summary>
    public static IEnumerable<string> DescribeProcedures()
    {
        var draft = Import.Draft(ReadSample(), new(DocumentFolder.Today));
        var rules = LabelledProcedures.AsTheReaderSees(draft);
        return rules
            .All.Select(new DutyFeatures(rules).Of)
            .Select((signs, at) => Describe($"sentence {at}", signs))
            .Append(string.Join(' ', [.. Enum.GetNames<ProcedureScope>(), .. Enum.GetNames<Duty>()]));
    }

    // Each sentence is among the best once, so every answer that it can propose is listed.
    private static IEnumerable<string> DescribeAnswers(DocumentTerms terms, int[] best)
    {
        int[] questions = [.. Enumerable.Range(0, RuleQuestion.All.Length)];
        var choosing = new AnswerChoosingStep(
            terms,
            [.. terms.Passages.Select((_, at) => Array.ConvertAll(questions, _ => best.Contains(at) ? 1.0 : -9))]
        );
        var proposed = Array.ConvertAll(questions, q => choosing.For(q));
        var options = Array.ConvertAll(proposed, all =>
            AnswerWeighingStep.Merge(all.Select(choice => choice.Value), [.. all.Select(_ => 1.0 / all.Count)])
        );
        return questions.SelectMany(q =>
            proposed[q]
                .Select(choice => Describe($"proposed {q} {choice.Value.Answer}", choice.Features))
                .Concat(
                    AnswerWeighingStep
                        .For(q, options, choosing, 0.25)
                        .Select(choice => Describe($"weighed {q} {choice.Value?.Answer}", choice.Features))
                )
        );
    }

    // The order of features means nothing to the weights.
    private static string Describe(string candidate, params Features[] signs) =>
        $"{candidate}: {string.Join(' ', signs.SelectMany(part => part.Items).Order())}";

    private static ImportedDocument ReadSample()
    {
        using var file = typeof(SampleFeatures).Assembly.GetManifestResourceStream("sample.md")!;
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return Import.Read(bytes, "sample.md");
    }
}
