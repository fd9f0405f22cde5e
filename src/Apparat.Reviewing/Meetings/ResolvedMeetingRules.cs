using Apparat.ByLaws.Figures;
using Apparat.Reviewing.Asking;

namespace Apparat.Reviewing.Meetings;

/// <summary>The rules of one kind of meeting as plain values. Dates and counts are worked out from these alone, without the document.</summary>
/// <param name="Title">That of the document.</param>
/// <param name="Forum">Who meets.</param>
/// <param name="Notice">The notice of the meeting itself.</param>
/// <param name="Deadlines">That notice and all else that is due, the earliest first.</param>
/// <param name="Request">The signatures that force the meeting.</param>
/// <param name="Quorum">The general quorum.</param>
/// <param name="Decisions">Each kind of decision.</param>
/// <param name="Settings">The other rules that a person has confirmed.</param>
/// <param name="Ties">What holds if a vote is tied.</param>
/// <param name="Proxies">What holds for proxies.</param>
/// <param name="Delivery">When a notice counts as given; null if the document does not say.</param>
/// <param name="Month">The sentence that sets the month of the meeting, if there is one.</param>
internal sealed record ResolvedMeetingRules(
    string Title,
    Forum Forum,
    DeadlineRule Notice,
    DeadlineRule[] Deadlines,
    ThresholdRule Request,
    ThresholdRule Quorum,
    ResolvedDecision[] Decisions,
    SettingRule[] Settings,
    TieRule Ties,
    ProxyRule Proxies,
    DeliveryRule? Delivery,
    Excerpt? Month
)
{
    public ResolvedDecision? FindDecision(string id) =>
        Array.Find(Decisions, decision => decision.Majority.View.Id.Equals(id, StringComparison.OrdinalIgnoreCase));

    public ThresholdRule QuorumFor(ResolvedDecision decision) => decision.OwnQuorum ?? Quorum;
}

/// <summary>How long before a meeting something is due.</summary>
/// <param name="View">The rule as it is shown.</param>
/// <param name="Times">Each way to take it; empty if its figure is not known.</param>
/// <param name="IsSentOut">Whether it goes to the members, and is not handed in by them.</param>
internal sealed record DeadlineRule(RuleView View, LeadTime[] Times, bool IsSentOut);

/// <summary>All that one kind of decision takes.</summary>
/// <param name="Majority">Its id names the decision.</param>
/// <param name="OwnQuorum">Null if the quorum of the meeting holds.</param>
/// <param name="Notice">Its own notice, or else that of the meeting.</param>
/// <param name="FurtherNeeds">What it needs besides the votes, in sentences.</param>
internal sealed record ResolvedDecision(ThresholdRule Majority, ThresholdRule? OwnQuorum, DeadlineRule Notice, string[] FurtherNeeds);

/// <summary>A quorum, a majority or a number of signatures, with all that may hold in its place.</summary>
/// <param name="View">The rule as it is shown.</param>
/// <param name="Usual">What it asks for.</param>
/// <param name="Rivals">The same by each sentence that bears on it and that no rule cites.</param>
/// <param name="Exceptions">The cases in which it does not hold.</param>
internal sealed record ThresholdRule(RuleView View, Threshold Usual, Threshold[] Rivals, RuleException[] Exceptions);

/// <summary>How many must come, sign or vote in favour.</summary>
/// <param name="Readings">Each way to take it; empty if there is no such rule, or its figure is not known.</param>
/// <param name="Clauses">Its sentences.</param>
/// <param name="IsConfirmed">Whether a person has confirmed it.</param>
/// <param name="IsCorrected">Whether they gave another rule than was read from its clause.</param>
/// <param name="NeedsCertainPeople">Whether its clause also says who must be among them.</param>
internal sealed record Threshold(CountReading[] Readings, Excerpt[] Clauses, bool IsConfirmed, bool IsCorrected, bool NeedsCertainPeople)
{
    public bool HasFigure => Readings.Length > 0;
}

/// <summary>A case in which a rule does not hold.</summary>
/// <param name="Id">By which it is answered.</param>
/// <param name="Question">A yes means that this is such a case.</param>
/// <param name="Clauses">The sentences that make the exception.</param>
/// <param name="Instead">What holds then; null if no figure is given.</param>
/// <param name="Outcome">What a yes decides by itself, as a refused consent does; null if it only takes the rule out of force.</param>
/// <param name="OfOtherWay">If it is a second way to the same decision, the exceptions of that way; otherwise null.</param>
internal sealed record RuleException(
    string Id,
    string Question,
    Excerpt[] Clauses,
    Threshold? Instead,
    CountVerdict? Outcome,
    RuleException[]? OfOtherWay
);

/// <summary>A confirmed <see cref="MeetingSetting"/>.</summary>
/// <param name="View">The rule as it is shown.</param>
/// <param name="Value">What <see cref="MeetingSetting.Read"/> gave.</param>
internal sealed record SettingRule(RuleView View, string Value);

/// <summary>What holds if a vote is tied.</summary>
/// <param name="Clause">The sentence on ties, if there is one.</param>
/// <param name="LosesMotion">Whether a tied motion is lost, and nobody may break the tie.</param>
/// <param name="Exceptions">The cases in which that does not hold.</param>
internal sealed record TieRule(Excerpt? Clause, bool LosesMotion, RuleException[] Exceptions);

/// <summary>What holds for proxies.</summary>
/// <param name="Limit">The sentence that forbids or limits them, if there is one.</param>
/// <param name="AreBanned">Whether a person or a language model has said that there are none.</param>
/// <param name="AreMentioned">Whether the document speaks of them at all.</param>
internal sealed record ProxyRule(Excerpt? Limit, bool AreBanned, bool AreMentioned);

/// <summary>When a notice counts as given.</summary>
/// <param name="Clause">The sentence that says so.</param>
/// <param name="Delay">That of the slowest way to send it; null if no length is named.</param>
internal sealed record DeliveryRule(Excerpt Clause, NoticeLength? Delay);
