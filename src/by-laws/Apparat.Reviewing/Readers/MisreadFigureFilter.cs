using Apparat.ByLaws.Figures;
using Apparat.Importing;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Readers;

/// <summary>Rules out an answer whose sentence gives its figure to something else, such as an age read as a term, and looks for the right one.</summary>
internal sealed class MisreadFigureFilter(
    PassageIndex passages,
    AnswerDetailReader details,
    ImportedDocument document,
    LearnedReader learned
) : IWitness
{
    private const int Year = 12;

    public IEnumerable<Proposal> Propose(Proposal likeliest, RowArbiter arbiter) =>
        FindMajorityAfter(likeliest) is { } vote ? [likeliest.Against(vote, Proposal.Outright)] : [];

    public Proposal? Correct(Proposal ruledOut, RowArbiter arbiter) =>
        FindInstead(ruledOut, arbiter) is { } figure ? ruledOut.Against(figure, ruledOut.Chance) : null;

    public bool RulesOut(Proposal proposal) => IsMisplaced(proposal.Question, proposal.Answer);

    private bool IsMisplaced(RuleQuestion question, PageAnswer answer) =>
        answer.Passages is [var sentence, ..]
        && question switch
        {
            BoardTerm => RareWordings.AgesIn(sentence.Tokens).Any(age => answer.Value == CanonicalAnswer.Of(age * Year)),
            BoardChosenBy => OnlyHandsOutOffices(sentence),
            NoticeDays => IsOnlyForDissolving(sentence),
            MembersAmend when answer.Value.Text == "all" && sentence.Tokens.Has("entrenched", "entrenchment") => true,
            MembersQuorum or BoardQuorum => answer.Value.Text is "any" or "1" && RareWordings.FollowsAMissedQuorum(sentence.Tokens),
            _ => question.Kind == AnswerKind.Vote && sentence.Tokens.At(0) == "quorum" && RequiredCountReader.In(sentence.Tokens) is [_],
        };

    // A board that chooses from among its own members fills no seat.
    private bool OnlyHandsOutOffices(Passage sentence) =>
        document.Reading.Bodies.FirstOrDefault(body => body.Governs) is { Name: var board }
        && document.Sentences.First(one => one.Id == sentence.Id).Reading.Readings is [_, ..] rules
        && rules.All(rule =>
            rule.StartsWith($"{board} ", StringComparison.Ordinal) && rule.Contains($" from {board}", StringComparison.Ordinal)
        );

    private PageAnswer? FindInstead(Proposal misread, RowArbiter arbiter)
    {
        var (question, own) = (misread.Question, misread.Sentence!);
        var nearby =
            from sentence in PassageIndex
                .FirstApart(learned.SentencesOn(question).Prepend(own))
                .Prepend(passages.Beside(own, -1))
                .OfType<Passage>()
            where sentence.Words.Find(PhraseList.Subjects).Any(subject => subject.Name == question.Topic)
            select ReadOnlyFigure(question, sentence);
        return arbiter
            .Learned(question)
            .Select(other => other.Answer)
            .Where(other => !other.Value.IsSilent && !other.Passages.Contains(own))
            .Concat(nearby.OfType<PageAnswer>())
            .FirstOrDefault(other => !IsMisplaced(question, other));
    }

    // One sentence gives the power, and the next says what carries the motion.
    private PageAnswer? FindMajorityAfter(Proposal read) =>
        read is { Question.Kind: AnswerKind.Vote, Value.Text: "majority" or "yes", Sentence: { } power }
        && !power.Tokens.Has("majority", "vote")
        && passages.Beside(power, 1) is { } next
        && RareWordings.SaysWhatCarriesIt(next.Tokens)
            ? ReadOnlyFigure(read.Question, next)
            : null;

    private PageAnswer? ReadOnlyFigure(RuleQuestion question, Passage sentence) =>
        question.Kind is AnswerKind.Vote or AnswerKind.Amount
        && RequiredCountReader.In(sentence.Tokens) is [{ Count: { } count }]
        && CanonicalAnswer.Parse(question, count.Spelling.Text) is { } value
            ? details.AddTo(question, new(value, [sentence]))
            : null;

    // "Notice of such a meeting" takes its subject from the sentence before.
    private bool IsOnlyForDissolving(Passage sentence)
    {
        var words = ParsedText.Join(passages.Beside(sentence, -1)?.Quote, sentence.Quote);
        var subjects = PhraseList.Subjects.NamesIn(words.Stems, everyday: false);
        return subjects.Contains(Subject.Dissolve)
            && !subjects.Contains(Subject.Annual)
            && sentence.Tokens.Count(word => word.Period is not null) == 1;
    }
}
