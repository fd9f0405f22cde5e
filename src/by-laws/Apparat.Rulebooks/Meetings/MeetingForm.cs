namespace Apparat.Reviewing.Meetings;

/// <summary>Who meets, and on what occasion.</summary>
public enum MeetingKind
{
    /// <summary>The annual meeting of the members.</summary>
    Annual,

    /// <summary>A meeting of the members that was called for some purpose.</summary>
    Special,

    /// <summary>Any other meeting of the members.</summary>
    Regular,

    /// <summary>A meeting of the main governing body.</summary>
    Board,

    /// <summary>A meeting of the members that is held again because too few came.</summary>
    Adjourned,
}

/// <summary>What the user has filled in. Each part of a meeting needs only its own fields.</summary>
/// <param name="Kind">Who meets.</param>
/// <param name="Tally">Who came, and how they voted.</param>
/// <param name="Holidays">The weekdays that are no working days.</param>
/// <param name="Day">The day of the meeting.</param>
/// <param name="Time">Its time, for the notice.</param>
/// <param name="Place">Its place, for the notice.</param>
/// <param name="Decision">The id of the rule that the votes are counted by.</param>
/// <param name="Motion">What was moved, for the minutes.</param>
/// <param name="CastingVote">Whether a casting vote was for the motion; null if none was cast.</param>
/// <param name="Sent">The day on which the notice went out.</param>
/// <param name="OnTheList">How a list of members was counted, if the numbers come from one.</param>
/// <param name="Exceptions">The answers to the questions on exceptions.</param>
public sealed record MeetingForm(
    MeetingKind Kind,
    MeetingTally Tally,
    DateOnly[] Holidays,
    DateOnly? Day = null,
    string? Time = null,
    string? Place = null,
    string? Decision = null,
    string? Motion = null,
    bool? CastingVote = null,
    DateOnly? Sent = null,
    string[]? OnTheList = null,
    ExceptionAnswer[]? Exceptions = null
)
{
    /// <summary>Whether some votes were not given, and are taken to be as good for a declared result as they can be.</summary>
    internal bool IsAtBest { get; init; }

    /// <summary>How long before the meeting the notice went out, where that is told in place of a day.</summary>
    internal NoticeLength? NoticeGiven { get; init; }

    internal Circumstance[] Circumstances { get; init; } = [];

    /// <summary>Whether the candidates are no more than the places, so that nobody voted.</summary>
    internal bool IsUnopposed { get; init; }

    internal BrokenTie? BrokenTie { get; init; }

    /// <summary>How many of the votes came by post from absent members.</summary>
    internal decimal Postal { get; init; }

    /// <summary>How many of the abstentions were blank or spoilt ballots.</summary>
    internal decimal Blank { get; init; }

    /// <summary>Whether the conditions beside a confirmed majority are asked about, and not only quoted.</summary>
    internal bool AsksConditions { get; init; }
}

/// <summary>Whether an exception applies to this vote.</summary>
/// <param name="Id">That of its <see cref="ExceptionView"/>.</param>
/// <param name="Applies">The answer to its question.</param>
public sealed record ExceptionAnswer(string Id, bool Applies);

/// <summary>A case in which a rule of a count does not hold.</summary>
/// <param name="Id">By which it is answered.</param>
/// <param name="Question">A yes means that this is such a case.</param>
/// <param name="Clauses">Its quotations.</param>
/// <param name="Applies">The answer; null if none was given.</param>
public sealed record ExceptionView(string Id, string Question, Excerpt[] Clauses, bool? Applies);

/// <summary>A meeting, worked out as far as its form is filled in.</summary>
/// <param name="Title">That of the document.</param>
/// <param name="Name">"Annual meeting".</param>
/// <param name="Deadlines">The earliest first.</param>
/// <param name="OnDays">What else bears on the days.</param>
/// <param name="Quorum">The general quorum.</param>
/// <param name="Door">Whether it is met; null without any numbers.</param>
/// <param name="Decisions">Each kind of decision.</param>
/// <param name="Count">The result of the vote; null without any votes.</param>
/// <param name="OnTies">What holds if a vote is tied.</param>
public sealed record MeetingView(
    string Title,
    string Name,
    DeadlineView[] Deadlines,
    string[] OnDays,
    RuleView Quorum,
    CountView? Door,
    DecisionView[] Decisions,
    CountView? Count,
    string OnTies
)
{
    /// <summary>Null unless the document has changed since its rules were saved, and nobody has said that they still hold.</summary>
    public DocumentChange? Change { get; init; }

    /// <summary>The other rules that a person has confirmed, such as that on ties.</summary>
    public RuleView[] Settings { get; init; } = [];

    /// <summary>The further clauses that bear on its days, such as one on the month, or with a period that Apparat cannot count.</summary>
    public OpenTopic[] OnOtherDays { get; init; } = [];

    /// <summary>The signatures that force the meeting; null unless it is a special one, or some were counted.</summary>
    public RuleView? Request { get; init; }

    /// <summary>Whether they are enough; null if none were counted.</summary>
    public CountView? Signatures { get; init; }

    /// <summary>The decision that the form is about; null if it names none and has no votes.</summary>
    public DecisionView? Chosen { get; init; }
}

/// <summary>A deadline, quorum or majority with its sentences.</summary>
/// <param name="Id">By which it is confirmed.</param>
/// <param name="Title">What it is for.</param>
/// <param name="Words">The rule, or "not answered yet".</param>
/// <param name="Readings">Each way to take it, as it can be typed.</param>
/// <param name="Clauses">Its quotations.</param>
/// <param name="Caution">What the clauses also say; mostly empty.</param>
/// <param name="IsConfirmed">Whether the user has confirmed it.</param>
/// <param name="Examples">What could be typed in its place.</param>
public sealed record RuleView(
    string Id,
    string Title,
    string Words,
    string[] Readings,
    Excerpt[] Clauses,
    string Caution,
    bool IsConfirmed,
    string Examples
)
{
    /// <summary>The status of a rule that only the built-in reader has found.</summary>
    public const string NotConfirmed = "not confirmed";

    private const int WordsInLabel = 10;

    /// <summary>"confirmed", "read by a language model" or "not confirmed".</summary>
    public string Status { get; init; } = NotConfirmed;

    /// <summary>The usual figures for such a rule, for a menu. Confirming a share of the votes then asks of whom.</summary>
    public string[] Figures { get; init; } = [];

    /// <summary>Up to three other sentences that may give the rule, the likeliest first.</summary>
    public Excerpt[] Others { get; init; } = [];

    /// <summary>Its <see cref="Clauses"/> with all the sentences that stand under the same number.</summary>
    public Excerpt[] WholeClauses { get; init; } = [];

    /// <summary>Those sentences with a figure or a person that no rule uses. Each vote asks about them.</summary>
    public Excerpt[] NotCounted { get; init; } = [];

    /// <summary>Whether it is a confirmed quorum or majority, and nobody has said if it needs anything else.</summary>
    public bool MayNeedMore { get; init; }

    /// <summary>What to show in place of the rule until a person or a language model has given it; after that null.</summary>
    public OpenTopic? Topic { get; init; }

    /// <summary>Whether nobody has given it, so that its <see cref="Readings"/> are only figures to choose from.</summary>
    public bool IsOnlyQuoted => Topic is not null;

    internal RuleForm? Form { get; init; }

    /// <summary>Whether the user has given another figure than its clauses have.</summary>
    internal bool IsCorrected { get; init; }

    /// <summary>Its title. That of a rule which is known only by its clause says little, so the first words of its sentence follow.</summary>
    internal string Label =>
        Id.StartsWith(RuleIds.OfClause, StringComparison.Ordinal) && Clauses is [{ Quote: [_, ..] quote }, ..]
            ? $"{Title}: “{string.Join(' ', quote.Split(' ').Take(WordsInLabel))} …”"
            : Title;

    /// <summary>Its id, and its label too where the id is no word.</summary>
    internal string TypedAs => Label == Title ? Id : $"{Id} ({Label})";
}

/// <summary>A deadline. Its days are null until the meeting has one, and its rule is given.</summary>
/// <param name="Rule">Its rule.</param>
/// <param name="Text">The days in words.</param>
/// <param name="SafeDay">The last day that is in time however the days are counted.</param>
/// <param name="LastDay">The last day if that day itself counts.</param>
/// <param name="FirstDay">The first day, if the rule has a longest period.</param>
public sealed record DeadlineView(RuleView Rule, string Text, DateOnly? SafeDay = null, DateOnly? LastDay = null, DateOnly? FirstDay = null)
{
    /// <summary>Whether it is the notice of the meeting itself.</summary>
    public bool IsNotice => Rule.Id == RuleIds.Notice;

    /// <summary>Whether the notice went out too early or too late on every reading.</summary>
    internal bool IsMissed { get; init; }

    internal SendingWindow? Window { get; init; }

    /// <summary>Where it stands in a list by date.</summary>
    internal DateOnly? Due => SafeDay ?? Rule.Topic?.Clauses.FirstOrDefault()?.EarliestDay;
}

/// <summary>A kind of decision, its own quorum if it has one, and the votes that it takes of those who came.</summary>
public sealed record DecisionView(RuleView Rule, RuleView? Quorum, string Needed)
{
    /// <summary>Stands in place of the votes that it takes if too few came.</summary>
    public const string NoQuorum = "no quorum";
}

/// <summary>A quorum or a vote, counted on every reading.</summary>
/// <param name="Verdict">Open if the readings differ.</param>
/// <param name="Text">The result in a sentence or two.</param>
/// <param name="Sums">The arithmetic of each reading.</param>
public sealed record CountView(CountVerdict Verdict, string Text, string[] Sums)
{
    /// <summary>The fewest who are enough on each reading; null if that is not known.</summary>
    public decimal? Needed { get; init; }

    /// <summary>The winners of an election.</summary>
    public string[] Elected { get; init; } = [];

    /// <summary>What must be settled for a verdict, if another sentence gives another result; otherwise null.</summary>
    public RuleDoubt? Doubt { get; init; }

    /// <summary>The exceptions that could change the result.</summary>
    public ExceptionView[] Exceptions { get; init; } = [];

    /// <summary>What else bears on the result.</summary>
    public string[] Notes { get; init; } = [];

    /// <summary>The sentences for the minutes; empty while the result is open.</summary>
    public string Minutes { get; init; } = "";

    /// <summary>The verdict, or while that waits for a rule, what the figures give by the reader's guess.</summary>
    public CountVerdict ByFigures => ByGuess ?? Verdict;

    internal CountVerdict? ByGuess { private get; init; }

    /// <summary>The rules that must be confirmed for a result: "the majority and the quorum". Mostly null.</summary>
    internal string? Awaits { get; init; }

    /// <summary>What it takes and what it has, with a space before it.</summary>
    internal string Margin { get; init; } = "";

    /// <summary>Each test of each reading, worked out.</summary>
    internal CountedTest[] Tests { get; init; } = [];

    /// <summary>The number for lack of which the result is open.</summary>
    internal MeetingNumber? Missing { get; init; }

    /// <summary>The rule whose readings give different results.</summary>
    internal RuleView? Ambiguous { get; init; }

    /// <summary>The candidates who are level, also once that tie is broken.</summary>
    internal string[] Level { get; init; } = [];

    /// <summary>For a vote, the verdict on its quorum.</summary>
    internal CountVerdict? Quorum { get; init; }

    /// <summary>What a vote needed, in the sentences of the <see cref="Minutes"/> but without their citations.</summary>
    internal string Basis { get; init; } = "";

    /// <summary>The end of the <see cref="Minutes"/>, which says in brackets what somebody must still check.</summary>
    internal string Marks { get; private init; } = "";

    internal CountView Marked(string mark) => Minutes.Length == 0 ? this : this with { Minutes = Minutes + mark, Marks = Marks + mark };
}

/// <summary>A rule, and a sentence that no rule cites and that may hold in its place.</summary>
public sealed record RuleDoubt(RuleView Rule, Excerpt Sentence);
