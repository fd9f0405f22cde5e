namespace Apparat.Vocabulary;

/// <summary>
/// The same contenders stand together against the same others all the time, as a historian describes it. The rest do not take sides.
/// </summary>
[Sentence("{faction} stands/stand together against {others}", Example = "Anna, Bert stand together against Carl")]
internal sealed record FixedFactions(ImmutableArray<PersonId> Faction, ImmutableArray<PersonId> Others) : Threats
{
    public override bool IsFixed => true;

    public override void Sides(Rivalry now, Span<sbyte> side)
    {
        side.Clear();
        var target = -1;
        var strongest = double.NegativeInfinity;
        foreach (var k in now.StillActive)
        {
            if (Faction.Contains(now.Now.Contenders[k]))
                side[k] = 1;
            else if (Others.Contains(now.Now.Contenders[k]) && now.HoldsPrize(k) && now.Following(k, 0) > strongest)
                (target, strongest) = (k, now.Following(k, 0));
        }
        if (target < 0)
            side.Clear();
        else
            side[target] = -1;
    }
}
