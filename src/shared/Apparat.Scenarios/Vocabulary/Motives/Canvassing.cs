namespace Apparat.Vocabulary;

/// <summary>Leaders who stand together win undecided voters by organising, unless a ban on factions stops them (Olson 1965).</summary>
[Standard]
[Sentence("allies canvass together", Example = "allies canvass together")]
internal sealed record Canvassing : Motive
{
    /// <summary>The most that organising adds: two leaders get half of it, three get two thirds.</summary>
    public Parameter Weight { get; init; } =
        new("b_org", new LogNormal(1, 0.5), "log-odds", "the most that organising adds to the votes of a side", "weakly informed");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (now[Weight] * (Organised(now, 1) - Organised(now, -1)) is not (not 0 and var pull))
            return;
        for (var i = 0; i < voters.Length; i++)
            utility[i] += now.Stand(now.Patron(voters[i])) == 0 ? pull : 0;
    }

    private static double Organised(Situation now, int side) =>
        now.Standing(side).Length is > 1 and var leaders ? now.FreedomToOrganise(side) * (1 - (1.0 / leaders)) : 0;

    public override Phrase Reason(Situation now, int voter, int side) => $"lobbying by the leaders of that side";
}
