namespace Apparat.Reviewing;

/// <summary>What an amendment has to bring about.</summary>
/// <param name="Below">A loop gain that findings of the rule must stay below; null if that does not count.</param>
/// <param name="Cost">A capture cost that they must reach; null if that does not count. With neither, the finding must be gone.</param>
internal sealed record AmendGoal(double? Below = null, int? Cost = null)
{
    /// <summary>In words: "CAP002 is fixed", "loop strength is below 0.5".</summary>
    public string Text(Finding finding)
    {
        var parts = new List<string>();
        if (Below is { } below)
            parts.Add(FormattableString.Invariant($"loop strength is below {below}"));
        if (Cost is { } cost)
            parts.Add(FormattableString.Invariant($"control takes at least {cost} seats"));
        return parts.Count == 0 ? $"{finding.Rule.Id} is fixed" : string.Join(" and ", parts);
    }

    /// <summary>True if a finding that is still there is good enough. What cannot be captured at all costs more than anything.</summary>
    internal bool Allows(Finding left) =>
        (Below is not null || Cost is not null)
        && (Below is null || (left.Measures.TryGetValue("loop_gain", out var gain) && gain < Below))
        && (Cost is null || !left.Measures.TryGetValue("capture_cost", out var cost) || cost >= Cost);

    internal ImmutableHashSet<string> Measures =>
        [.. Below is null ? Array.Empty<string>() : ["loop_gain"], .. Cost is null ? Array.Empty<string>() : ["capture_cost"]];
}

/// <summary>An amendment that brings a finding where it should be.</summary>
/// <param name="Changes">What it does, as <c>--with</c> takes it: strike, redraft, insert.</param>
/// <param name="Price">What the offices can no longer do, and what they can do instead.</param>
/// <param name="Instead">What decides in the place of what is struck: its references, a phrase each.</param>
/// <param name="Left">Findings of the rule about the same organs that remain, within the threshold.</param>
/// <param name="New">Findings there were not before.</param>
/// <param name="Gone">Findings there are no more.</param>
/// <param name="Before">Measures of the charter as it stands.</param>
/// <param name="After">Its measures with the amendment.</param>
/// <param name="Passage">Whether the charter lets it pass, and who can block it.</param>
internal sealed record Remedy(
    ImmutableArray<string> Changes,
    PowerDifference Price,
    ImmutableArray<string> Instead,
    ImmutableArray<Finding> Left,
    ImmutableArray<Finding> New,
    ImmutableArray<Finding> Gone,
    ImmutableSortedDictionary<string, double> Before,
    ImmutableSortedDictionary<string, double> After,
    AmendmentPassage Passage
);

/// <summary>The smallest amendments against one finding.</summary>
/// <param name="Goal">What they bring about.</param>
/// <param name="Remedies">The amendments of the fewest changes that are enough, the cheapest first; empty if none was found.</param>
/// <param name="Candidates">All single changes that were tried, alone and together.</param>
/// <param name="Tried">Up to how many changes at once every combination was tried.</param>
/// <param name="IsCutShort">Whether the budget ran out, so that there may be other amendments.</param>
internal sealed record AmendAnswer(
    Finding Finding,
    AmendGoal Goal,
    ImmutableArray<Remedy> Remedies,
    ImmutableArray<string> Candidates,
    int Tried,
    bool IsCutShort
);

/// <summary>The smallest amendments against the findings of a charter.</summary>
/// <param name="Answers">An answer for each finding that was looked into, in the order of the findings.</param>
/// <param name="Rest">The findings that were not, because there are too many or somebody stopped it.</param>
internal sealed record AmendReport(ImmutableArray<AmendAnswer> Answers, ImmutableArray<Finding> Rest);
