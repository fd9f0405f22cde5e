namespace Apparat.Sentences;

/// <summary>An answer with the sentence that gives it, if one does.</summary>
internal readonly record struct ProposedAnswer(CanonicalAnswer Answer, int? Sentence);

/// <summary>The third step: the answers that the best sentences propose for a question, and silence.</summary>
/// <param name="scores">For each sentence, the log-odds that it answers each question.</param>
internal sealed class AnswerChoosingStep(DocumentTerms document, double[][] scores)
{
    private const int MostSentences = 6;
    private const double Faint = -3;
    private const double Hopeless = -6;

    public DocumentTraits Traits { get; } = new(document);

    /// <summary>For each question the best sentences, the best first.</summary>
    public int[][] Best { get; } =
    [
        .. RuleQuestion.All.Select(
            (_, q) => Enumerable.Range(0, scores.Length).OrderByDescending(s => scores[s][q]).Take(MostSentences).ToArray()
        ),
    ];

    /// <summary>The log-odds of the best sentence for a question.</summary>
    public double BestScore(int question) => Best[question] is [var best, ..] ? scores[best][question] : Hopeless;

    public List<ModelCandidate<ProposedAnswer>> For(int index)
    {
        var question = RuleQuestion.All[index];
        List<ModelCandidate<ProposedAnswer>> choices =
        [
            .. Unstated(question).Select(answer => new ModelCandidate<ProposedAnswer>(new(answer, null), SignsOfUnstated(index, answer))),
        ];
        foreach (var (rank, sentence) in Best[index].Index().TakeWhile(best => best.Index < 2 || scores[best.Item][index] > Hopeless))
        {
            var proposer = new AnswerProposer(question, document.Passages[sentence], document, Traits);
            var signs = SignsOfSentence(proposer, index, rank);
            choices.AddRange(
                proposer
                    .All()
                    .Select(choice => new ModelCandidate<ProposedAnswer>(new(choice.Value, sentence), [signs, .. choice.Features]))
            );
        }
        if (question.Kind != AnswerKind.Who)
            return choices;
        var roles = CanonicalAnswer.Roles.ToDictionary(role => role, role => SignsOfRole(index, role));
        return choices.ConvertAll(choice =>
            choice with
            {
                Features = [.. choice.Features, .. roles.Where(r => choice.Value.Answer.Names(r.Key)).Select(r => r.Value)],
            }
        );
    }

    /// <summary>How likely the best sentence of some sort is to answer a question.</summary>
    public double Likeliest(int question, Func<SentenceTerms, bool> isOfSort) =>
        Best[question].Where(s => isOfSort(document.Passages[s])).Select(s => StableMath.Logistic(scores[s][question])).FirstOrDefault();

    /// <summary>How plainly a sentence gives an answer. A short one with one figure or one party is seldom misread.</summary>
    public IEnumerable<(string Name, double Value)> Evidence(int index, int sentence, CanonicalAnswer answer)
    {
        var (question, passage) = (RuleQuestion.All[index], document.Passages[sentence]);
        var things = question.Kind is AnswerKind.Who or AnswerKind.YesNo
            ? passage.Whole.Select(t => t.Role).OfType<string>().Distinct().Count()
            : passage.Whole.Count(t => t.IsVote || t.Value > 0);
        var rival = Best[index].Where(s => s != sentence).Select(s => scores[s][index]).DefaultIfEmpty(Hopeless).Max();
        var isRead = passage.Readings.Any(r =>
            r.IsRead
            && (
                question.Kind == AnswerKind.Who
                    ? r.Rule.FirstOrDefault().Role == answer.Text
                    : r.Rule.Any(t => (t.IsVote || t.Value > 0) && t.Amount == answer)
            )
        );
        return
        [
            ("score", Math.Clamp(scores[sentence][index], Hopeless, -Hopeless) / 4),
            ("rival", StableMath.Logistic(rival)),
            ("length", Math.Min(60, passage.Whole.Length) / 30.0 - 1),
            ($"things {Math.Min(3, things)}", 0.7),
            ($"read {isRead}", 0.7),
            ($"topic {passage.Classes.Contains(question.Topic)} {passage.HeadingClasses.Contains(question.Topic)}", 0.5),
            (
                $"says it {passage.Whole.Any(t => t.Role is { } role ? answer.Names(role) : (t.IsVote || t.Value > 0) && t.Amount == answer)}",
                0.5
            ),
        ];
    }

    // One sentence may name the committee that nominates, and another the members who may add names.
    private Features SignsOfRole(int index, string role)
    {
        var (question, signs) = (RuleQuestion.All[index], new Features());
        (string Name, double Value)[] evidence =
        [
            ("named", Likeliest(index, p => p.Whole.Any(t => t.Role == role))),
            ("acts", Likeliest(index, p => p.Acts.Any(a => a.Actor >= 0 && p.Whole[a.Actor].Role == role))),
            (
                "acts on topic",
                Likeliest(index, p => p.Acts.Any(a => a.Actor >= 0 && question.IsDeed(a.Topic) && p.Whole[a.Actor].Role == role))
            ),
            (
                "approves",
                Likeliest(index, p => p.Acts.Any(a => a.Actor >= 0 && a.Topic is "approve" or "vote" && p.Whole[a.Actor].Role == role))
            ),
            ("read", Likeliest(index, p => p.Readings.Any(r => r.Rule.FirstOrDefault().Role == role))),
        ];
        foreach (var (name, value) in evidence)
            signs
                .Add($"anywhere {name}", value)
                .Add($"anywhere {name} {question.Id}", value)
                .Add($"anywhere {name} {question.Id} {role}", value);
        foreach (var word in Traits.WordsFor(role))
            signs.Add($"{question.Id} {role} document has {word}", 0.3);
        return signs;
    }

    // Some answers follow from a document as a whole: where members meet and vote, nobody says that there are members.
    private static IEnumerable<CanonicalAnswer> Unstated(RuleQuestion question) =>
        question switch
        {
            RuleQuestion.HasMembers => [new("yes"), new("no")],
            RuleQuestion.BoardChosenBy or RuleQuestion.ChairChosenBy => [CanonicalAnswer.Silent, new("members")],
            RuleQuestion.BoardTerm => [CanonicalAnswer.Silent, new("12")],
            _ => [CanonicalAnswer.Silent],
        };

    private Features SignsOfUnstated(int index, CanonicalAnswer answer)
    {
        var question = RuleQuestion.All[index];
        var context = $"{question.Id} unstated {answer}";
        var signs = new Features().Add(context).Add($"unstated {answer.IsSilent}", 2);
        signs.Add($"{answer.IsSilent} topic in {Math.Min(3, Traits.SentencesWith(question.Topic))} sentences");
        foreach (var (name, value) in Traits.Measures)
            signs.Add($"{context} {name}", value * 0.5);
        if (!answer.IsSilent)
            signs.AddBag(context, Traits.Acts, 2);
        foreach (var (other, otherQuestion) in RuleQuestion.All.Index())
            signs.Add($"{context} beside {otherQuestion.Id}", (StableMath.Logistic(BestScore(other)) - 0.4) * 0.5);
        return signs;
    }

    private Features SignsOfSentence(AnswerProposer proposer, int index, int rank)
    {
        var (question, passage) = (proposer.Question, proposer.Passage);
        var own = scores[passage.Index];
        var near = document.Near(passage, 3, 2).Select(p => scores[p.Index]).ToArray();
        var setting = Setting(proposer).Select(Features.Key).ToList();
        var signs = new Features()
            .Add("score", own[index])
            .Add($"score for {question.Id}", own[index] * 0.2)
            .Add("gap", (own[index] - BestScore(index)) * 0.5)
            .Add($"rank {rank}")
            .Add("neighbour", near.Select(scoresNear => StableMath.Logistic(scoresNear[index])).DefaultIfEmpty().Max())
            .Add("probability", StableMath.Logistic(own[index]))
            .Add($"score with topic {passage.Classes.Contains(question.Topic)}", own[index] * 0.3)
            .Add("setting", setting, 0.8)
            .Add($"setting for {question.Kind}", setting, 0.5)
            .Add($"setting for {question.Id}", setting, 0.4)
            .Add($"class for {question.Id}", passage.Classes, 0.2)
            .Add($"cue for {question.Id}", passage.Cues, 0.3)
            .AddBag($"procedure for {question.Id}", SentenceFeatures.Procedure(passage, document), 0.7)
            .Add($"heading for {question.Id}", passage.HeadingClasses, 0.3)
            .Add($"act for {question.Id}", SentenceFeatures.Acts(passage).Concat(SentenceFeatures.Readings(passage)).Distinct(), 0.25)
            .AddBag($"word for {question.Id}", passage.Bag, 1)
            .AddBag($"owner's view of {question.Topic}", FromOwnersView(proposer), 1.5)
            .Add($"owner's view of {question.Kind}", ActsFromOwnersView(proposer).Distinct(), 0.4);
        foreach (var (other, rival) in RuleQuestion.All.Index().Where(q => q.Index != index))
        {
            if (own[other] > Faint)
                signs.Add($"{question.Id} also {rival.Id}", StableMath.Logistic(own[other]));
            if (near.Length > 0 && near.Max(scoresNear => scoresNear[other]) is > Faint and var beside)
                signs.Add($"{question.Id} near {rival.Id}", StableMath.Logistic(beside) / 2);
            if (rival.Topic == question.Topic)
                signs.Add(
                    $"{question.Topic} rival answered elsewhere",
                    StableMath.Logistic(BestScore(other)) - StableMath.Logistic(own[other])
                );
        }
        return signs;
    }

    // The board's quorum and the members' quorum are worded alike, with the two bodies swapped.
    private static string? Side(AnswerProposer proposer, ReaderTerm term) =>
        term.Role is "board" or "members" && proposer.HasRival ? $"own {term.Role == proposer.Owner}" : term.Class;

    private static IEnumerable<string> FromOwnersView(AnswerProposer proposer)
    {
        var bones = proposer.Passage.Whole.Select(t => Side(proposer, t)).OfType<string>().ToArray();
        return bones
            .SelectMany(
                (bone, at) =>
                    new[]
                    {
                        $"{bone} {bones.ElementAtOrDefault(at + 1)}",
                        $"{bone} {bones.ElementAtOrDefault(at + 1)} {bones.ElementAtOrDefault(at + 2)}",
                    }
            )
            .Concat(proposer.Passage.Whole.Select(t => Side(proposer, t) ?? t.Word))
            .Concat(proposer.Passage.LastHeading.Select(t => $"heading {Side(proposer, t) ?? t.Word}"));
    }

    private static IEnumerable<string> ActsFromOwnersView(AnswerProposer proposer) =>
        proposer
            .Passage.Acts.Where(act => act.Actor >= 0)
            .Select(act => $"{Side(proposer, proposer.Passage.Whole[act.Actor])} {act.Topic} {proposer.Question.IsDeed(act.Topic)}");

    // Is the topic of the question here, and is it the question's own body that acts?
    private IEnumerable<string> Setting(AnswerProposer proposer)
    {
        var (question, passage, terms) = (proposer.Question, proposer.Passage, proposer.Passage.Whole);
        var hasTopic = passage.Classes.Contains(question.Topic);
        var near = document.Near(passage, 2, 2).SelectMany(p => p.Own).ToArray();
        yield return $"topic {hasTopic} {passage.HeadingClasses.Contains(question.Topic)} {near.IsAbout(question.Topic)}";
        yield return $"topic {hasTopic} in {Math.Min(4, Traits.SentencesWith(question.Topic))} sentences";
        yield return $"condition {terms.At(0) == "if"}";
        yield return $"does the deed {passage.Acts.Any(act => question.IsDeed(act.Topic) && act.Actor >= 0)} {hasTopic}";
        if (passage.Classes.Concat(passage.HeadingClasses).Any(c => c != question.Topic && c is "vacant" or "remove" or "amend" or "expel"))
            yield return $"other topic {hasTopic}";
        if (!proposer.HasRival)
            yield break;
        yield return $"named {Whose(terms)}";
        yield return $"heading {Whose(passage.Heading)}";
        yield return $"forum {Whose([new(passage.Forum)])}";
        yield return $"near {Whose(near)}";
        yield return $"actor {Whose(passage.Acts.Where(a => a.Actor >= 0 && question.IsDeed(a.Topic)).Select(a => terms[a.Actor]))}";
        yield return $"voter {Whose(terms.PlacesOf(t => t.IsVote).Select(at => terms.Within(at, at + 8).FirstOrDefault(t => t.Role is not null)))}";

        string Whose(IEnumerable<ReaderTerm> named) =>
            string.Join(' ', named.Where(t => t.Role is "board" or "members").Select(t => t.Role == proposer.Owner).Distinct().Order());
    }
}
