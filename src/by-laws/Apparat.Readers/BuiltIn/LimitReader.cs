using Apparat.Vocabulary;

namespace Apparat.Readers;

/// <summary>The last step of the built-in reader. A short answer says who has a power, and this notes on its row the words that may narrow it.</summary>
/// <param name="sectionOf">Gives a sentence with those near it under the same heading.</param>
/// <param name="framesOf">Gives the rules that the frames have read in a sentence, and whether they left words out.</param>
/// <param name="isChosen">Whether a person has chosen the reading of a sentence, and so has weighed its words.</param>
/// <param name="names">Who is who.</param>
internal sealed class LimitReader(
    Func<Excerpt, IEnumerable<Excerpt>> sectionOf,
    Func<Excerpt, (IEnumerable<Rule> Rules, bool IsPartial)> framesOf,
    Func<Excerpt, bool> isChosen,
    RoleNames names
)
{
    public List<Row> AddTo(IReadOnlyList<Row> rows) => [.. rows.Select(row => WithLimits(row, rows))];

    public PageLoophole AddTo(PageLoophole loophole, IReadOnlyList<Row> rows) =>
        loophole.Passages is [{ Excerpt: var own }, ..] && loophole.Read.Probability >= LoopholeQuestionPicker.LeastProbability
            ? loophole with
            {
                FailsQuoteCheck = !new LoopholeQuoteChecker(loophole.Kind, names.Board, rows).Shows(own.Place, own.Quote, After(own)),
            }
            : loophole;

    /// <summary>Whether the rules of a sentence hold only "subject to" something.</summary>
    public static bool HasProviso(IEnumerable<Rule> rules) =>
        rules.Any(rule => rule.TailOf<Proviso>() is { If: Proviso.Opening.SubjectTo });

    private Row WithLimits(Row row, IReadOnlyList<Row> rows) =>
        row switch
        {
            PowerRow { Sources: [_, ..] } power => Of(power, rows),
            RuleRow { Sources: [_, ..] } figure => Of(figure),
            SeatRow or TermRow or TermLimitRow or SizeRow => IsHedged(row) ? row with { LeewayAsRead = Leeway.Hedged } : row,
            BodyRow or NameRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => row,
            RuleRow or WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow => row,
            PowerRow or DecidersRow or WayRow or EntrenchmentRow => row,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => row,
        };

    private string After(Excerpt own) =>
        sectionOf(own).SkipWhile(near => near.Id != own.Id).Skip(1).FirstOrDefault(near => near.Citation == own.Citation)?.Quote ?? "";

    private PowerRow Of(PowerRow power, IReadOnlyList<Row> rows)
    {
        var isShared = rows.Any(other => other is PowerRow { IsShared: true } && other.Id == power.Id);
        var own = power.Sources[0];
        IEnumerable<Excerpt> limits = (power.Key.Body, power.Id) switch
        {
            _ when power.IsGiven && HasProviso(framesOf(own).Rules) => [own],
            (BodyIds.Members or BodyIds.Automatic, _) => [],

            // An answer that names several bodies does not say whether each can act alone.
            _ when isShared && power.IsSure => [own],
            (_, RuleIds.Expel) when Has(own, TopicPhrase.NarrowExpulsion) => [own],
            (_, RuleIds.Admit) => Near(own, TopicPhrase.Appeal).Where(near => near.Citation == own.Citation),
            (_, RuleIds.Remove) when Has(own, TopicPhrase.Appointees) => [own],
            (_, RuleIds.Remove) => Near(own, TopicPhrase.Ratifying),
            _ when power.Id == RuleIds.ConsentTo(RuleIds.Amend) => Near(own, TopicPhrase.WayRound),
            _ => [],
        };
        return power with
        {
            Unweighed = [.. limits.Where(words => !isChosen(words))],
            Conditions = ApprovalsOf(power) is [_, ..] approvals
                ? power.Conditions.Add(RowCondition.PossibleConsent(approvals))
                : power.Conditions,
            LeewayAsRead =
                IsRoutine(power, own) ? Leeway.Routine
                : IsForCause(power) ? Leeway.ForCause
                : IsHedged(power) || NamesGrounds(own) ? Leeway.Hedged
                : Leeway.Unknown,
            FailsQuoteCheck = !power.IsGiven && !IsShown(power, rows),
            SeemsUnchecked = power.Id == RuleIds.Expel && !sectionOf(own).Any(MayCheckExpulsion),
        };
    }

    // Grounds are worded in many ways, so any word that can open one counts.
    private static bool MayCheckExpulsion(Excerpt sentence)
    {
        var words = ParsedText.Of(sentence.Quote).Tokens;
        var givesAppeal = Has(sentence, TopicPhrase.Appeal) && !RareWordings.DeniesAppeal(words);
        var setsCondition = AnswerDetailReader.FindConditions(words).Any() || words.Has("who", "whose", "for", "hearing");
        return givesAppeal || setsCondition || RareWordings.NeedsGrounds(words) || Has(sentence, TopicPhrase.Reasons, TopicPhrase.Debts);
    }

    // The sentences by which somebody else may have to agree. The consent to an amendment has a row of its own.
    private ImmutableArray<Excerpt> ApprovalsOf(PowerRow power)
    {
        if (power.Id is not (RuleIds.Expel or RuleIds.Remove))
            return [];
        var (own, topic) = (power.Sources[0], power.Id == RuleIds.Expel ? TopicPhrase.Expulsion : TopicPhrase.Removal);
        return [.. sectionOf(own).Where(near => near.Id == own.Id || near.Quote == After(own) || Has(near, topic)).Where(AsksForApproval)];

        // An approval by some share, or in the sentence of the power, is mostly the deciding vote itself.
        bool AsksForApproval(Excerpt near)
        {
            var words = ParsedText.Of(near.Quote);
            var isFurther = near.Id != own.Id && Has(near, TopicPhrase.FurtherApproval) && words.Tokens.All(word => word.Count is null);
            return isFurther || words.Find(PhraseList.Steps).Contains(StepPhrase.OthersApprove);
        }
    }

    private static bool IsHedged(Row row) =>
        !row.Qualifiers.IsEmpty
        || row.Sources.Any(own => ParsedText.Of(own.Quote).Find(PhraseList.Cues).Overlaps([Cue.Negation, Cue.Exception, Cue.Approval]));

    private bool IsForCause(PowerRow power) =>
        IsFramedForCause(power)
        || (
            power.Id is RuleIds.Expel or RuleIds.Remove or RuleIds.RemoveChair
            && power.Sources.Any(own => RareWordings.NeedsGrounds(ParsedText.Of(own.Quote).Tokens))
        );

    private bool IsFramedForCause(PowerRow power) =>
        power.Id is RuleIds.Expel or RuleIds.Remove
        && power.Sources.SelectMany(own => framesOf(own).Rules).Where(rule => rule is Expels or Dismisses).ToList() is [_, ..] removals
        && removals.TrueForAll(rule => rule.TailOf<Cause>() is not null);

    // Words such as "without a hearing" widen a power.
    private bool NamesGrounds(Excerpt own) =>
        (Has(own, TopicPhrase.Grounds, TopicPhrase.Reasons, TopicPhrase.Debts) || framesOf(own).IsPartial) && !Has(own, TopicPhrase.Waiver);

    // A guess must be shown by its sentence, and a sure power not refuted.
    private bool IsShown(PowerRow power, IReadOnlyList<Row> rows)
    {
        if (power.Key.Body == BodyIds.Members || LoopholeQuestionPicker.KindOf(power) is not { } kind)
            return true;
        var own = power.Sources[0];

        var test = new LoopholeQuoteChecker(kind, names.Board, rows);
        return power.IsSure
            ? power.Sources.Any(cited => !test.Refutes(cited.Quote, After(cited)))
            : test.Shows(own.Place, own.Quote, After(own));
    }

    private static bool IsRoutine(PowerRow power, Excerpt own) =>
        (power.Key.Body, power.Id) switch
        {
            (BodyIds.Automatic, RuleIds.Admit) => Has(own, TopicPhrase.Owners) || !(power.IsSure || Has(own, TopicPhrase.OpenDoor)),
            (_, RuleIds.Admit) => !Has(own, TopicPhrase.Approval),
            (_, RuleIds.Vacancy) => Has(own, TopicPhrase.Stopgaps),
            _ when Has(own, TopicPhrase.Misconduct, TopicPhrase.AtWill) => false,
            (BodyIds.Board, RuleIds.Remove) => Has(own, TopicPhrase.ForAbsence, TopicPhrase.Idleness),
            // The learned reader does not count a lapse for unpaid dues. If it is sure of a power, the clause allows more, unless it says "only".
            (_, RuleIds.Expel or RuleIds.Suspend) => Has(own, power.IsSure ? TopicPhrase.OnlyDebts : TopicPhrase.Debts),
            _ => false,
        };

    private RuleRow Of(RuleRow figure)
    {
        var own = figure.Sources[0];
        var isBare = RowAnswers.CountsOf(figure).All(count => count.Amount == Quantity.Majority);
        IEnumerable<Excerpt> limits = (figure.Key.Body, figure.Id) switch
        {
            (_, RuleIds.Quorum) when Has(own, TopicPhrase.OneMatter) => [own],
            (BodyIds.Members, RuleIds.Quorum) when Has(own, TopicPhrase.Insiders) => [own],
            (BodyIds.Board, RuleIds.Remove) when Has(own, TopicPhrase.AtWill) => Near(own, TopicPhrase.Appeal, TopicPhrase.Veto),
            (BodyIds.Board, RuleIds.Remove) => Near(own, TopicPhrase.Grounds, TopicPhrase.Appeal, TopicPhrase.Veto)
                .Where(near => !IsOnLapse(near)),
            (BodyIds.Members, RuleIds.Amend) when isBare => sectionOf(own)
                .Where(near => IsHigherVote(near, figure) || NeedsTheBoard(near, own)),
            _ => [],
        };
        return figure with
        {
            Unweighed = [.. limits.Where(words => !isChosen(words))],
            NeedsOfficers =
                figure.Id == RuleIds.Quorum && ByLawTopic.OfficersNeeded.IsIn(own.Quote) && !Has(own, TopicPhrase.OfficersApart),
        };
    }

    private static bool IsHigherVote(Excerpt near, RuleRow majority) =>
        near.Citation == majority.Sources[0].Citation && near.Id != majority.Sources[0].Id && Has(near, TopicPhrase.HighShare);

    private static bool NeedsTheBoard(Excerpt near, Excerpt own) =>
        (near.Id == own.Id || Has(near, TopicPhrase.Limits)) && RareWordings.NeedsTheBoard(ParsedText.Of(near.Quote).Tokens);

    // A seat that falls vacant after missed meetings is another way to lose it, and no condition on a removal.
    private static bool IsOnLapse(Excerpt sentence) =>
        Has(sentence, TopicPhrase.Absence) && Has(sentence, TopicPhrase.Vacancy) && !Has(sentence, TopicPhrase.Removal);

    private IEnumerable<Excerpt> Near(Excerpt own, params TopicPhrase[] phrases) => sectionOf(own).Where(near => Has(near, phrases));

    private static bool Has(Excerpt sentence, params TopicPhrase[] phrases) =>
        ParsedText.Of(sentence.Quote).Find(PhraseList.Topics).Overlaps(phrases);
}
