namespace Apparat.Runs;

/// <summary>Something that really happened, and that the run which is shown first should have too. It changes no run.</summary>
/// <param name="Name">A clause without a full stop, to follow "In reality,".</param>
/// <param name="From">The first turn of its period.</param>
/// <param name="Until">The last.</param>
/// <param name="Happens">Each must be true in some turn of the period.</param>
/// <param name="Never">None may be true in any.</param>
internal sealed record Scene(string Name, Turn From, Turn Until, SceneFact[] Happens, SceneFact[] Never);

/// <summary>One sentence of a scene.</summary>
/// <param name="Holds">Looks at a run at the end of a turn.</param>
/// <param name="IsFirstEnd">Whether the sentence is about the turn in which that first stops holding.</param>
internal sealed record SceneFact(Func<ISceneView, bool> Holds, bool IsFirstEnd = false)
{
    /// <summary>True only in the turn in which something holds for the first time.</summary>
    public static SceneFact FirstTime(Func<ISceneView, bool> holds) => new(run => !holds(run), IsFirstEnd: true);
}

/// <summary>What a scene can ask of a run at the end of a turn.</summary>
internal interface ISceneView
{
    Situation Now { get; }

    bool Holds(PersonId person, Seat seat);

    bool IsVacant(Seat seat);

    bool AreOpposed(PersonId one, PersonId other);

    bool AreAllied(PersonId one, PersonId other);

    /// <summary>Whom the boss in a seat followed at a congress of this turn; nobody if none has met.</summary>
    PersonId PatronAtCongress(Seat boss);

    /// <summary>This turn's votes on a removal or a censure, even those that were lost or overturned.</summary>
    IEnumerable<TraceEntry> VotesOnPeople { get; }

    /// <summary>Whether somebody sat in a body as this turn began.</summary>
    bool SatBefore(PersonId person, OrganId body);

    /// <summary>Whether somebody has got a seat in a body since the first day.</summary>
    bool IsNewcomer(PersonId person, OrganId body);
}

/// <summary>The scenes of a case, and how many runs to search for them.</summary>
/// <param name="Scenes">What to look for.</param>
/// <param name="Details">Lesser scenes, which only decide among runs with equally many of those.</param>
/// <param name="Runs">The first so many runs are searched, and say how rare the best of them are.</param>
/// <param name="Also">Later runs to try too, which a longer search has found.</param>
internal sealed record SceneList(Scene[] Scenes, Scene[] Details, int Runs, int[] Also);
