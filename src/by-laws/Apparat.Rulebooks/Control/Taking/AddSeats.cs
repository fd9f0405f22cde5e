namespace Apparat.Rulebooks;

/// <summary>Appoint extra directors, as many as control takes and the board has room for.</summary>
internal sealed class AddSeats(Campaign campaign) : IMove
{
    private readonly Act? _first = campaign.Uses(ActKind.Add, campaign.Organisation.Ways(RuleIds.Add)).FirstOrDefault();

    public IEnumerable<int> TurningDays => _first is null ? [] : [_first.Day];

    public void Apply(BoardCount count, int day)
    {
        if (_first is null || _first.Day > day)
            return;
        count.Added = Math.Clamp(count.Total + 1 - (2 * count.Seats), 0, campaign.Organisation.Board.Room ?? int.MaxValue);
        count.Acts.Add(_first with { Seats = count.Added });
    }
}
