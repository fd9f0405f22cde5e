namespace Apparat.Rulebooks;

/// <summary>All that one kind of decision takes.</summary>
/// <param name="Majority">Its id names the decision.</param>
/// <param name="Quorum">Its own quorum, or else that of the meeting.</param>
/// <param name="Notice">Its own notice, or else that of the meeting.</param>
internal sealed record ResolvedDecision(RuleRow Majority, RuleRow Quorum, RuleRow Notice)
{
    /// <summary>The signatures that propose it; null if no row asks for any.</summary>
    public RuleRow? Request { get; init; }

    /// <summary>Its other deadlines.</summary>
    public ImmutableArray<RuleRow> Due { get; init; } = [];

    public RuleRow? OwnQuorum => Quorum.Id == RuleIds.Quorum ? null : Quorum;

    /// <summary>What it needs besides the votes. A consent is not among these, since a count asks for it, nor is a kind of meeting that is known.</summary>
    public ImmutableArray<RowCondition> Untested { get; init; } = [];

    /// <summary>The same in sentences.</summary>
    public IEnumerable<string> FurtherNeeds =>
        Untested.Select(condition => $"{condition.Text}. {condition.Sources.FirstOrDefault()?.WithCitation}".TrimEnd());
}
