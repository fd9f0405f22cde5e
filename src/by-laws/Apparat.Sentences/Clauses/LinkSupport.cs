namespace Apparat.Sentences;

/// <summary>Judges whether a sentence says what an arrow claims. Two names in a sentence on something else prove nothing.</summary>
internal static class LinkSupport
{
    // Set by hand, from arrows in training documents. The learned chance may be smaller if the parser has read the same.
    private const double WithParser = 0.3;
    private const double OfPower = 0.45;
    private const double OfChoice = 0.7;

    /// <summary>Whether it says that one body elects or appoints another.</summary>
    public static bool SaysChoice(this ClauseScores scores, LinkSentence sentence, NamedBody from, NamedBody to)
    {
        var text = scores.Text;
        if (to == text.Members)
            return scores.ChanceOf(sentence, ClauseTopic.Members, ClauseAnswer.Directors) >= OfPower;
        if (!sentence.SpeaksOfChoosing || !text.Names(sentence, from, to) || IsException(sentence, isOwnChoice: from == to))
            return false;
        var isParsed = text.Choices.Exists(choice => choice.Sentence == sentence && IsOrdinary(choice) && Joins(choice, from, to));
        return to == text.Board
            ? AnswersFor(from, text).Sum(answer => scores.ChanceOf(sentence, ClauseTopic.Chooser, answer))
                >= (isParsed ? WithParser : OfChoice)
            : isParsed || scores.ChanceOf(sentence, ClauseTopic.ChooserBy) + scores.ChanceOf(sentence, ClauseTopic.NominatorBy) >= OfChoice;
    }

    /// <summary>A sentence that names the board itself: one of those, or else one that seats the officers on it. Null if there is none.</summary>
    public static LinkSentence? NamingBoard(this ClauseScores scores, List<LinkSentence> cited)
    {
        var seating = scores.Best(ClauseTopic.Seats).TakeWhile(sentence => scores.ChanceOf(sentence, ClauseTopic.Seats) >= WithParser);
        return cited
            .Concat(seating.Where(sentence => sentence.Words.Has("officer")))
            .FirstOrDefault(sentence =>
                sentence.Words.Any(word => word.Symbol == scores.Text.Board.Head || word.Is(WordClass.Board | WordClass.Sitter))
            );
    }

    /// <summary>Whether some sentences give a power of that kind. That a committee nominates does not say that nobody else may.</summary>
    public static bool SayPower(this ClauseScores scores, List<LinkSentence> cited, LinkKind kind)
    {
        return kind switch
        {
            LinkKind.Nominates or LinkKind.Vets => Give(ClauseTopic.Candidates, ClauseAnswer.Approved) && cited.Exists(ClosesBallot),
            LinkKind.Admits => Give(ClauseTopic.Members, ClauseAnswer.Board) && Give(ClauseTopic.Expel, ClauseAnswer.Free),
            _ => cited.Exists(sentence => sentence.SpeaksOfChoosing),
        };

        bool Give(ClauseTopic topic, ClauseAnswer answer) => cited.Exists(sentence => scores.ChanceOf(sentence, topic, answer) >= OfPower);
    }

    // It is about a vacancy, or about the first directors alone.
    private static bool IsException(LinkSentence sentence, bool isOwnChoice) =>
        (isOwnChoice && sentence.Has(Sign.Stopgap) && !sentence.Has(Sign.TermEnd) && !sentence.Has(Sign.Election))
        || (sentence.Has(Sign.Former) && !sentence.Has(Sign.FirstPeriod) && !sentence.Has(Sign.Afterwards));

    private static bool IsOrdinary(Choice choice) =>
        choice is { IsRefill: false, IsCoopting: false, GivesTask: false, OnlyNamesOccasion: false, Patient: var seats }
        && !(seats is { IsSeats: true, IsPlural: false } && seats.Has("a", "an", "1"))
        && (choice.By != choice.Of || seats.Name is not null || seats.Sense == Sense.Successor);

    private static bool Joins(Choice choice, NamedBody from, NamedBody to) =>
        (choice.By == from || (choice.By.IsElectorate && from.IsElectorate))
        && (choice.Of == to || (choice.Of.Head == "officer" && from.IsElectorate));

    private static bool ClosesBallot(LinkSentence sentence) =>
        sentence.Has(Sign.Exclusive)
        || sentence.Has(Sign.AtWill)
        || sentence.Has(Sign.OpenBallot, isDenied: true)
        || sentence.Words.Has("no");

    private static ClauseAnswer[] AnswersFor(NamedBody chooser, ResolvedText text) =>
        chooser.IsElectorate ? [ClauseAnswer.Members]
        : chooser == text.Board ? [ClauseAnswer.Board]
        : [ClauseAnswer.Chair, ClauseAnswer.Other];
}
