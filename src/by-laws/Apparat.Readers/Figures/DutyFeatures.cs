namespace Apparat.Readers;

/// <summary>What the <see cref="DutyReader"/> notices in a sentence and its surroundings.</summary>
internal sealed class DutyFeatures(RuleIndex rules)
{
    private const int Reach = 8;
    private const int MostWords = 160;

    private readonly List<(RuleQuestion Question, RuleSentence Sentence)> _answers =
    [
        .. RuleQuestion.All.SelectMany(rules.Answering, (question, sentence) => (question, sentence)),
    ];

    public Features Of(RuleSentence sentence) =>
        SentenceFeatures
            .SignsOf(sentence.Terms, rules.Terms)
            .AddBag("stem", WithPairs(sentence.Sentence.Parsed.Stems.Take(MostWords)), 1.4)
            .AddBag("stem above", WithPairs(sentence.Heading), 0.8)
            .Add("subject", Names(sentence.Subjects), 0.3)
            .Add("subject above", Names(sentence.HeadingSubjects), 0.3)
            .AddBag("subject before", sentence.Before.Take(2).SelectMany(p => Names(p.Subjects)), 0.5)
            .AddBag("subjects", Cross(Names(sentence.Subjects), [.. Names(sentence.Subjects), .. Setting(sentence)]), 0.8)
            .Add("says", sentence.Says.Select(entry => entry.Name), 0.5)
            .Add("page", NearAnswers(sentence), 0.3)
            .AddBag(
                "around",
                rules.Around(sentence, 3).Where(p => p != sentence).SelectMany(p => Names(p.Subjects).Concat(p.Terms.Classes)),
                0.5
            )
            .Add("setting", Setting(sentence), 0.3);

    private static string[] Names(HashSet<Subject> subjects) => [.. subjects.Select(subject => subject.Name)];

    private string[] Setting(RuleSentence sentence) =>
        [
            $"forum {(int)Math.Round(3 * HolderReader.MainMeetingOf(sentence.Terms).For(BodyIds.Members))} {rules.Page.HasMembers}",
            $"committee {NamesOnlyCommittee(sentence.Terms)}",
            $"fragment {sentence.IsFragment}",
        ];

    private static bool NamesOnlyCommittee(SentenceTerms terms) =>
        (terms.Whole.Has(ReaderTerm.Committee, ReaderTerm.Nominators) || terms.LastHeading.Has(ReaderTerm.Committee, ReaderTerm.Nominators))
        && !terms.Whole.Has(ReaderTerm.Board, ReaderTerm.BoardMeeting, ReaderTerm.GeneralMeeting, ReaderTerm.Directors);

    private IEnumerable<string> NearAnswers(RuleSentence sentence) =>
        (
            from answer in _answers
            where Math.Abs(answer.Sentence.Index - sentence.Index) <= Reach && answer.Sentence.Terms.Section == sentence.Terms.Section
            select $"{answer.Question.Id} {(answer.Sentence == sentence ? "here" : RuleIndex.AreOneClause(answer.Sentence, sentence) ? "clause" : "section")}"
        ).Distinct();

    private static IEnumerable<string> WithPairs(IEnumerable<string> stems) =>
        stems.Concat(stems.Zip(stems.Skip(1), (first, second) => $"{first} {second}"));

    private static IEnumerable<string> Cross(IEnumerable<string> firsts, string[] seconds) =>
        firsts.SelectMany(_ => seconds, (first, second) => $"{first} {second}");
}
