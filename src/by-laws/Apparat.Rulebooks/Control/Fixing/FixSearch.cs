namespace Apparat.Rulebooks.Control;

/// <summary>Finds changes against the warnings, and searches again after each. A change that moves nothing, or that hinders the members, is dropped.</summary>
internal sealed class FixSearch(Organisation organisation, List<Route> routes)
{
    public IEnumerable<ControlFix> All()
    {
        if (WarningIn(organisation) is not { } warning)
            yield break;
        if (Closing(warning) is [_, ..] safeguards && Test(warning, safeguards) is { } closing)
            yield return closing;
        // Without members there may be nobody to hand a power to, so a say for the minority is worth telling.
        if (
            !organisation.HasMembers
            && warning.Group.Kind == ControlGroup.Directors
            && (Test(warning, [Safeguard.TwoThirds]) ?? Test(warning, [Safeguard.ThreeQuarters])) is { } raising
        )
            yield return raising;
    }

    /// <summary>Whether some route of the members has no match afterwards that is as cheap and as quick.</summary>
    private static bool HindersMembers(IEnumerable<Route> before, Organisation after) =>
        before.Any(route =>
            route.Group.Kind == ControlGroup.Members
            && new Takeover(after, new(ControlGroup.Members, after.Members, route.Group.Size!.Value)).FirstDay() > route.Day
        );

    private static Route? WarningIn(Organisation rules) => new RouteSearch(rules).Warnings().FirstOrDefault();

    // The last step is the nearest to control, so it is closed first.
    private static IEnumerable<Safeguard> Against(Route route) =>
        route.Group.AreNew
            ? [Safeguard.WaitingPeriod]
            : route
                .Acts.Reverse()
                .Select(
                    Safeguard? (act) =>
                        act.Kind switch
                        {
                            ActKind.Amend => Safeguard.ConsentToAmend,
                            ActKind.Add => Safeguard.ConsentToAdd,
                            ActKind.Remove => Safeguard.RemoveOnlyForCause,
                            ActKind.Expel => Safeguard.Appeal,
                            ActKind.Nominate => Safeguard.OpenNominations,
                            ActKind.Elect when act.Classes[0].Body.IsBoard => Safeguard.ElectMostSeats,
                            _ => null,
                        }
                )
                .OfType<Safeguard>();

    private Organisation With(IEnumerable<Safeguard> safeguards) => safeguards.Aggregate(organisation, (rules, next) => next.AddTo(rules));

    // To close one route may show the next. A change that the later ones make needless is taken out again.
    private List<Safeguard> Closing(Route? open)
    {
        List<Safeguard> chosen = [];
        while (
            open is not null
            && Against(open).Except(chosen).Where(next => !HindersMembers(routes, With([.. chosen, next]))).Take(1).ToList()
                is [var safeguard]
        )
        {
            chosen.Add(safeguard);
            open = WarningIn(With(chosen));
        }
        foreach (var one in chosen.ToList())
        {
            if (PriceOf(WarningIn(With(chosen.Except([one])))) == PriceOf(open))
                chosen.Remove(one);
        }
        return chosen;
    }

    private static (ControlGroup?, int?, int?) PriceOf(Route? route) => (route?.Group.Kind, route?.Group.Size, route?.Day);

    private ControlFix? Test(Route before, List<Safeguard> safeguards)
    {
        var changed = With(safeguards);
        var after = WarningIn(changed);
        if (PriceOf(after) == PriceOf(before) || HindersMembers(routes, changed))
            return null;
        // Their way is worth telling again only if it has become easier.
        var members = new RouteSearch(changed)
            .By(ControlGroup.Members)
            .Take(1)
            .ExceptBy(routes.Select(PriceOf), PriceOf)
            .Select(route => new RouteWriter(changed, route).Sentence);
        return new(
            [.. safeguards.Select(one => one.InWords(organisation))],
            new RouteWriter(organisation, before).Sentence,
            after is null
                ? string.Join(' ', members.Prepend("Apparat finds no route to warn of."))
                : new RouteWriter(changed, after).Sentence
        );
    }
}
