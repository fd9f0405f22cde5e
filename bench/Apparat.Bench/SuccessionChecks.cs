namespace Apparat.Bench;

/// <summary>How the simulated successions end, and when their losers fall: the tables of the page on validity.</summary>
internal sealed class SuccessionChecks(ulong seed)
{
    private const int Runs = 400;

    /// <summary>The percentage of runs that pass each check.</summary>
    public void Print()
    {
        var stalin = Start("bolshevik-party/recorded.yaml");
        Print(
            stalin,
            ("Stalin wins", Wins),
            ("no leader falls before December 1925", run =>
                run.Scenario.Cast.Contenders.All(one => Fall(run, one) >= new DateOnly(1925, 12, 1))
            ),
            ("the Left falls from December 1925 to 1927, and Bukharin in 1928-29", FallInTheRealPeriods),
            ("Leningrad's delegates oppose him in December 1925", LeningradOpposes),
            ("Trotsky is expelled", run => Expulsions(run).Any(e => run.Names[e.Person] == "Trotsky")),
            ("Stalin ends as premier", run =>
                Holders(run, "Chairman of Sovnarkom", DateOnly.MaxValue).Contains(run.Scenario.Question!.Holder)
            )
        );
        PrintLateExpulsions(stalin);
        Print(WithoutPowers(stalin), ("Stalin wins if the job never had its powers", Wins));
        Print(With(stalin, "strike C9"), ("Stalin wins if he cannot dismiss bosses", Wins));
        Print(With(stalin, "without those kept in place grow loyal"), ("Stalin wins if those whom he keeps owe him nothing", Wins));
        Print(With(stalin, "strike C15, C41, C42"), ("Stalin wins if nobody can be expelled", Wins));
        Print(With(stalin, "without The police"), ("Stalin wins without the police", Wins));
        Print(With(stalin, "without His earlier career"), ("Stalin wins without his earlier career", Wins));

        var khrushchev = Start("cpsu-1953/recorded.yaml");
        Print(
            khrushchev,
            ("Khrushchev wins", Wins),
            ("Malenkov, Molotov and Kaganovich fall in 1957", run =>
                FallBetween(run, new(1957, 1, 1), 1957, "Malenkov", "Molotov", "Kaganovich")
            )
        );
        Print(WithoutPowers(khrushchev), ("Khrushchev wins if the job never had its powers", Wins));
        Print(WithoutViewsAndTies(khrushchev), ("Khrushchev wins with random views and no ties", Wins));
        Print(Start("cpsu-1953/check-one-issue.yaml"), ("Khrushchev wins if they also quarrel over one issue only, not three", Wins));

        Print(Start("cpsu-1953/check-brezhnev.yaml"), ("Brezhnev keeps his post", Wins));
        Print(
            Start("cpsu-1953/check-1964.yaml"),
            ("Khrushchev loses his post by October 1964", run => LossOfOffice(run) < DateOnly.MaxValue),
            ("he loses it before November 1962", run => LossOfOffice(run) < new DateOnly(1962, 11, 1)),
            ("he loses it in 1964", run => LossOfOffice(run).Year == 1964)
        );
        PrintUntuned();
    }

    private void PrintUntuned()
    {
        var china = Start("china-1977");
        Print(china, ("Hua Guofeng still chairs in October 1981", HuaChairs));
        Print(
            With(china, "Hu Yaobang takes over the personnel office does not happen"),
            ("the same, if the office stays with his man", HuaChairs)
        );
        PrintMedians(china, ("share of the Politburo of 1977 that is kept", run => FirstMembers(run, DateOnly.MaxValue) / 23));

        var gorbachev = Start("cpsu-1985");
        Print(gorbachev, ("Gorbachev stays", run => LossOfOffice(run) == DateOnly.MaxValue));
        DateOnly[] months = [new(1985, 11, 1), new(1986, 3, 1), new(1987, 7, 1), new(1988, 10, 1)];
        PrintMedians(gorbachev, [.. months.Select(Newcomers)]);

        static bool HuaChairs(Trace run) => Holders(run, "Chairman", new(1981, 10, 1)).Contains(run.Scenario.Question!.Holder);

        static (string, Func<Trace, double>) Newcomers(DateOnly month) =>
            ($"newcomers in {month:yyyy-MM}", run => 1 - (FirstMembers(run, month) / Holders(run, "Politburo", month).Count));
    }

    private static IEnumerable<TraceEntry> Expulsions(Trace run) =>
        run
            .Entries.Where(e =>
                e is { Kind: TraceKind.Stood, Value: (int)Standing.Expelled } && run.Scenario.Cast.Contenders.Contains(e.Person)
            )
            .DistinctBy(e => e.Person);

    private void PrintLateExpulsions(Scenario world)
    {
        var isLate = (
            from run in Histories.Tell(world, seed, [.. Enumerable.Range(0, Runs)])
            from expulsion in Expulsions(run)
            select Fall(run, expulsion.Person) <= world.Calendar.FirstDayOf(expulsion.Turn).AddYears(-1)
        ).ToList();
        Console.WriteLine(
            FormattableString.Invariant(
                $"| of {isLate.Count} expulsions of contenders, those a year or more after the fall | {100.0 * isLate.Count(late => late) / isLate.Count:0.#} |"
            )
        );
    }

    private static double FirstMembers(Trace run, DateOnly month) =>
        Holders(run, "Politburo", month).Intersect(Holders(run, "Politburo", DateOnly.MinValue)).Count();

    // At the end of a month.
    private static HashSet<PersonId> Holders(Trace run, string name, DateOnly month)
    {
        var body = run.Scenario.Charter.Organs.Single(organ => organ.Name == name).Id;
        var holders = run.Scenario.Cast.People.Where(person => person.Holds.Contains(body)).Select(person => person.Id).ToHashSet();
        foreach (var change in run.Entries.Where(e => e.Organ == body && run.Scenario.Calendar.FirstDayOf(e.Turn) <= month))
        {
            if (change.Kind == TraceKind.Placed)
                holders.Add(change.Person);
            else if (change.Kind == TraceKind.Left)
                holders.Remove(change.Person);
        }
        return holders;
    }

    // Its boss leads most of its delegates, and follows a leader who is then in the camp against Stalin.
    private static bool LeningradOpposes(Trace run)
    {
        var (congress, stalin) = (run.Scenario.Calendar.At(new(1925, 12, 18)), run.Scenario.Question!.Holder);
        var block = run.Delegations.Single(d => d.Turn == congress && d.Branch == run.Scenario.Cast.BranchCalled("Leningrad"));
        var alliance = run.Entries.Where(e => e.Kind == TraceKind.Allied && e.Turn <= congress).GroupBy(e => e.Turn).LastOrDefault();
        return !block.Patron.IsNone
            && alliance is not null
            && alliance.Any(e => (e.Person, e.By) == (stalin, block.Patron) || (e.Person, e.By) == (block.Patron, stalin));
    }

    private static Scenario Start(string file) => ScenarioFile.Load($"history/{file}");

    private static Scenario With(Scenario scenario, string change) => ScenarioFile.Amended(scenario, [change], []);

    private static Scenario WithoutPowers(Scenario scenario) => scenario.With(new Strike(OfficePowers.Of(scenario)));

    // Every leader then draws views as the officials do.
    private static Scenario WithoutViewsAndTies(Scenario scenario)
    {
        var cast = scenario.Cast;
        return scenario with
        {
            Cast = cast with
            {
                Ties = [],
                HeadTraits = [.. cast.HeadTraits.Where(trait => !IsView(trait)), .. cast.CadreTraits.Where(IsView)],
            },
            Events = scenario.Events.RemoveAll(e => !e.Happening.Actor.IsNone),
        };

        static bool IsView(TraitFormula formula) => formula.Trait is not (Trait.Prestige or Trait.Competence or Trait.Capacity);
    }

    private static bool Wins(Trace run) =>
        run.Values.Last(value => value.Name == run.Scenario.Question!.Headline && value.Subject == run.Scenario.Question.Holder).Value > 0;

    private static bool FallInTheRealPeriods(Trace run) =>
        FallBetween(run, new(1925, 12, 1), 1927, "Trotsky", "Zinoviev", "Kamenev") && FallBetween(run, new(1928, 1, 1), 1929, "Bukharin");

    private static bool FallBetween(Trace run, DateOnly from, int lastYear, params string[] names) =>
        run
            .Scenario.Cast.People.Where(person => names.Contains(person.Name))
            .Select(person => Fall(run, person.Id))
            .All(day => day >= from && day.Year <= lastYear);

    private static DateOnly Fall(Trace run, PersonId person) => FirstExit(run, person, run.Scenario.Question!.Prize);

    private static DateOnly LossOfOffice(Trace run) => FirstExit(run, run.Scenario.Question!.Holder, run.Scenario.Question.Office);

    private static DateOnly FirstExit(Trace run, PersonId person, OrganId body) =>
        run
            .Entries.Where(e => e.Kind == TraceKind.Left && e.Person == person && e.Organ == body)
            .Select(e => run.Scenario.Calendar.FirstDayOf(e.Turn))
            .FirstOrDefault(DateOnly.MaxValue);

    private void PrintMedians(Scenario world, params (string Name, Func<Trace, double> Of)[] measures)
    {
        var runs = Histories
            .Tell(world, seed, [.. Enumerable.Range(0, Runs)])
            .Select(run => measures.Select(m => m.Of(run)).ToList())
            .ToList();
        for (var i = 0; i < measures.Length; i++)
        {
            var values = runs.Select(run => run[i]).Order().ToList();
            Console.WriteLine(
                FormattableString.Invariant(
                    $"| {measures[i].Name} | {values[Runs / 2]:0.00} ({values[Runs / 20]:0.00} to {values[Runs - (Runs / 20)]:0.00}) |"
                )
            );
        }
    }

    private void Print(Scenario world, params (string Name, Func<Trace, bool> Passes)[] checks)
    {
        var passed = new int[checks.Length];
        foreach (var run in Histories.Tell(world, seed, [.. Enumerable.Range(0, Runs)]))
        {
            for (var i = 0; i < checks.Length; i++)
                passed[i] += checks[i].Passes(run) ? 1 : 0;
        }
        for (var i = 0; i < checks.Length; i++)
            Console.WriteLine(FormattableString.Invariant($"| {checks[i].Name} | {100.0 * passed[i] / Runs:0.#} |"));
    }
}
