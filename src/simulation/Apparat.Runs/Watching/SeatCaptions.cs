namespace Apparat.Runs;

/// <summary>The sentences of the moving picture that count its own dots.</summary>
/// <param name="machine">What is watched.</param>
/// <param name="seats">Has watched a whole run.</param>
internal sealed class SeatCaptions(Machine machine, SeatRecorder seats)
{
    // More regions than this would crowd out the rest of a caption.
    private const int MostRegionsNamed = 2;

    private readonly ImmutableArray<PersonId> _leaders = machine.Scenario.Cast.Heads;
    private readonly int _top = machine.Bodies.Length - 1;

    private string Holder => Name(machine.Holder);

    private string TopBody => machine.Scenario.Charter[machine.Top].NameInText;

    /// <summary>The named regions whose bosses bring their delegates to another leader, if those are the exception; else empty.</summary>
    public string Dissent(Trace trace, int month)
    {
        var branches = machine.Scenario.Cast.Branches;
        var others = trace
            .Delegations.Where(sent => machine.MonthOf(sent.Turn) == month && !branches[sent.Branch].IsNumbered)
            .Where(sent => sent is { Patron.IsNone: false, Delegates: > 0 } && sent.Patron != machine.Holder)
            .Select(sent => $"{branches[sent.Branch].Name} backs {Name(sent.Patron)}")
            .ToList();
        return others.Count is > 0 and <= MostRegionsNamed ? $"At the congress, {Writing.List(others)}." : "";
    }

    /// <summary>The bosses who leave a congress on another side than they came; empty if there are none.</summary>
    public string AfterCongress(int month)
    {
        if (seats.NewSides.GetValueOrDefault(month) is not [_, ..] sides)
            return "";
        var won = sides.Count(leader => leader == _leaders.IndexOf(machine.Holder));
        var (bosses, isOne) = (Writing.Count(sides.Count, "boss"), sides.Count == 1);
        if (won == sides.Count)
            return $"After the congress, {bosses} {(isOne ? "goes" : "go")} over to {Holder}.";
        return $"After the congress, {bosses} {(isOne ? "changes" : "change")} sides{(won > 0 ? Invariant($", {won} of them to {Holder}") : "")}.";
    }

    /// <summary>Without bosses, the story is that of the top body's seats. Empty unless the holder's number of those has changed.</summary>
    public string ChangeInSeats(int month)
    {
        if (month == 0 || machine.Bodies.Any(body => machine.KindOf(body) == StageBodyKind.Bosses))
            return "";
        var (before, now) = (seats.Months[month - 1].Counts[_top], seats.Months[month].Counts[_top]);
        if (now.Supporters == before.Supporters)
            return "";
        var moves = now.Supporters > before.Supporters ? "grows" : "shrinks";
        return Invariant(
            $"{Writing.Capital(Holder)}'s side {moves} from {before.Supporters} to {now.Supporters} of the {now.Members} members of {TopBody}."
        );
    }

    /// <summary>Who wins, whose side has the top body, and which contenders are left in it.</summary>
    public string Ending(Trace trace)
    {
        var last = seats.Spells.FindAll(spell => spell.Until == seats.Months.Count - 1 && spell.Body == _top);
        var left = machine.Scenario.Cast.Contenders.Intersect(last.Select(spell => new PersonId(spell.Person))).Select(Name).ToList();
        var contenders = left switch
        {
            [] => $"No contender is left in {TopBody}.",
            [var only] => $"{Writing.Capital(only)} is the only contender left in {TopBody}.",
            _ => $"{Writing.Capital(Writing.List(left))} still sit in {TopBody}.",
        };
        if (Winners(trace) is [_, ..] winners)
            return $"{Writing.Capital(Writing.List(winners))} {(winners.Count > 1 ? "win" : "wins")} this run. {contenders}";
        var sides = last.Where(spell => spell.Follows >= 0).CountBy(spell => spell.Follows).ToList();
        var own = seats.Months[^1].Counts[_top];
        var control = sides.Where(side => 2 * side.Value > last.Count).ToList() is [var (leader, count)]
            ? Invariant($"{Writing.Capital(Name(_leaders[leader]))}'s side ends in control, with {count} of {last.Count} seats.")
            : Invariant($"No side ends in control. {Writing.Capital(Holder)}'s has {own.Supporters} of {own.Members} seats.");
        return $"{control} {contenders}{(machine.Scenario.Question is null ? "" : " It counts as nobody's win.")}";
    }

    private List<string> Winners(Trace trace) =>
        [
            .. from value in trace.Values
            where value.Turn == trace.Values[^1].Turn && value.Name == machine.Scenario.Question?.Headline && value.Value > 0
            select Name(value.Subject),
        ];

    private string Name(PersonId person) => InText.Person(machine.Scenario[person].Name);
}
