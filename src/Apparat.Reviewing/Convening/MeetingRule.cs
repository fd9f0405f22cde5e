using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Convening;

/// <summary>What a rule of a meeting sets.</summary>
internal enum RulePart
{
    Deadline,
    Quorum,
    Majority,
}

/// <summary>How long before a meeting something is due, at least and perhaps at most.</summary>
internal sealed record LeadTime(Span Least, Span? Most);

/// <summary>A deadline, quorum or majority as it was read, or as the user has corrected it.</summary>
/// <param name="Id">"quorum", "amend".</param>
/// <param name="Title">"Change the rules".</param>
/// <param name="Part">What it sets.</param>
internal sealed record MeetingRule(string Id, string Title, RulePart Part)
{
    /// <summary>The ways to take a quorum or a majority; empty if there is none, or its figure is not known.</summary>
    public ImmutableArray<CountReading> Readings { get; init; } = [];

    /// <summary>The same for a deadline.</summary>
    public ImmutableArray<LeadTime> Times { get; init; } = [];

    public ImmutableArray<Passage> Sources { get; init; } = [];

    /// <summary>What its clauses also say, and no count looks at.</summary>
    public ImmutableArray<string> Unread { get; init; } = [];

    public bool IsConfirmed { get; init; }

    /// <summary>Whether the user has given another rule than was read from its clause.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>The line of the page of rules that says the same, if any.</summary>
    public RuleQuestion? Question { get; init; }

    public bool HasFigure => !Readings.IsEmpty || !Times.IsEmpty;

    /// <summary>" (clause 4)", or nothing.</summary>
    public string Cited => Sources.IsEmpty ? "" : $" ({Writing.List(Sources.Select(p => p.Citation).Distinct())})";
}
