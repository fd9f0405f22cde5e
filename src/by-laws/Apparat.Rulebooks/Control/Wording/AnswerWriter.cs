using Apparat.English;

namespace Apparat.Rulebooks.Control;

/// <summary>Writes the short answer. It opens with a route only to warn.</summary>
/// <param name="organisation">Whose rules they are.</param>
/// <param name="searched">The groups for which every row is known.</param>
/// <param name="routes">Their routes.</param>
internal sealed class AnswerWriter(Organisation organisation, ImmutableArray<ControlGroup> searched, List<Route> routes)
{
    private string Board => organisation.The(BodyIds.Board);

    private List<Route> Warnings => [.. routes.Where(route => route.IsWarning(organisation.Facts)).DistinctBy(route => route.Group.Kind)];

    private IEnumerable<ControlGroup> Without => searched.Where(kind => By(kind) is []);

    private string OnQuorum =>
        organisation.HasMembers && organisation.VoteOf(BodyIds.Members, RuleIds.Ordinary).Fewest() is null
            ? $" With {Writing.Count(organisation.Facts.Roll, "member")}, their meeting can decide nothing: give the true number."
            : "";

    public static string NameOf(ControlGroup kind, Organisation organisation) =>
        kind switch
        {
            ControlGroup.Directors => organisation.The(BodyIds.Board),
            ControlGroup.Office => "an office-holder",
            ControlGroup.Members => "the members",
            _ => "newcomers",
        };

    public ControlAnswer Write() =>
        Opening() with
        {
            Routes = [.. routes.Select(route => Say(route).Show())],
            NoRouteBy = [.. Without],
            NoRoute = Without
                .Where(kind => kind < ControlGroup.Members || organisation.HasMembers)
                .Select(kind => NameOf(kind, organisation))
                .ToList()
                is [_, ..] names
                ? $"Apparat found no route for {Writing.List(names, "or")}.{OnQuorum}"
                : "",
            Basis = organisation.Book.Rows.Any(row => row.Certainty == Certainty.ReadByModel)
                ? "This rests on a language model's reading, so check the clauses."
                : "This rests on the saved answers.",
            NotCounted =
            [
                .. organisation
                    .Book.Rows.OfType<PowerRow>()
                    .Where(power =>
                        organisation.Book.Find<FreeRow>(power) is { IsFree: false } && Organisation.Discretionary.Contains(power.Id)
                    )
                    .Select(NotCounted),
                .. Without.Contains(ControlGroup.Directors) ? NotEnough() : [],
            ],
            Assumed = searched.IsEmpty ? [] : [.. new Assumptions(organisation, routes).All()],
        };

    private RouteWriter Say(Route route) => new(organisation, route);

    private List<RouteWriter> By(ControlGroup kind) => [.. routes.Where(route => route.Group.Kind == kind).Select(Say)];

    private ControlAnswer Opening()
    {
        if (Warnings.ConvertAll(Say) is [var first, .. var others])
            return new(first.Sentence, [first.How, .. others.Select(route => route.Briefly), .. WayBack()]);
        if (!searched.Contains(ControlGroup.Office))
            return new($"Apparat needs some answers to say who can control {Board}.", []);
        // A body of unknown size may be one person.
        var noWarning = routes.Exists(route => route.Group.Size is null)
            ? $"Apparat found no route for {Board}."
            : $"Apparat found no route for one person or for {Board}.";
        if (searched.Length < Enum.GetValues<ControlGroup>().Length)
            return new(
                $"{noWarning[..^1]}, but has yet to try {(searched.Contains(ControlGroup.Members) ? "" : "the members and ")}newcomers.",
                []
            );
        var offices = By(ControlGroup.Office).Take(1).ToList();
        if (By(ControlGroup.Members) is [var cheapest, .. var quicker])
        {
            var ways = quicker
                .Select(route => $"; {route.Who}, {route.When}{route.Cited}")
                .Prepend($"{cheapest.Sentence[..^1]}{cheapest.Cited}");
            return new(
                offices is [] ? "The members decide." : "The members decide, but others can too.",
                [$"{string.Concat(ways)}. {noWarning}", .. offices.Select(route => route.Briefly)]
            );
        }
        return routes is [var only, ..]
            ? new(Say(only).Sentence, [Say(only).How, .. WayBack()])
            : new($"Apparat found no route to control of {Board}.", [.. WayBack()]);
    }

    private IEnumerable<string> WayBack()
    {
        if (By(ControlGroup.Members) is [var way, ..])
            yield return $"The members' way back: {way.Who}, {way.When}. {way.How}";
        else if (organisation.HasMembers && searched.Contains(ControlGroup.Members))
            yield return $"Apparat found no way for the members to change control.{OnQuorum}";
    }

    // The review warns of these powers, so a reader must learn why they make no route.
    private IEnumerable<ControlStep> NotEnough()
    {
        if (OwnPower(RuleIds.Admit) is { } admission)
            yield return But(admission, "that counts as control only where it also has the last word on expulsions");
        if (OwnPower(RuleIds.Add) is { } addition && organisation.Board is { Room: { } room, Size: var size } && room <= size)
            yield return But(addition, $"it has at most {Writing.Count(size + room, "seat")}");

        PowerRow? OwnPower(string id) => organisation.Ways(id).FirstOrDefault(way => way.Body.IsBoard && !way.Consents.Any())?.Power;
        ControlStep But(PowerRow power, string limit) =>
            new($"{Writing.Capital(Board)} can {Deeds.Of(power.Id, Board)}, but {limit}", [.. power.Sources.Take(1)], []);
    }

    private ControlStep NotCounted(PowerRow power)
    {
        var deed = Deeds.Of(power.Id, Board);
        var text =
            power.Key.Body != BodyIds.Automatic ? $"{Writing.Capital(organisation.The(power.Key.Body))} can {deed}, but only within limits"
            : power.Id == RuleIds.Admit ? "Not everybody who wants to can join"
            : $"In set cases, the rules themselves {deed}";
        return new(
            text,
            [.. power.Sources.Take(1).Union(organisation.Book.Find<FreeRow>(power)!.Sources)],
            [.. StepWriter.ConditionsOf(power)]
        );
    }
}
