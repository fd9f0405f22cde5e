using BenchmarkDotNet.Running;

// Without an option: BenchmarkDotNet, for example `-- --filter '*'`. With one: a table that BenchmarkDotNet cannot make.
switch (args)
{
    // A scenario, how many runs, and the outcomes and measures that are watched: all of them if none is named.
    case ["--profile", .. var rest]:
        Apparat.Bench.PhaseProfile.Print(
            rest is [var name, ..] ? name : Apparat.Bench.Worlds.Flagship,
            rest is [_, var n, ..] ? int.Parse(n, System.Globalization.CultureInfo.InvariantCulture) : 1000,
            Apparat.Bench.Worlds.Watching(rest.Skip(2))
        );
        return;
    // A scenario, how many passes over the same hundred runs, and what is watched: nothing if none is named, everything by "*".
    case ["--quietest", var of, var passes, .. var seen]:
        Apparat.Bench.QuietestPass.Print(
            of,
            int.Parse(passes, System.Globalization.CultureInfo.InvariantCulture),
            seen is [] ? null
                : seen is ["*"] ? Watched.All
                : Apparat.Bench.Worlds.Watching(seen)
        );
        return;
    case ["--fingerprints", ..]:
        Apparat.Bench.WorldFingerprints.Print();
        return;
    // A scenario, and what is watched of it.
    case ["--ensemble", .. var of]:
        await Apparat
            .Bench.EnsembleCost.Print(
                of is [var which, ..] ? which : Apparat.Bench.Worlds.Flagship,
                Apparat.Bench.Worlds.Watching(of.Skip(1))
            )
            .ConfigureAwait(false);
        return;
    case ["--scale", .. var upTo]:
        Apparat.Bench.ScaleCurve.Print(
            upTo is [var most, ..] ? int.Parse(most, System.Globalization.CultureInfo.InvariantCulture) : 100_000
        );
        return;
    case ["--start-checks", ..]:
        Apparat.Bench.StartChecks.Print();
        return;
    case ["--succession-checks", var seed]:
        new Apparat.Bench.SuccessionChecks(ulong.Parse(seed, System.Globalization.CultureInfo.InvariantCulture)).Print();
        return;
    case ["--linter", ..]:
        Apparat.Bench.LinterCost.Print();
        return;
    case ["--links", var file]:
        Apparat.Bench.LinkReaderCost.Print(file);
        return;
    case ["--years", var file]:
        Apparat.Bench.YearCountCost.Print(file);
        return;
    case ["--voting-power", ..]:
        Apparat.Bench.VotingPowerCost.Print();
        return;
    case ["--reach", ..]:
        Apparat.Bench.ReachCost.Print();
        return;
    case ["--mutants", .. var words]:
        if (Apparat.Bench.MutationOptions.Read(words) is { } options)
            Apparat.Bench.MutationScore.Print(options);
        else
        {
            await Console.Error.WriteLineAsync(Apparat.Bench.MutationOptions.Usage).ConfigureAwait(false);
            Environment.ExitCode = 2;
        }
        return;
    default:
        BenchmarkSwitcher.FromAssembly(typeof(Apparat.Bench.Worlds).Assembly).Run(args);
        return;
}
