namespace Apparat.Rulebooks;

/// <summary>Win the seats as they come up.</summary>
internal sealed class Elect(Campaign campaign) : IMove
{
    public IEnumerable<int> TurningDays =>
        campaign.Organisation.Board.Classes.SelectMany(seats => campaign.HoldingsOf(seats)).Select(held => held.From);

    public void Apply(BoardCount count, int day)
    {
        foreach (var election in campaign.ElectionsTo(campaign.Organisation.Board, day))
        {
            count.Held[election.Classes[0]] = election.Seats;
            count.Acts.Add(election);
        }
    }
}
