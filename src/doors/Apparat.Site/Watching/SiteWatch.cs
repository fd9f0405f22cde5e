namespace Apparat.Site;

/// <summary>A change whose runs came with the scenario, and what they show. A what-if that is refused has no finding.</summary>
internal sealed record SavedChange(ChangeChoice Choice, ShownChange Change, ChangeView? Finding);

/// <summary>The moving picture as the site is built with it.</summary>
/// <param name="View">The first pair, and the fates of every saved version that the page can show.</param>
/// <param name="Seed">Of all runs.</param>
/// <param name="Offers">The changes that can begin in any month.</param>
/// <param name="FirstFreeMonth">The first such month.</param>
/// <param name="Saved">The changes whose figures need no engine.</param>
internal sealed record SiteWatch(WatchView View, ulong Seed, DatedOffer[] Offers, int FirstFreeMonth, SavedChange[] Saved)
{
    public static SiteWatch Of(LoadedScenario open, PrecomputedResults known, RealEvent[] real)
    {
        var watcher = WatchCall.WatcherOf(open);
        var (machine, scenario) = (watcher.Machine, watcher.Machine.Scenario);
        var menu = new ChangeMenu(machine, known.Seed);
        var allCards = (1 << scenario.Cards.Length) - 1;
        ChangeChoice[] choices =
        [
            new(),
            .. WhatIf.Menu(scenario).Select(entry => new ChangeChoice(entry.Question)),
            .. CardStudy
                .OneByOne(scenario.Cards.Length)
                .Where(on => on != allCards)
                .Select(on => new ChangeChoice(CardsOff: allCards ^ on)),
            .. from offer in menu.Offers
            where offer.Id == ChangeMenu.Unite
            from month in Enumerable.Range(menu.FirstFreeMonth, machine.Months - menu.FirstFreeMonth)
            select new ChangeChoice(Offer: offer.Id, From: month),
        ];
        var saved = (
            from choice in choices
            let read = menu.Read(choice)
            where read.Pair is null || known.Versions.ContainsKey(read.Pair.After.WorldName)
            select new SavedChange(choice, ShownChange.Of(choice, read), read.Pair is null ? null : Finding(read.Pair))
        ).ToArray();
        var shown = saved.SelectMany(one => new[] { one.Change.Before, one.Change.After }).ToHashSet();
        var counted = known.Versions.Where(version => shown.Contains(version.Key));
        var view = watcher.View(menu.WithoutPowers(), known.ClosestRun ?? 0, known.Pick, real, counted);
        return new(view, known.Seed, menu.Offers, menu.FirstFreeMonth, saved);

        RunOutcomes? Saved(Amendment change) => known.Versions.GetValueOrDefault(change.Describe(scenario));

        ChangeView Finding(VersionPair pair)
        {
            var (before, after) = (known.Versions[pair.Before.WorldName], known.Versions[pair.After.WorldName]);
            var later = pair.WhatIf is { } played ? PeriodChange.FromTheLaterDay(scenario, played) : null;
            var baseline = pair.Before.Change as Replay;
            var job = JobComparison.Of(scenario, baseline, pair.After.Change);
            var wording = new ChangeEffectWording(scenario, before, after, baseline)
            {
                BesideTheJob = job is not null && Saved(job.Change) is { } powerless ? job.Beside(scenario, powerless) : job?.Difference,
                Later = later is null ? null : Saved(later.Change),
            };
            var options = pair.WhatIf?.OptionsFor(scenario) ?? $"--with \"{pair.Words}\"";
            return wording.View(
                FormattableString.Invariant($"apparat compare {open.ShippedAs} {options} --runs {after.Fates.Length} --seed {known.Seed}")
            );
        }
    }
}
