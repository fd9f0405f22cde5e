using Apparat.ByLaws.Figures;
using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Meetings;

/// <summary>What a rule of a meeting sets.</summary>
internal enum MeetingRuleKind
{
    Deadline,
    Quorum,
    Majority,
    Request,

    /// <summary>That of a <see cref="MeetingSetting"/>.</summary>
    Setting,
}

/// <summary>How long before a meeting something is due, at least and perhaps at most.</summary>
internal sealed record LeadTime(NoticeLength Least, NoticeLength? Most)
{
    public string InWords => Most is { } most ? $"at least {Least} and at most {most}" : $"at least {Least}";
}

/// <summary>All that one kind of decision takes.</summary>
/// <param name="Majority">The share, and of whom. Its id names the decision.</param>
/// <param name="Quorum">Its own quorum, or else that of the meeting.</param>
/// <param name="Notice">Its own notice, or else that of the meeting.</param>
/// <param name="Consent">The sentence that makes it depend on somebody else, if any.</param>
internal sealed record DecisionRequirements(MeetingRule Majority, MeetingRule Quorum, MeetingRule Notice, RuleSentence? Consent);

/// <summary>A deadline, quorum or majority as it was read, or as the user has corrected it.</summary>
/// <param name="Id">"quorum", "amend".</param>
/// <param name="Title">"Change the rules".</param>
/// <param name="Part">What it sets.</param>
internal sealed record MeetingRule(string Id, string Title, MeetingRuleKind Part)
{
    /// <summary>The ways to take a quorum or a majority; empty if there is none, or its figure is not known.</summary>
    public ImmutableArray<CountReading> Readings { get; init; } = [];

    /// <summary>The same for a deadline.</summary>
    public ImmutableArray<LeadTime> Times { get; init; } = [];

    public ImmutableArray<RuleSentence> Sources { get; init; } = [];

    /// <summary>The figures of the document that it was read from, the likeliest first.</summary>
    public ImmutableArray<StatedFigure> Figures { get; init; } = [];

    /// <summary>What its clauses also say, and no count looks at.</summary>
    public ImmutableArray<CountProviso> Unread { get; init; } = [];

    /// <summary>Who gave it, if anybody did.</summary>
    public Certainty Certainty { get; init; }

    /// <summary>Whether a person or a language model gave it, so that nobody looks for it in the text.</summary>
    public bool IsGiven => Certainty >= Certainty.ReadByModel;

    public bool IsConfirmed => Certainty == Certainty.Confirmed;

    /// <summary>The row that it comes from, if any.</summary>
    public RuleRow? Row { get; init; }

    public RuleKey? Key => Row?.Key;

    public ImmutableArray<RowException> Exceptions => Row?.Questions ?? [];

    /// <summary>Whether the user has given another rule than was read from its clause.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>The head count on its first reading.</summary>
    public RequiredCount? Count => Readings.FirstOrDefault()?.Count;

    /// <summary>Whether it is the deadline of a notice to the members, and not of something that they hand in.</summary>
    public bool IsSentOut =>
        Id == DecisionList.NoticeId
        || Figures is [StatedLeadTime { IsHandedIn: false } period, ..]
            && (period.Source.Subjects.Contains(Subject.Notice) || period.Source.Says.Contains(StepPhrase.Summons));

    /// <summary>The periods of a deadline with their sentences, as long as the user has said they are.</summary>
    public IEnumerable<StatedLeadTime> Periods =>
        this is { IsGiven: true, Sources: [var source, ..] }
            ? Times.Select(time =>
                (Figures.FirstOrDefault() as StatedLeadTime ?? new(source, time.Least, null)) with
                {
                    Least = time.Least,
                    Most = time.Most,
                }
            )
            : Figures.OfType<StatedLeadTime>();

    /// <summary>What it counts people for; null for a deadline or a setting.</summary>
    public CountPurpose? Purpose =>
        Part switch
        {
            MeetingRuleKind.Quorum => Asking.CountPurpose.Quorum,
            MeetingRuleKind.Majority => Asking.CountPurpose.Vote,
            MeetingRuleKind.Request => Asking.CountPurpose.Request,
            _ => null,
        };

    /// <summary>The subject that its id names, such as "amend"; null if it names none.</summary>
    public Subject? Matter => Subject.Find(Id);

    /// <summary>Whether it was given for the very matter of a question, and not only as a general rule.</summary>
    public bool IsGivenFor(Inquiry asked) => IsGiven && (Id == asked.Matter?.Name || Key?.Case == MeetingKind.Adjourned);

    public bool HasFigure => !Readings.IsEmpty || !Times.IsEmpty || Row?.Value is not null;

    /// <summary>" (clause 4)", or nothing.</summary>
    public string Cited => Sources.IsEmpty ? "" : $" ({Writing.List(Sources.Select(p => p.Passage.Citation).Distinct())})";
}
