namespace Apparat.Game;

/// <summary>A month in which a contender lost the office, a seat that matters or their membership, and the vote that did it, if any.</summary>
internal sealed record ContenderDownfall(GameSnapshot Before, GameSnapshot After, TraceEntry? Vote)
{
    public static IEnumerable<ContenderDownfall> In(GameProgress course, GameSnapshot[] positions, int person) =>
        from month in positions.Zip(positions.Skip(1))
        where Is(month.First.People[person], month.Second.People[person])
        select new ContenderDownfall(month.First, month.Second, Gravest(course, course.Between(month.First, month.Second), person));

    public static bool Is(PersonState was, PersonState now) =>
        (was.IsLeft && !now.IsLeft)
        || (was.HasOffice && !now.HasOffice)
        || (was.HasSeat && !now.HasSeat)
        || (was.Standing != now.Standing && now.Standing is Standing.Expelled or Standing.Exiled);

    public static bool IsAttack(TraceEntry entry, PersonId person) =>
        entry is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } && entry.Move.Struck.Contains(person);

    public static bool Unseats(TraceEntry vote, TraceEntry leaving) =>
        vote.Value > 0 && IsAttack(vote, leaving.Person) && vote.Clause == leaving.Clause;

    // Sanctions grow, so among lesser ones the last is the gravest.
    private static TraceEntry? Gravest(GameProgress course, List<TraceEntry> month, int person) =>
        month.FindAll(e => IsAttack(e, course.Setup.Id(person)) && e.Value > 0) is [_, ..] blows
            ? blows.OrderBy(e => course.Setup.IsAtTheTop(new(e.Move.Object))).Last()
            : null;
}
