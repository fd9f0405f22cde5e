namespace Apparat.Rulebooks;

/// <summary>All that a rulebook sets against the free use of one row. Every command asks here whether it is limited, and by what.</summary>
internal sealed class RowLimits(Row row, Rulebook book)
{
    public Leeway Leeway =>
        FreeRow switch
        {
            { IsFree: true } => Leeway.Free,
            { IsFree: false } => Leeway.Bound,
            _ when row.LeewayAsRead < Leeway.ForCause && row.Conditions.Any(one => one.Kind == ConditionKind.Grounds) => Leeway.ForCause,
            _ => row.LeewayAsRead,
        };

    /// <summary>Whether a row says that it needs no grounds. A route to control takes that.</summary>
    public bool IsAtWill => Leeway == Leeway.Free;

    /// <summary>Whether it needs grounds or a fixed test. Who else must agree is among its <see cref="Conditions"/>.</summary>
    public bool IsLimited => Leeway >= Leeway.ForCause;

    /// <summary>Whether it is known to hold without any condition. A yes to "may they?" takes that.</summary>
    /// <remarks>To confirm who has a power is not to confirm that it is free.</remarks>
    public bool IsUnconditional
    {
        get
        {
            var areLimitsRead = row is PowerRow ? FreeRow is { IsGiven: true } : row.IsGiven && book.IsReadByModel;
            return (areLimitsRead || row.StandsAlone) && !All.Any();
        }
    }

    /// <summary>Whether other rows show that a power cannot be turned against the voters or those whom they chose. No warning survives that.</summary>
    public bool SparesVoters => row is PowerRow power && (Leeway == Leeway.Bound || NeedsVoters || SparesElected(power));

    /// <summary>The same, or the built-in reader takes it for a fixed test. A person may overrule that reader.</summary>
    public bool SeemsToSpareVoters => Leeway == Leeway.Routine || SparesVoters;

    /// <summary>The consents that it always needs. Any one of the bodies of each can give it.</summary>
    public IEnumerable<RowCondition> Consents =>
        row.Conditions.Where(one => one is { Kind: ConditionKind.Consent, Case: "", Bodies: [_, ..] });

    /// <summary>Whether the voters themselves must agree.</summary>
    public bool NeedsVoters => Consents.Any(one => one.Bodies.All(book.IsElectorate));

    /// <summary>The powers to hear an appeal against it. Only an expulsion has any.</summary>
    public IEnumerable<PowerRow> Appeals => row is PowerRow && RuleIds.AppealAgainst(row.Id) is { } appeal ? book.Powers(appeal) : [];

    /// <summary>Whether the voters themselves, or somebody outside, hear an appeal against it.</summary>
    public bool HasFairAppeal =>
        Appeals.Any(appeal => book.IsElectorate(appeal.Key.Body) || book.RoleOf(appeal.Key.Body) == BodyIds.Outside);

    /// <summary>An appeal that the built-in reader only guesses; null if there is none. Every command asks before it counts on one.</summary>
    public PowerRow? GuessedAppeal => Appeals.FirstOrDefault(appeal => !appeal.IsSure);

    /// <summary>Words by which others may have to agree; null if there are none, or once a person has named all who must.</summary>
    public RowCondition? PossibleConsent => Conditions.FirstOrDefault(one => one.Kind == ConditionKind.PossibleConsent);

    /// <summary>Whether others may have to agree, or it was given with a condition that may bind it. A warning that rests on it is a question.</summary>
    public bool MayBeRestrained => Conditions.Any(one => one.IsConsent || (row.IsGiven && !IsAtWill && one.Kind != ConditionKind.Grounds));

    /// <summary>The conditions of the row and of its vote, in words.</summary>
    public IEnumerable<RowCondition> Conditions => WithVote.SelectMany(one => book.LimitsOf(one).Stated()).DistinctBy(one => one.Text);

    /// <summary>The same with what the built-in reader only suspects, and with the rules for other cases.</summary>
    public IEnumerable<RowCondition> All =>
        Conditions.Concat(WithVote.SelectMany(Suspected)).Concat(OfOtherRows()).DistinctBy(one => one.Text);

    private Row[] WithVote =>
        row is PowerRow power && book.Meeting(power.Key.Body).Find(power.Way) is { } majority ? [row, majority] : [row];

    // Only a given power is worth reading its steps for. The consent to an amendment has a row of its own.
    private ClauseDemand? ApprovalInSteps =>
        row is PowerRow { IsGiven: true, Id: not RuleIds.Amend } power && book.Find<ConsentRow>(power) is null
            ? book.ProcedureOf(power)?.Demands.FirstOrDefault(demand => demand.Kind == StepKind.Consent)
            : null;

    private FreeRow? FreeRow => row is PowerRow power ? book.Find<FreeRow>(power) : null;

    private bool SparesElected(PowerRow power) =>
        book.Find<ScopeRow>(power) is { Choosers: [_, ..] reached, Certainty: not Certainty.PleaseCheck }
        && !reached.Any(book.IsElectorate)
        && book.SeatsOf(BodyIds.Board)?.Choosers.Any(by => !reached.Contains(by.Id)) == true;

    private IEnumerable<RowCondition> Stated()
    {
        var isLimitWorded = row.Conditions.Any(one => one.Kind is ConditionKind.Grounds or ConditionKind.Limit or ConditionKind.Note);
        if (Leeway == Leeway.ForCause && !isLimitWorded)
            yield return RowCondition.Grounds(row.Sources);
        if (Leeway == Leeway.Routine && !isLimitWorded && row.Id is RuleIds.Expel or RuleIds.Remove)
            yield return new("Only in the case that its clause names", row.Sources, ConditionKind.Limit);

        // A guess is to be checked as a whole. Beside a sure power, a possible consent is all that is left to check.
        foreach (
            var condition in row.Conditions.Where(one => one.Kind != ConditionKind.PossibleConsent || row is PowerRow { IsSure: true })
        )
            yield return condition;
        if (ApprovalInSteps is { } approval)
            yield return RowCondition.PossibleConsent(approval.Sources);
        foreach (var exception in (row is RuleRow rule ? rule.Questions : row.Exceptions).Where(one => !one.IsRefusal))
            yield return new(CardSteps.Say(exception).TrimEnd('.'), exception.Sources, ConditionKind.Exception);
    }

    private static IEnumerable<RowCondition> Suspected(Row read)
    {
        foreach (var consent in read.Conditions.Where(one => one.Kind == ConditionKind.PossibleConsent))
            yield return consent;
        foreach (var words in read.Qualifiers)
            yield return new($"The document adds: “{words}”", []);
        if (read is PowerRow && !read.Unweighed.IsEmpty)
            yield return new("Other words may limit it", read.Unweighed);
    }

    private IEnumerable<RowCondition> OfOtherRows()
    {
        if (row is not PowerRow power)
            yield break;
        var mayNeedOthers = book.Find<ConsentRow>(power) is null && book.ProcedureOf(power) is { MayNeedOthers: true };
        if (power.IsShared || mayNeedOthers)
            yield return new("It may not be able to act alone", []);
        if (power.Id == RuleIds.Amend && book.Find<EntrenchmentRow>(BodyIds.Members) is { IsEntrenched: true } entrenchment)
            yield return new("Some rules are harder to change", entrenchment.Sources);
        if (power.Id is RuleIds.Remove or RuleIds.Vacancy && book.FirstPeriodOf(BodyIds.Board) is { } first)
            yield return new($"{Writing.Capital(first.Period)}, the seats have a rule of their own", first.Sources);
    }
}
