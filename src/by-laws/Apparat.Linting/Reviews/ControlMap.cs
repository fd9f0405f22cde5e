using Apparat.English;
using Apparat.Rulebooks;
using Apparat.Rulebooks.Control;
using Apparat.Takeovers;

namespace Apparat.Linting.Reviews;

/// <summary>Who fills whose seats, with the steps of one route on the arrows.</summary>
internal sealed class ControlMap(Organisation organisation, Route? route)
{
    private const string Newcomers = "new members";

    public SeatMap Draw()
    {
        var arrows = Filling()
            .Concat(Nominating())
            .Concat(OfRoute())
            .GroupBy(
                arrow => (arrow.From, arrow.To),
                (_, same) =>
                    same.First() with
                    {
                        Label = string.Join(", ", same.Select(arrow => arrow.Label).Where(label => label.Length > 0).Distinct()),
                        Steps = [.. same.SelectMany(arrow => arrow.Steps)],
                    }
            )
            .ToList();
        // Those whom nobody chooses stand at the top.
        var ids = arrows
            .SelectMany(arrow => new[] { arrow.From, arrow.To })
            .Prepend(BodyIds.Board)
            .Distinct()
            .OrderBy(id => arrows.Exists(arrow => arrow.To == id));
        return new SeatMap([.. ids.Select(BoxOf)], [.. arrows]).WithCirclesMarked();
    }

    private IEnumerable<SeatMapArrow> Filling()
    {
        var decisions = organisation.Board.Classes.Select(organisation.ElectionOf).Concat(route?.Acts.Select(act => act.Decision) ?? []);
        var classes = organisation.Behind(decisions).Union([organisation.Board]).SelectMany(body => body.Classes).ToList();
        foreach (var same in classes.GroupBy(seats => (seats.Chooser, seats.Body)))
        {
            var (chooser, body, seats) = (same.Key.Chooser, same.Key.Body, same.Sum(one => one.Seats));
            yield return body.Size == 1
                ? Arrow(chooser, body.Id, "choose")
                : Arrow(
                    chooser,
                    body.Id,
                    chooser == BodyIds.Members ? "elect" : "fill",
                    seats == body.Size ? " all" : $" {seats} of {body.Size}"
                );
        }
        foreach (var seats in classes.Where(seats => seats.Group.Consent is not null))
            yield return Arrow(seats.Group.Consent!.Id, seats.Body.Id, "confirm");
    }

    // Where members can nominate too, no other nominator has a hold on the seats.
    private IEnumerable<SeatMapArrow> Nominating() =>
        organisation.Board.Classes.SelectMany(seats => organisation.ElectionOf(seats).Nominations).ToList() is var ways
        && !ways.Exists(way => way.Body.IsMembers)
            ? ways.Select(way => Arrow(way.Body.Id, BodyIds.Board, "nominate"))
            : [];

    private IEnumerable<SeatMapArrow> OfRoute()
    {
        SeatMapArrow[] joining = route?.Group.AreNew == true ? [new(Newcomers, BodyIds.Members, "join")] : [];
        return joining.Concat(route?.Acts.Select(ArrowOf) ?? []).Select((arrow, at) => arrow with { Steps = [at + 1] });
    }

    private SeatMapArrow ArrowOf(Act act) =>
        (act.Kind, From: act.Vote.Body.Id) switch
        {
            (ActKind.Elect, var from) => new(from, act.Classes[0].Body.Id, ""),
            (ActKind.Call, var from) => Arrow(from, BodyIds.Board, "force", " a meeting"),
            (ActKind.Nominate, var from) => Arrow(from, BodyIds.Board, "nominate"),
            (ActKind.Remove, var from) => new(from, BodyIds.Board, "can remove"),
            (ActKind.Refill, var from) => Arrow(from, BodyIds.Board, "fill", " vacancies"),
            (ActKind.Add, var from) => new(from, BodyIds.Board, "can add seats"),
            (ActKind.Amend, var from) => new(from, BodyIds.Board, "can change the rules"),
            (ActKind.Admit, var from) => Arrow(from, BodyIds.Members, "admit"),
            (_, var from) => new(from, BodyIds.Members, "can expel"),
        };

    private SeatMapArrow Arrow(string from, string to, string verb, string rest = "") =>
        new(from, to, organisation.VerbOf(from, verb) + rest);

    private SeatMapBody BoxOf(string id) =>
        id switch
        {
            Newcomers => new(id, "Newcomers") { Figure = Invariant($"{route!.Group.Size:N0}") },
            BodyIds.Members => new(id, "Members"),
            BodyIds.Board when route?.Group is { Kind: ControlGroup.Directors } group => Seated(id) with
            {
                Figure = $"{group.Size} of {organisation.Board.Size}",
                Note = "are enough",
            },
            BodyIds.Board when route?.Seats is var (held, of) => Seated(id) with { Figure = $"{held} of {of}", Note = "seats can be won" },
            _ => Seated(id),
        };

    private SeatMapBody Seated(string id) =>
        new(id, Writing.Capital(organisation.Book.NameOf(id)))
        {
            Note = organisation[id] is { HasSize: true, Size: > 1 and var seats } ? Writing.Count(seats, "seat") : "",
        };
}
