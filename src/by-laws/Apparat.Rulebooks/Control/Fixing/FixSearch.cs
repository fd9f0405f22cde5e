namespace Apparat.Rulebooks;

/// <summary>Finds changes against the warnings, and searches again after each. A change that moves nothing, or that hinders the members, is dropped.</summary>
/// <param name="draft">All rows, as the chain reads them.</param>
/// <param name="study">The routes; null while they are not known.</param>
internal sealed class FixSearch(Organisation draft, ControlStudy? study = null)
{
    // Where circles cross, no one link breaks them all.
    private const int MostCuts = 3;

    /// <summary>The changes that end the warning of the chain, mostly one; empty if there is no warning or no such change.</summary>
    public List<Safeguard> OfChain =>
        field ??= draft.Chain.IsWarning && Breaking([]) is [_, ..] cuts ? [.. cuts, .. AgainstDismissal(cuts)] : [];

    /// <summary>The first begins with <see cref="OfChain"/>, and goes on until no route is left to warn of.</summary>
    public List<ControlFix> OfRoutes => field ??= study?.Warning is { } warning ? [.. Against(warning)] : [];

    private Organisation Settled => study!.Organisation;

    public ChainAnswer AddTo(ChainAnswer chain) =>
        chain.IsWarning && OfChain is [_, ..] cuts
            ? chain with
            {
                Fix =
                    $"To {(chain is { Ends: ChainEnd.Circle, Links: [var first, ..] } && first.From != first.To ? "break it" : "change that")}, {string.Join(", and ", cuts.Select(cut => cut.InWords(draft)))}.",
                Changes = [.. cuts.Select(AsTested)],
            }
            : chain;

    private static Organisation With(Organisation rules, IEnumerable<Safeguard> safeguards) =>
        safeguards.Aggregate(rules, (sofar, next) => next.AddTo(sofar));

    private static Route? WarningIn(Organisation rules) => new RouteSearch(rules).Warnings().FirstOrDefault();

    private static (ControlGroup?, int?, int?) PriceOf(Route? route) => (route?.Group.Kind, route?.Group.Size, route?.Day);

    private List<Safeguard> Breaking(List<Safeguard> chosen)
    {
        var rules = With(draft, chosen);
        var cuts = Harmless(Cuts.OfChain(rules), chosen).ToList();
        var enough = cuts.Select(cut => (Cut: cut, After: cut.AddTo(rules).Chain)).Where(one => !one.After.IsWarning);
        // Best of all is a cut after which the chain has a known end.
        if (enough.Where(one => one.After.Ends != ChainEnd.Unknown).Concat(enough).Select(one => one.Cut).FirstOrDefault() is { } last)
            return [.. chosen, last];
        return cuts is [var first, ..] && chosen.Count + 1 < MostCuts ? Breaking([.. chosen, first]) : [];
    }

    // A new election frees nobody while the old chooser can still dismiss its winners at will.
    private IEnumerable<Safeguard> AgainstDismissal(List<Safeguard> cuts)
    {
        var book = With(draft, cuts).Book;
        return from cut in cuts
            where cut.Kind == SafeguardKind.Elect && cut.Chooser != cut.Body
            let dismissal = book.Powers(RuleIds.On(RuleIds.Remove, cut.Body))
                .FirstOrDefault(power => power.Key.Body == cut.Chooser && power.IsSure && book.LimitsOf(power).IsAtWill)
            where dismissal is not null
            select new Safeguard(SafeguardKind.RemoveOnlyForCause, cut.Body) { Clause = dismissal.Sources.FirstOrDefault() };
    }

    private IEnumerable<ControlFix> Against(Route warning)
    {
        if (Closing() is [_, ..] safeguards && Test(warning, safeguards) is { } closing)
            yield return closing;
        // Without members there may be nobody to hand a power to, so a say for the minority is worth telling.
        var isBoardAlone = Counterweight.In(Settled).IsIndependent && warning.Group.Kind == ControlGroup.Directors;
        // Where several choosers share the seats, a higher majority would give one of them a veto.
        var areSeatsShared = Settled.Book.SeatsOf(BodyIds.Board)?.Choosers.Distinct().Count() > 1;
        if (
            isBoardAlone
            && !areSeatsShared
            && (Test(warning, [new(SafeguardKind.TwoThirds)]) ?? Test(warning, [new(SafeguardKind.ThreeQuarters)])) is { } raising
        )
            yield return raising;
    }

    private IEnumerable<Safeguard> Harmless(IEnumerable<Safeguard> cuts, List<Safeguard> chosen) =>
        cuts.ExceptBy(chosen.Select(one => one.Name), one => one.Name)
            .Where(next => study is null || !HindersMembers(With(Settled, [.. chosen, next])));

    // Some route of the members has no match afterwards that is as cheap and as quick.
    private bool HindersMembers(Organisation after) =>
        study!
            .Routes.Where(route => route is { Group.Kind: ControlGroup.Members, IsDated: true })
            .Any(route => new Takeover(after, new(ControlGroup.Members, after.Members, route.Group.Size!.Value)).FirstDay() > route.Day);

    // To close one route may show the next. A change that the later ones make needless is taken out again.
    private List<Safeguard> Closing()
    {
        List<Safeguard> chosen = [.. OfChain];
        var open = WarningIn(With(Settled, chosen));
        while (open is not null && Harmless(Cuts.OfRoute(open, Settled), chosen).FirstOrDefault() is { } next)
        {
            chosen.Add(next);
            open = WarningIn(With(Settled, chosen));
        }
        foreach (var one in chosen.Except(OfChain).ToList())
        {
            if (PriceOf(WarningIn(With(Settled, chosen.Except([one])))) == PriceOf(open))
                chosen.Remove(one);
        }
        return chosen;
    }

    private ControlFix? Test(Route before, List<Safeguard> safeguards)
    {
        var changed = With(Settled, safeguards);
        var after = WarningIn(changed);
        var isUnmoved = study!.Routes.Exists(route =>
            route.IsWarning(Settled.Facts) && route.Group.Kind == before.Group.Kind && PriceOf(route) == PriceOf(after)
        );
        var makesCircle = changed.Chain.IsWarning && !Settled.Chain.IsWarning;
        if (isUnmoved || makesCircle || HindersMembers(changed))
            return null;
        // Their way is worth telling again only if it has become easier.
        var members = new RouteSearch(changed)
            .By(ControlGroup.Members)
            .Take(1)
            .ExceptBy(study.Routes.Select(PriceOf), PriceOf)
            .Select(route => new RouteWriter(changed, route).Sentence);
        return new(
            [.. safeguards.Select(one => AsTested(one).Sentence)],
            new RouteWriter(Settled, before).Sentence,
            after is null
                ? string.Join(' ', members.Prepend("Apparat finds no route to warn of."))
                : new RouteWriter(changed, after).Sentence
        )
        {
            BeyondChain = [.. safeguards.Except(OfChain).Select(AsTested)],
        };
    }

    private TestedChange AsTested(Safeguard safeguard) => new(safeguard, OfChain.Contains(safeguard) ? draft : Settled);
}
