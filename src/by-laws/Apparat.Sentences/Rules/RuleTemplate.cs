namespace Apparat.Sentences;

/// <summary>The conditions that a sentence can put on a rule, in the order in which they are written.</summary>
[Flags]
internal enum ConditionKinds
{
    None = 0,
    Cause = 1 << 0,
    Majority = 1 << 1,
    Method = 1 << 2,
    Pool = 1 << 3,
    Slate = 1 << 4,
    Consent = 1 << 5,
    Notice = 1 << 6,
    Secret = 1 << 7,
    Petition = 1 << 8,
    Until = 1 << 9,
    RestOfTerm = 1 << 10,
    Successive = 1 << 11,
    Quorum = 1 << 12,
    Order = 1 << 13,
    Ties = 1 << 14,
    Lasting = 1 << 15,
    Shortage = 1 << 16,

    /// <summary>A condition that only one form has, such as "besides voting".</summary>
    Own = 1 << 17,

    Vote = Majority | Secret | Notice | Quorum,
}

/// <summary>
/// A sentence pattern of the scenario language. In its template A acts, T is acted on, and D is a detail such as a number. "any:T" speaks of
/// one member of a body. A verb has its singular and its plural.
/// </summary>
/// <remarks>A word of the vocabulary reads this sentence again, and lint rules see its effects: Limits/Proxy.cs gives a ProxyNorm.</remarks>
internal sealed record RuleTemplate(string Template, ConditionKinds Takes = ConditionKinds.None, bool ListsTargets = false)
{
    private const ConditionKinds Choice = ConditionKinds.Pool | ConditionKinds.Consent | ConditionKinds.Until | ConditionKinds.Shortage;
    private const ConditionKinds Ballot = ConditionKinds.Majority | ConditionKinds.Secret | ConditionKinds.Method | ConditionKinds.Slate;

    public static readonly RuleTemplate Elects = new("A elects/elect T", Choice | Ballot | ConditionKinds.Ties, ListsTargets: true);
    public static readonly RuleTemplate Appoints = new("A appoints/appoint T", Choice, ListsTargets: true);
    public static readonly RuleTemplate Coopts = new("A coopts/coopt T", Choice | Ballot);
    public static readonly RuleTemplate FillsVacancies = new(
        "A fills/fill vacancies of T",
        Choice | ConditionKinds.Majority | ConditionKinds.Secret | ConditionKinds.RestOfTerm
    );
    public static readonly RuleTemplate NextPlaced = new("the next-placed takes a vacant seat of T");
    public static readonly RuleTemplate ExOfficio = new("A sits/sit in T ex officio");
    public static readonly RuleTemplate WithoutVote = new("A sits/sit in T without a vote");
    public static readonly RuleTemplate Succeeds = new("A succeeds/succeed T D");
    public static readonly RuleTemplate StandsIn = new("A stands/stand in for T");
    public static readonly RuleTemplate Confirms = new("A confirms/confirm T", ConditionKinds.Majority, ListsTargets: true);
    public static readonly RuleTemplate Nominates = new("A nominates/nominate for T");
    public static readonly RuleTemplate NominatesForEach = new("A nominates/nominate at least D for each seat of T");
    public static readonly RuleTemplate NominateTogether = new("D together nominates/nominate for T");
    public static readonly RuleTemplate Enlarges = new("A enlarges/enlarge T", ConditionKinds.Majority);

    public static readonly RuleTemplate Dismisses = new(
        "A dismisses/dismiss any:T",
        ConditionKinds.Vote | ConditionKinds.Cause | ConditionKinds.Consent | ConditionKinds.Petition,
        ListsTargets: true
    );
    public static readonly RuleTemplate AtPleasure = new("T serves/serve at the pleasure of A");
    public static readonly RuleTemplate ChooserRemoves = new(
        "those who choose T may remove them",
        ConditionKinds.Majority | ConditionKinds.Cause | ConditionKinds.Notice,
        ListsTargets: true
    );
    public static readonly RuleTemplate Admits = new("A admits/admit T", ConditionKinds.Majority | ConditionKinds.Secret);
    public static readonly RuleTemplate Expels = new("A expels/expel any:T", ConditionKinds.Vote | ConditionKinds.Cause);
    public static readonly RuleTemplate Suspends = new(
        "A suspends/suspend any:T",
        ConditionKinds.Vote | ConditionKinds.Cause | ConditionKinds.Lasting,
        ListsTargets: true
    );
    public static readonly RuleTemplate HearsAppeals = new("A hears/hear appeals against T", ConditionKinds.Majority);

    public static readonly RuleTemplate Amends = new(
        "A amends/amend these by-laws",
        ConditionKinds.Vote | ConditionKinds.Consent | ConditionKinds.Petition | ConditionKinds.Successive
    );
    public static readonly RuleTemplate ProposesAmendments = new("D proposes/propose amendments");
    public static readonly RuleTemplate Dissolves = new(
        "A dissolves/dissolve the organisation",
        ConditionKinds.Majority | ConditionKinds.Notice | ConditionKinds.Quorum | ConditionKinds.Consent | ConditionKinds.Successive
    );
    public static readonly RuleTemplate Decides = new("A decides/decide policy", ConditionKinds.Majority);
    public static readonly RuleTemplate DecidesOn = new("A decides/decide on D", ConditionKinds.Majority);
    public static readonly RuleTemplate DecidesInWriting = new("A decides/decide in writing", ConditionKinds.Majority);
    public static readonly RuleTemplate Overrides = new("A overrides/override T", ConditionKinds.Majority);
    public static readonly RuleTemplate Overturns = new(
        "A overturns/overturn decisions of T",
        ConditionKinds.Majority | ConditionKinds.Petition
    );
    public static readonly RuleTemplate Vetoes = new("A vetoes/veto decisions of T");
    public static readonly RuleTemplate Delegates = new("A delegates/delegate its powers to T");
    public static readonly RuleTemplate ActsFor = new("A acts/act for T between meetings");

    public static readonly RuleTemplate Convenes = new("A convenes/convene T", ConditionKinds.Notice, ListsTargets: true);
    public static readonly RuleTemplate CallsSpecial = new("A calls/call a special meeting of T", ConditionKinds.Notice);
    public static readonly RuleTemplate Requisitions = new("D calls/call a meeting of T", ConditionKinds.Notice);
    public static readonly RuleTemplate SetsAgenda = new("A sets/set the agenda of T", ListsTargets: true);
    public static readonly RuleTemplate Quorum = new("A needs/need D");
    public static readonly RuleTemplate AdjournedQuorum = new("when adjourned, A needs/need D");
    public static readonly RuleTemplate BreaksTies = new("A breaks/break ties in T");
    public static readonly RuleTemplate OnlyBreaksTies = new("A only breaks/break ties in T");
    public static readonly RuleTemplate KeepsRoll = new("A keeps/keep the roll of T");
    public static readonly RuleTemplate CountsVotes = new("A counts/count the votes for T");

    public static readonly RuleTemplate Proxy = new("A votes/vote by proxy");
    public static readonly RuleTemplate NoProxy = new("A does/do not vote by proxy");
    public static readonly RuleTemplate ByShares = new("A votes/vote by shares");
    public static readonly RuleTemplate WaitingPeriod = new("A of at least D vote");
    public static readonly RuleTemplate VotingAge = new("A votes/vote from the age of D");
    public static readonly RuleTemplate Arrears = new("A in arrears D do not vote");
    public static readonly RuleTemplate OwnCase = new("members of A do not vote on their own case");

    public static readonly RuleTemplate MustHold = new("each:T must hold A");
    public static readonly RuleTemplate Standing = new("T needs/need D years of standing", ListsTargets: true);
    public static readonly RuleTemplate LeastAge = new("each:T is at least D years old");
    public static readonly RuleTemplate RetiringAge = new("each:T retires at the age of D");
    public static readonly RuleTemplate NotTogether = new("A may not be held together with T");
    public static readonly RuleTemplate TermLimit = new("each:T serves at most D");
    public static readonly RuleTemplate Retires = new("D of T retires/retire at each A", ConditionKinds.Ties);
    public static readonly RuleTemplate Absence = new("a:T absent from D meetings in a row leaves T");
    public static readonly RuleTemplate SharingCap = new("at most D");

    /// <summary>Whether it takes something away from people, or changes the rules.</summary>
    public bool IsGrave => Takes.HasFlag(ConditionKinds.Cause) || this == Amends || this == Vetoes;

    /// <summary>Whether it is the regular way into a body.</summary>
    public bool FillsSeats => this == Elects || this == Appoints || this == Coopts;
}
