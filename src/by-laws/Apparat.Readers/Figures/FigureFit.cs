namespace Apparat.Readers;

/// <summary>Points for how well a figure fits a question: by matter, body and kind of meeting. The weights are set by hand.</summary>
internal sealed class FigureFit(RuleIndex rules, FigureQuery inquiry)
{
    private const double ForMatter = 4;
    private const double ForBody = 2.5;
    private const double ForOccasion = 1.5;
    private const double Never = double.NegativeInfinity;

    // A form has no words of its own, so the search says less about it.
    private bool HasWords => inquiry.Stems is not [];

    private bool IsGrave => DecisionSubjects.Grave.Contains(inquiry.Matter);

    /// <summary>For being a rule on what is decided.</summary>
    public double OfMatter(StatedFigure figure) =>
        figure switch
        {
            StatedCount { Purpose: CountPurpose.Vote } vote => AsVote(vote),
            StatedCount { Purpose: CountPurpose.Request } => AsRequest(figure.Source),
            // A quorum needs no further sign to count.
            StatedCount => AsGeneral(figure.Source) + 2,
            StatedLeadTime notice => AsNotice(notice),
        };

    /// <summary>For being about the same body. The other body costs more than the same one gains.</summary>
    public double OfBody(StatedFigure figure)
    {
        var standsIn = figure.Holder.IsFurther && figure.Holder.Body == rules.Book.StandInFor(inquiry.Body ?? BodyIds.Members);
        var agreement = standsIn ? inquiry.Holder.Support : figure.Holder.For(inquiry.Holder);
        // A question on a vote often names the people whom it concerns, and not those who decide.
        var cost = HasWords && inquiry.Kind == InquiryKind.Vote ? 1.5 : 2.5;
        var isOfUnaskedBody = figure.Holder.IsFurther && !standsIn && agreement <= 0;
        return (ForBody * agreement * (agreement < 0 ? cost : 1)) - (isOfUnaskedBody ? 2 : 0);
    }

    /// <summary>For naming the same kind of meeting.</summary>
    public double OfOccasion(RuleSentence sentence)
    {
        var named = Array.FindAll(DecisionSubjects.Occasions, sentence.Subjects.Contains);
        if (named.Length == 0)
            named = Array.FindAll(DecisionSubjects.Occasions, occasion => sentence.About(occasion) >= 0.7);
        if (inquiry.Subjects.Overlaps(named))
            return ForOccasion;
        var asksAnother = inquiry.Subjects.Overlaps(DecisionSubjects.Occasions);
        return named switch
        {
            [Subject.Special] when inquiry.Kind != InquiryKind.Signatures => asksAnother ? -4 : -ForOccasion,
            [_] when asksAnother => -2.5,
            _ => 0,
        };
    }

    // A rule for one matter beats the general rule there, and is out of place elsewhere.
    private double AsGeneral(RuleSentence sentence)
    {
        if (AboutMatter(sentence) is > 0.5 and var about)
            return ForMatter * about;
        return -DecisionSubjects.All.Except(inquiry.Subjects).Select(other => Cost(other) * sentence.About(other)).DefaultIfEmpty().Max();

        static double Cost(Subject matter) =>
            DecisionSubjects.Grave.Contains(matter) ? ForMatter
            : DecisionSubjects.Routine.Contains(matter) ? 0.7
            : 2;
    }

    private double AsNotice(StatedLeadTime period)
    {
        var sentence = period.Source;
        var ofTelling = (1.5 * sentence.About(Subject.Notice)) + (sentence.Stems.Contains("meet") ? 0.5 : 0);
        var isOfNotice = (inquiry.Cues.Contains(Cue.HandsIn), period.IsHandedIn) switch
        {
            (true, true) => ForMatter,
            (true, false) => 0,
            (false, true) when HasWords => ofTelling - ForOccasion,
            _ => ofTelling,
        };
        var missesMatter = IsGrave && sentence.About(inquiry.Matter) == 0;
        return AsGeneral(sentence) + isOfNotice - (missesMatter ? 2 : 0);
    }

    private double AsRequest(RuleSentence sentence)
    {
        if (inquiry.Matter is null)
            return Math.Max(sentence.About(Subject.Special), sentence.About(Subject.Call)) is var calls && (calls > 0 || HasWords)
                ? AsGeneral(sentence) + calls
                : Never;
        if (AboutMatter(sentence) is > 0 and var about)
            return ForMatter * about;
        return inquiry.Subjects.Overlaps([Subject.Special, Subject.Call]) ? AsGeneral(sentence) : Never;
    }

    private double AsVote(StatedCount vote)
    {
        var about = AboutMatter(vote.Source);
        if (about <= (IsGrave ? 0 : 0.5))
            return IsGrave || inquiry.Matter == Subject.Unmet ? Never : AsOrdinaryVote(vote);
        // The heading may be about this matter, and the sentence about another.
        var namesAnother =
            about < 1 && DecisionSubjects.Grave.Except(inquiry.Subjects).Any(m => !IsOusting(m) && vote.Source.Subjects.Contains(m));
        return (ForMatter * about) - (namesAnother ? 3 : 0) - (IsGrave ? 0 : 1);

        bool IsOusting(Subject matter) => matter is Subject.Remove or Subject.Expel && inquiry.Matter is Subject.Remove or Subject.Expel;
    }

    // Ordinary business mostly has a sentence on "all questions", and takes a plain majority.
    private static double AsOrdinaryVote(StatedCount vote)
    {
        var sentence = vote.Source;
        var isGeneral = sentence.Cues.Contains(Cue.AnyBusiness);
        var unusual = vote.Amount switch
        {
            var amount when amount == Quantity.Majority => 0,
            { Number: 1, OutOf: 1 } => 2,
            _ => 1,
        };
        return (isGeneral ? 1.5 : -2.5) - DecisionSubjects.All.Max(matter => Cost(matter) * sentence.About(matter)) - unusual;

        double Cost(Subject matter) =>
            matter switch
            {
                not Subject.Adjourn when isGeneral && !sentence.Subjects.Contains(matter) => 1,
                Subject.Elect or Subject.Agenda when isGeneral => 0.5,
                _ => DecisionSubjects.Grave.Contains(matter) || matter == Subject.Unmet ? 5 : 3,
            };
    }

    private double AboutMatter(RuleSentence sentence) => inquiry.Matter is { } matter ? sentence.AboutMatter(matter) : 0;
}
