namespace Apparat.Rulebooks;

/// <summary>Rewrite the clauses on seats, which gives control at once.</summary>
internal sealed class RewriteTheRules(Campaign campaign) : IMove
{
    private readonly Act? _first = campaign.Uses(ActKind.Amend, campaign.Organisation.Ways(RuleIds.Amend)).FirstOrDefault();

    public IEnumerable<int> TurningDays => _first is null ? [] : [_first.Day];

    public void Apply(BoardCount count, int day)
    {
        if (_first is null || _first.Day > day)
            return;
        count.HasAmended = true;
        count.Acts.Add(_first);
    }
}
