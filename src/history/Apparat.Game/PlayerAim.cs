namespace Apparat.Game;

/// <summary>Something that should hold on a day. The aims of a chair go from easy to hard: keeping quiet may meet the first, but hardly the last.</summary>
/// <param name="Text">The aim in words.</param>
/// <param name="Day">When it is judged.</param>
/// <param name="Holds">Takes the position at the start and that on the day.</param>
internal sealed record PlayerAim(string Text, DateOnly Day, Func<GameSnapshot, GameSnapshot, bool> Holds)
{
    private bool IsAboutOffice { get; init; }

    public static IEnumerable<PlayerAim> Of(GameSetup setup, int chair)
    {
        var (end, body) = (setup.Scenario.Calendar.Until, setup.Decisive);
        var holder = GameSetup.IsPost(setup.Prize) ? null : setup.FirstHolder;
        if (holder == chair)
        {
            yield return new($"Stay {setup.Office!.Name}", end, (_, then) => then.People[chair].HasOffice) { IsAboutOffice = true };
            yield return new($"End with a majority of {body.NameInText}", end, (_, then) => then.MajorityIn(body) == chair);
            yield return new("Outlast every rival", end, (_, then) => then.Left is [var only] && only == chair);
            yield break;
        }
        if (setup.Recorded(chair) is [.., { Until: { } fall }] && fall > setup.FirstDay && fall < setup.Rounds[^1].From)
            yield return new($"Outlast the real {setup.Name(chair)} ({DateText.MonthOf(fall)})", fall, (_, then) =>
                then.People[chair].IsLeft
            );
        if (!setup.IsScripted || setup.Recorded(chair).Count > 0 || setup.Scenario[setup.Id(chair)].Holds.Contains(setup.Prize.Id))
            yield return new($"Be {setup.InPrize} at the end", end, (_, then) => then.People[chair].IsLeft);
        yield return setup.IsScripted
            ? new($"Keep your seat in {body.NameInText}", end, (_, then) => then.People[chair].HasSeat)
            : new($"End with more votes in {body.NameInText} than you start with", end, (first, then) =>
                then[body][chair] > first[body][chair]
            );
        if (holder is { } rival)
            yield return new(
                $"Unseat {setup.Name(rival)} as {setup.Office!.Name}{(setup.Dilemmas.ScriptEnds is null ? " for good" : "")}",
                end,
                (_, then) => !then.People[rival].HasOffice
            )
            {
                IsAboutOffice = true,
            };
    }

    /// <summary>An aim is undecided until its day has been played. A game that is cut short has decided only who keeps the office.</summary>
    public static AimView[] Views(GameProgress course, int chair) =>
        [
            .. Of(course.Setup, chair)
                .Where(aim => !course.IsCutShort || aim.IsAboutOffice)
                .Select(aim => new AimView(aim.Text, course.IsOver || course.Run.Today > aim.Day ? aim.IsMet(course) : null)),
        ];

    /// <summary>Null if the game was cut short before that could be told.</summary>
    public bool? IsMet(GameProgress course) =>
        course.IsCutShort && !IsAboutOffice && course.Now.Day < Day ? null : Holds(course.First, course.Positions.Last(p => p.Day <= Day));
}
