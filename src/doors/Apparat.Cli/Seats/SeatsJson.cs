using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>The answer of <c>apparat seats</c> for other programs. A date is a day, a month or a year, as exactly as the list has it.</summary>
internal static class SeatsJson
{
    public static JsonObject Of(SeatAnswer answer) =>
        new()
        {
            ["schema"] = "apparat/seats/1",
            ["on"] = DateText.Iso(answer.On),
            ["answer"] = JsonArrays.Of(answer.Verdict),
            ["reading"] = JsonArrays.Of(answer.Reading),
            ["bodies"] = JsonArrays.Of(answer.Bodies, body => Body(answer, body)),
            ["circle"] = answer.Circle is { } circle ? Circle(circle) : null,
        };

    private static JsonObject Body(SeatAnswer answer, BodySeats body) =>
        new()
        {
            ["name"] = body.Name,
            ["sitting"] = body.Sitting,
            ["vacant"] = body.Vacant,
            ["seats"] = body.Seats,
            ["needed"] = body.Needed,
            ["appointers"] = JsonArrays.Of(body.Appointers, Appointer),
            ["without_appointer"] = body.WithoutAppointer,
            ["parties"] = JsonArrays.Of(body.Parties, one => new JsonObject { ["party"] = one.Party, ["seats"] = one.Seats }),
            ["seats_assumed"] = body.IsSizeAssumed,
            ["majority_until"] = body.MajorityEndsWith?.TermEnds?.Iso,
            ["majorities"] = body.Majorities is { } spells ? JsonArrays.Of(spells, Spell) : null,
            ["outlook"] = body.Outlook is { } outlook ? Outlook(outlook) : null,
            ["leaders"] = JsonArrays.Of(body.Leaders, Leader),
            ["members"] = JsonArrays.Of(body.Members, Member),
            ["over_time"] = JsonArrays.Of(SeatFigure.Of(answer, body), Figure),
        };

    private static JsonObject Appointer(AppointerSeats count) =>
        new()
        {
            ["appointed_by"] = count.AppointedBy,
            ["seats"] = count.Seats,
            ["at_least"] = count.AtLeast,
            ["at_most"] = count.AtMost,
            ["has_own_seat"] = count.HasOwnSeat,
        };

    private static JsonObject Figure(SeatFigure figure) =>
        new()
        {
            ["on"] = figure.On.Iso,
            ["appointed_by"] = figure.AppointedBy,
            ["seats"] = figure.Seats,
            ["kind"] = figure.Kind,
        };

    private static JsonObject Circle(SeatCircle circle) =>
        new()
        {
            ["by"] = circle.By,
            ["elected_by"] = circle.Electors?.Name,
            ["links"] = JsonArrays.Of(circle.Links, Link),
            ["bodies"] = JsonArrays.Of(circle.Bodies, Reached),
        };

    private static JsonObject Link(CircleLink link) =>
        new()
        {
            ["from"] = link.From,
            ["to"] = link.To.Name,
            ["named"] = link.Named,
            ["theirs"] = link.Theirs,
            ["unknown"] = link.Unknown,
        };

    private static JsonObject Reached(CircleBody body) =>
        new()
        {
            ["name"] = body.Name,
            ["seats"] = body.Size,
            ["held"] = body.Now.Held,
            ["indirect"] = body.Now.Indirect,
            ["steps"] = JsonArrays.Of(body.Ahead, Step),
        };

    private static JsonObject Spell(MajoritySpell spell) =>
        new()
        {
            ["appointed_by"] = spell.AppointedBy,
            ["from"] = spell.From.Iso,
            ["seats"] = spell.Seats,
            ["of"] = spell.Of,
            ["tipped_by"] = spell.TippedBy,
            ["lost"] = spell.Lost?.Iso,
        };

    private static JsonObject Outlook(SeatOutlook outlook) =>
        new()
        {
            ["by"] = outlook.By,
            ["succeeds"] = JsonArrays.Of(outlook.Succeeds),
            ["assumption"] = SeatAssumptions.OfTheForecast(outlook),
            ["held"] = outlook.Course.Start.Held,
            ["indirect"] = outlook.Course.Start.Indirect,
            ["majority_from"] = outlook.Course.Majority?.On.Iso,
            ["tipped_by"] = outlook.Course.TippedBy,
            ["steps"] = JsonArrays.Of(outlook.Course.Steps, Step),
            ["remedies"] = JsonArrays.Of(outlook.Remedies, Remedy),
            ["if_one_office"] = outlook.IfOneOffice is { } other ? Outlook(other) : null,
            ["by_assumed"] = outlook.Appointer.IsAssumed,
            ["last_day"] = outlook.Legacy?.LastDay.Iso,
            ["held_on_last_day"] = outlook.Appointer.HasLeft ? null : outlook.Legacy?.Held,
            ["successor"] = outlook.Successor is { } heir ? Outlook(heir) : null,
        };

    private static JsonObject Step(SeatStep step) =>
        new()
        {
            ["on"] = step.On.Iso,
            ["held"] = step.Held,
            ["indirect"] = step.Indirect,
            ["seats_of"] = JsonArrays.Of(step.SeatsOf),
        };

    private static JsonObject Remedy(SeatRemedy remedy) =>
        new()
        {
            ["kind"] = remedy.Kind.ToString().ToLowerInvariant(),
            ["number"] = remedy.Number,
            ["most"] = remedy.Course.Most,
            ["majority_from"] = remedy.Course.Majority?.On.Iso,
            ["lost"] = remedy.Course.Lost?.On.Iso,
        };

    private static JsonObject Leader(JoinedUnder leader) =>
        new()
        {
            ["leader"] = leader.Leader,
            ["until"] = leader.Until?.Iso,
            ["majority_from"] = leader.Majority?.Iso,
            ["months_to_majority"] = leader.MonthsToMajority,
            ["steps"] = JsonArrays.Of(leader.Steps, step => new JsonObject
            {
                ["on"] = step.On.Iso,
                ["joined"] = step.Joined,
                ["colleagues"] = step.Colleagues,
            }),
        };

    private static JsonObject Member(SittingMember member) =>
        new()
        {
            ["name"] = member.Name,
            ["appointed_by"] = member.AppointedBy,
            ["first_appointed_by"] = member.FirstAppointedBy,
            ["term_ends"] = member.TermEnds?.Iso,
            ["holds_over"] = member.HoldsOver,
        };
}
