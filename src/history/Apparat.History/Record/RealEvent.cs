namespace Apparat.History;

/// <summary>Something that really happened, for the slider of the moving picture.</summary>
/// <param name="Month">When.</param>
/// <param name="Text">What.</param>
/// <param name="Tally">Of a vote whose totals are on record: "559 to 65".</param>
/// <param name="Body">Beside which body those stand.</param>
internal sealed record RealEvent(int Month, string Text, string? Tally = null, int? Body = null)
{
    /// <summary>One for each month with a recorded vote, or in which a leader left the top body.</summary>
    public static RealEvent[] Of(Machine machine, Recount? recount, Func<string, byte[]?> fileBeside)
    {
        var scenario = machine.Scenario;
        var counts = recount is null ? [] : RecordFiles.VotesOf(scenario, fileBeside);
        var votes = (recount?.Record.Votes ?? []).Select(vote => (vote.Date, Event: Vote(vote.Date, vote.Title, vote.Roster.Body)));
        var falls =
            from seat in scenario.Record.Tenures
            where seat.Organ == machine.Top && scenario.Cast.Heads.Contains(seat.Person) && seat.Until is not null
            group seat by machine.MonthOf(seat.Until!.Value) into month
            let names = month.Select(seat => seat.Name).ToList()
            let leave = names.Count == 1 ? "leaves" : "leave"
            select (
                Date: month.First().Until!.Value,
                Event: Death(month.First()) ?? new(month.Key, $"{Writing.List(names)} {leave} {Top()}")
            );
        return
        [
            .. votes
                .Concat(falls)
                .Where(one => one.Date >= scenario.Calendar.From && one.Date <= scenario.Calendar.Until)
                .Select(one => one.Event)
                .DistinctBy(one => one.Month)
                .OrderBy(one => one.Month),
        ];

        string Top() => scenario.Charter[machine.Top].NameInText;

        RealEvent? Death(Tenure seat) =>
            scenario.Events.FirstOrDefault(e => e.Date == seat.Until && e.Name == $"{seat.Name} dies") is { } death
                ? new(machine.MonthOf(death.Date), death.Name)
                : null;

        RealEvent Vote(DateOnly day, string title, string body) =>
            counts.FirstOrDefault(vote => vote.Day == day && vote is { For: not null, Against: not null }) is { } counted
                ? new(machine.MonthOf(day), title, Invariant($"{counted.For} to {counted.Against}"), Place(counted.Body) ?? Place(body))
                : new(machine.MonthOf(day), title);

        // The record calls a meeting by its number: "XIV Congress".
        int? Place(string meeting) =>
            machine
                .Bodies.Index()
                .Where(body => scenario.Charter[body.Item].Name.Split(' ')[^1] == meeting.Split(' ')[^1])
                .Select(body => (int?)body.Index)
                .FirstOrDefault();
    }
}
