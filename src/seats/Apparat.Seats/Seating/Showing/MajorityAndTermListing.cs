namespace Apparat.Seats;

/// <summary>A heading with rows of two cells, which the terminal and the page both show.</summary>
internal sealed record MajorityAndTermListing(string Heading, List<(string Label, string Text)> Rows)
{
    /// <summary>Further rows are folded away.</summary>
    public const int MostShown = 8;

    public static MajorityAndTermListing Majorities(SeatAnswer answer, BodySeats body) =>
        new(
            $"Who has had {SeatVerdictWording.Goal(answer)}{(body.Vacant > 0 && answer.Options.Seats is null ? " of those sitting" : "")}, if the list has every member",
            [
                .. from spell in (body.Majorities ?? []).Reverse()
                where spell.Of > 1 || body.Past!.DaysWithSeveral.Exists(day => spell.From.First < day && !(spell.Lost?.First <= day))
                where answer.Options.By is null || spell.AppointedBy == answer.Options.By
                let lost = spell.Lost is null ? "" : $"; lost {spell.Lost.With("on")}"
                let whole = answer.Options.Seats is null ? "sitting" : "seats"
                select (spell.AppointedBy, $"{spell.Seats} of {spell.Of} {whole} {spell.From.With("on")}, {Cause(spell, body)}{lost}"),
            ]
        );

    public static MajorityAndTermListing Leaders(SeatAnswer answer, BodySeats body) =>
        new(
            "Colleagues who joined under each leader",
            [
                .. from leader in body.Leaders
                let last = leader.Steps[^1]
                let reached = leader.Majority is { } day
                    ? $"{SeatVerdictWording.Goal(answer)} {day.With("from")}{Wait(leader)}"
                    : $"never {SeatVerdictWording.Goal(answer)}"
                let when = body.Past is null ? "who sit now" : $"{(leader.Until is null ? "so far" : "at the end")}; {reached}"
                select (leader.Leader, $"{last.Joined} of {last.Colleagues} {when}"),
            ]
        );

    /// <summary>What a clerk has to see to, in all bodies.</summary>
    public static IEnumerable<MajorityAndTermListing> Terms(SeatAnswer answer)
    {
        var dated = (
            from body in answer.Bodies
            from member in body.Members
            where member.TermEnds is not null
            orderby member.TermEnds!.Last.DayNumber
            select (Body: body, Member: member)
        ).ToLookup(seat => seat.Member.HoldsOver, seat => ($"{seat.Member.TermEnds}", Who(seat.Member) + Where(seat.Body)));
        yield return new("Terms that have ended: still counted, and can be replaced now", [.. dated[true]]);
        yield return new("Terms that end next", [.. dated[false]]);
        yield return new("Empty seats", [.. answer.Bodies.Where(body => body.Vacant > 0).SelectMany(Empty)]);

        string Where(BodySeats body) => answer.Bodies.Count > 1 ? $", {body.Name}" : "";

        IEnumerable<(string, string)> Empty(BodySeats body) =>
            from kind in body
                .Listed.Vacancies.Concat(Enumerable.Repeat(new EmptySeat("", ""), body.Vacant))
                .Take(body.Vacant)
                .CountBy(seat => seat)
            let title = kind.Key.Title.Length > 0 ? kind.Key.Title : "vacant"
            select (Writing.Count(kind.Value, "seat"), title + Bracketed(kind.Key.FilledBy) + Where(body));
    }

    /// <summary>Each appointer's seats, and then those that have none.</summary>
    public static List<AppointerSeatCountBar> Bars(BodySeats body)
    {
        var bars = body
            .Appointers.Select(a => new AppointerSeatCountBar(a.AppointedBy, a.Seats, SeatVerdictWording.Range(a), SeatDots.Held))
            .ToList();
        if (body.WithoutAppointer > 0 && bars.Count > 0)
            bars.Add(new("No appointer given", body.WithoutAppointer, $"{body.WithoutAppointer}", SeatDots.Other));
        if (body.Vacant > 0 && bars.Count > 0)
            bars.Add(new("Empty", body.Vacant, $"{body.Vacant}", SeatDots.Open));
        return bars;
    }

    private static string Who(SittingMember member) => member.Name + Bracketed(member.AppointedBy);

    private static string Bracketed(string name) => name.Length > 0 ? $" ({name})" : "";

    private static string Wait(JoinedUnder leader) =>
        leader.Majority!.IsYear || leader.Steps[0].On.IsYear ? "" : $", after {Writing.Count(leader.MonthsToMajority!.Value, "month")}";

    private static string Cause(MajoritySpell spell, BodySeats body) =>
        spell.TippedBy is { } name ? $"with {name}"
        : spell.From == body.Past!.Begins ? "when the count begins"
        : "because others left";
}

internal sealed record AppointerSeatCountBar(string Label, int Seats, string Figure, string Kind);
