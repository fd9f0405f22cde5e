using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Reviewing.Stories;

namespace Apparat.Reviewing;

/// <summary>How likely a concern is to be true, how much it matters if it is, and what would show it or refute it.</summary>
/// <remarks>The page of rules and the model of loopholes are two witnesses. docs/reference/reviews.md gives the reasons.</remarks>
internal sealed class ConcernScorer(ReviewContext rules, ConcernWithEvidence told)
{
    /// <summary>The chance of an unsure answer or a loophole where only the scenario is at hand, which keeps no probabilities.</summary>
    private const double Unknown = 0.65;

    /// <summary>The chance that a concern survives words that the page does not ask about.</summary>
    private const double PastUnreadWords = 0.35;

    /// <summary>From this probability on, a point needs no check.</summary>
    private const double Certain = 0.94;

    private const double GravityOfSerious = 0.45;
    private const double UsualGravity = 0.2;

    private readonly Loophole? _kind = SuspectedLoopholeStories.Behind(told.Key).Cast<Loophole?>().LastOrDefault();

    /// <summary>The one clause to show with it; null if it claims a silence.</summary>
    public QuotedClause? Quotation => field ??= Candidates.Find(Test.Shows) ?? Candidates.FirstOrDefault();

    public double Probability =>
        !told.IsQuestion ? 1
        : told.Against is { } fact && Power is not null && Guess(fact).Roughly >= 1 ? 0
        : IsBareLoophole ? Read.Pooled
        : told.Concern.Probability ?? told.Doubts.Aggregate(1.0, (chance, doubt) => chance * ChanceOf(doubt));

    public bool MayBeShown => Gravity > 0 && Probability >= Test.ShownFrom && IsBorneOut;

    public bool IsCertain =>
        Probability >= Certain
        && IsBorneOut
        && told.Against is null
        && (told.Concern.Lacks is null || !told.IsQuestion || rules.Document.IsWhole)
        && !told.Doubts.Any(doubt => doubt.Unread?.Any(words => words.IsOpen) == true);

    /// <summary>Whether its quotation is fit to stand under it. A question must be shown by it, and a finding not refuted. The user's word is enough.</summary>
    private bool IsBorneOut =>
        Quotation is not { } words
        || rules.Doubts.IsConfirmed(told.Key)
        || (Power is { } fact && rules.Doubts.IsConfirmed(fact))
        || (told.IsQuestion ? Test.Shows(words) : !Test.Refutes(words));

    /// <summary>Roughly how often it is the worst weak point of a document that has it.</summary>
    public double Gravity =>
        IsFilledByRulesOfOrder || HasItsRemedy ? 0 : told.Concern.Gravity ?? GravityOf(told.Concern.Severity, Read.Gravity);

    /// <summary>The answer of the page that <see cref="Check"/> asks about; null if it asks about the concern itself.</summary>
    public Premise? Asked =>
        Weakest is { } doubt
        && (
            told.Concern.Question is null
            || (doubt.Fact != Power && ChanceOf(doubt) < Read.Pooled && doubt.Fact is AppealTo or BoardChosenBy)
        )
            ? doubt.Premise
            : null;

    /// <summary>The question that is likeliest to refute it, with the place of any other words that may.</summary>
    public string Check =>
        (Asked?.Question ?? told.Concern.Question ?? "Do its clauses mean that?") is var question
        && Weakest?.Unread?.Where(sentence => sentence.Id != Quotation?.Id).MinBy(sentence => !sentence.IsOpen) is { } words
            ? $"Read {DocumentIndex.Cite(words)}. {question}"
            : question;

    // It rests on its sentences alone, whichever reader found them.
    private bool IsBareLoophole => _kind is not null && told.Concern is { Causes: [], Sentences: [_, ..] };

    private Doubt? Weakest => field ??= told.Doubts.MinBy(ChanceOf);

    private LoopholeQuoteChecker Test => field ??= new(rules, told.Concern, _kind);

    // Of a power that both readers look for, a sentence that both have found comes first.
    private List<QuotedClause> Candidates
    {
        get
        {
            var own = QuotationPicker.For(rules, told.Concern, told.Concern.IsQuoted ? [.. told.Concern.Causes.Take(1)] : []).ToList();
            var seen = Power is null ? [] : Witness.ConvertAll(rules.Document.Quote);
            return
            [
                .. told.IsQuestion && Read.Probability > PastUnreadWords ? own.Intersect(seen).Union(seen).Union(own) : own.Union(seen),
            ];
        }
    }

    // The question of the page that asks about the same power.
    private RuleQuestion? Power => _kind is { } kind && LoopholeQuestionPicker.Facts.TryGetValue(kind, out var fact) ? fact : null;

    private (double Probability, double Pooled, double Gravity) Read =>
        _kind is { } kind ? rules.Source.Loopholes.GetValueOrDefault(kind.Id(), (Unknown, Unknown, UsualGravity)) : (0, 0, UsualGravity);

    private List<CitedSentence> Witness => field ??= _kind is { } kind ? [.. SuspectedLoopholeStories.SentencesOf(rules, kind)] : [];

    // The sentence that lets a board expel stays when a motion adds an appeal. A nominating committee does little harm where members can nominate too.
    private bool HasItsRemedy =>
        IsBareLoophole
        && _kind switch
        {
            Loophole.Expelling => rules.Members is { } members && VoterControlStories.IsOverruledBy(rules, told.Concern.Body, members),
            Loophole.Nominators => rules.Doubts.Answer(NominatedBy)?.Split('+').Contains(AnswerRoles.Members) == true
                || rules
                    .Document.On(new([TopicPhrase.Nomination, TopicPhrase.OpenFloor]))
                    .Except(rules.Document.On(new([TopicPhrase.ClosedFloor])))
                    .Any(),
            _ => false,
        };

    // The usual rules of order set a quorum, and give a way to remove.
    private bool IsFilledByRulesOfOrder =>
        (told.Concern.Lacks == ByLawTopic.Quorum || told.Concern.Lacks == ByLawTopic.Removal)
        && !rules.Document.On(ByLawTopic.RulesOfOrder).IsEmpty;

    public static double GravityOf(Severity severity, double ofKind = UsualGravity) =>
        severity switch
        {
            Severity.Note => 0,
            Severity.Error => Math.Max(GravityOfSerious, ofKind),
            _ => ofKind,
        };

    private static double Either(double one, double other) => 1 - ((1 - one) * (1 - other));

    private (double Roughly, double Exactly) Guess(RuleQuestion fact) =>
        rules.Source.Chances.GetValueOrDefault(fact.Id, (Unknown, Unknown));

    private double ChanceOf(Doubt doubt)
    {
        var second = Witness.Exists(sentence => sentence.Id == Quotation?.Id) ? Read.Probability : 0;
        if (doubt.Premise is not { } premise)
            return Either(PastUnreadWords, Power is null && doubt.Unread is [_, ..] ? 0 : second);
        var (roughly, exactly) = Guess(premise.Fact);
        var chance = premise.IsExact ? exactly : roughly;
        // If the page is wrong, this is only one of the answers that may be right.
        chance = premise.IsContrary || premise.Fact == told.Against ? (1 - chance) / 2 : chance;
        // An election or an appeal makes a power better or worse, but it is there.
        return premise.IsExact || Power is null ? chance
            : premise.Fact == Power ? Read.Pooled
            : Either(chance, Unknown);
    }
}
