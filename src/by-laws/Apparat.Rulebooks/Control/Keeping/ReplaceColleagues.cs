namespace Apparat.Rulebooks;

/// <summary>Remove the holders of most seats, and choose who follows them.</summary>
internal sealed class ReplaceColleagues : IKeepingMove
{
    public IEnumerable<Act>? By(Incumbents incumbents)
    {
        var acts = incumbents.Board.Classes.SelectMany(incumbents.Replace).ToList();
        return Incumbents.SeatsWonBy(acts) >= incumbents.Board.Majority ? Incumbents.Together(acts) : null;
    }
}
