namespace Apparat.Tests;

/// <summary>The first day of a small party whose ties, grudges and bonds are put in by hand, so that what follows can be worked out on paper.</summary>
internal static class SmallWorld
{
    public static readonly OrganId Locals = new(0);
    public static readonly OrganId Congress = new(1);
    public static readonly OrganId Committee = new(2);
    public static readonly OrganId Bureau = new(3);
    public static readonly OrganId Secretary = new(4);
    public static readonly OrganId Newspaper = new(5);

    /// <summary>Without ties or grudges, and with no bonds but those given.</summary>
    public static SimulationState Of(Scenario scenario, params Bond[] bonds)
    {
        var w = Stage.FirstDay(scenario with { Bonds = [.. bonds] });
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        return w;
    }

    public static SimulationState Plain() => Of(SmallParty.With());

    /// <summary>One of those without a name, from his place among the branch secretaries.</summary>
    public static PersonId Cadre(this SimulationState w, int branch = 0) =>
        new(w.Seats.Holder[w.Compiled.SeatOffset[Locals.Index] + branch]);

    /// <summary>Who holds the office that appoints, dismisses, draws up the list and sets the agenda.</summary>
    public static PersonId TheSecretary(this SimulationState w) => new(w.Officers.ActorOf(Secretary.Index));

    public static Seat SeatOf(this SimulationState w, PersonId person, OrganId organ) =>
        w.Compiled.AsSeat(w.Seats.SeatOf(person.Index, organ.Index));

    /// <summary>All contenders' esteem, in order.</summary>
    public static void Esteemed(this SimulationState w, params double[] esteem)
    {
        for (var h = 0; h < esteem.Length; h++)
            w.Population.SetTrait(w.Compiled.Heads[h].Index, Trait.Prestige, esteem[h]);
    }

    /// <summary>All contenders' positions on the one issue, in order.</summary>
    public static void Placed(this SimulationState w, params double[] positions)
    {
        for (var h = 0; h < positions.Length; h++)
            w.Population.SetTrait(w.Compiled.Heads[h].Index, Trait.Issue1, positions[h]);
    }

    /// <summary>The heads with any power over the seats of somebody, and what share of it lies with each.</summary>
    public static (PersonId Head, double Share)[] Over(this SimulationState w, PersonId person) =>
        [
            .. w
                .Compiled.Heads.Index()
                .Where(h => (w.Dependences.Over(person.Index) >> h.Index & 1) != 0)
                .Select(h => (h.Item, w.Dependences.Of(person.Index, h.Index))),
        ];

    /// <summary>What somebody's voice counts where a power lies with an organ; 0 if he has none.</summary>
    public static double VoiceIn(this SimulationState w, OrganId organ, int person)
    {
        var table = w.NewDependenceTable();
        table.Fill();
        var (heads, voice) = table.VoicesIn(organ.Index);
        return w.Compiled.HeadNumber(new PersonId(person)) is >= 0 and var head && (heads >> head & 1) != 0 ? voice : 0;
    }

    /// <summary>What a deed that was run dry changes for somebody; 0 if it does not touch him.</summary>
    public static double ChangeOf(this MotionDryRun run, int person) =>
        Enumerable.Range(0, run.Count).Where(i => run.Person(i) == person).Select(run.Change).SingleOrDefault();

    public static LeaderPowerOverOrgans NewDependenceTable(this SimulationState w) =>
        new(
            w.Compiled,
            w.Revision,
            w.Draws,
            w.Compliance,
            w.Rulebook,
            w.Population,
            w.Seats,
            w.Officers,
            w.Rolls,
            w.SharedLists,
            w.ClientOffices
        );
}
