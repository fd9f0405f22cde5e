using System.Globalization;
using Apparat.Vocabulary;

namespace Apparat.Tests.Deeds;

/// <summary>What really happened is given in every run, until a what-if conflicts with it.</summary>
public sealed class RecordedStartFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private const string Void = "What if Stalin had not been Lenin's intermediary?";

    private static readonly Scenario Party = ScenarioFile.Load(Flagship);

    private static readonly Lazy<Trace> Unchanged = new(() => Histories.Tell(Party.With(Party.RealSeats), 1922, 0));

    // What a run with the change shows, and the unchanged run does not.
    private static readonly Dictionary<string, Func<Trace, bool>> Signs = new()
    {
        ["What if the job had never had any powers?"] = NoBossIsAppointed,
        ["What if the job had lost its powers in January 1924?"] = run =>
            run.Entries.Where(e => e.Kind == TraceKind.Placed && e.Clause.Text == "C8").ToList() is [_, ..] appointed
            && appointed.TrueForAll(e => e.Turn <= Party.Calendar.At(Party.RealSeats!.Until)),
        ["What if Lenin had died later?"] = LeninLivesAYearLonger,
        ["What if the Testament had been read out?"] = TheCongressHearsTheTestament,
        ["What if Lenin had never written the Testament?"] = run => run.Entries.All(e => e.Kind != TraceKind.Heard),
        ["What if there had been no ban on factions?"] = NobodyIsExpelled,
        ["What if there had been no Lenin Enrolment?"] = run => Unused(run, "C37"),
        ["What if Stalin could not appoint officials?"] = NoBossIsAppointed,
        ["What if party elections had been fair?"] = run => NoBossSendsDelegates(run) && Unused(run, "C2/slate"),
        ["What if votes had been secret?"] = run =>
            Votes(run, "C13", "C14", "C15").ToList() is [_, ..] votes && votes.TrueForAll(e => !e.Move.By.Open),
        ["What if Stalin had not controlled the press?"] = run => Unused(run, "C36"),
        ["What if his rivals had not underestimated Stalin?"] = NoTriumvirateIsGiven,
        ["What if all his rivals had united against Stalin?"] = run =>
            Allies(run, "Stalin").IsSupersetOf(["Trotsky", "Zinoviev", "Kamenev", "Bukharin"]) && Allies(run, "Trotsky").Count == 0,
        ["What if there had been no triumvirate?"] = run => !Allies(run, "Trotsky").Overlaps(["Zinoviev", "Kamenev"]),
        ["Without \"The party machine\""] = run => NoBossIsAppointed(run) && NoBossSendsDelegates(run),
        ["Without \"The enlarged Central Committee\""] = run => run.Entries.All(e => e.Kind != TraceKind.Resized),
        ["Without \"The ban on factions\""] = NobodyIsExpelled,
        ["Without \"Rivals' mistakes\""] = NoTriumvirateIsGiven,
        ["Without \"Alliances and tactics\""] = run => run.Entries.All(e => e.Kind != TraceKind.Allied || e.By.IsNone),
        // Qualities leave no entry of their own.
        ["Without \"Stalin's own qualities\""] = run => run.Number != 0 || run.Fingerprint != Unchanged.Value.Fingerprint,
        ["Without \"Lenin's death and the Testament\""] = run => LeninLivesAYearLonger(run) && TheCongressHearsTheTestament(run),
        ["Without \"Policy and doctrine\""] = run => !Votes(run, "C17", "C40", "C53").Any(),
        ["Without \"Control of membership\""] = run => Unused(run, "C37"),
        ["What if Stalin had stayed out of all alliances?"] = run =>
            run.Entries.All(e => e.Kind != TraceKind.Allied || e.By != Person("Stalin")),
        ["What if the secret police had stayed out of the party's quarrels?"] = run =>
            run.Entries.All(e => e.Kind != TraceKind.Policed && e is not { Kind: TraceKind.Stood, Value: (double)Standing.Exiled }),
        ["What if Stalin had gained nothing from his earlier career?"] = run =>
            run.Scenario.Cast.StartingSupport(Person("Stalin")) < 0.02 && run.Scenario.Cast.Ties.All(tie => tie.To != Person("Stalin")),
    };

    public static TheoryData<string> Menu =>
        [.. WhatIf.Menu(Party).Select(entry => entry.Question).Except([Void, "What if Lenin had lived?"])];

    [Theory]
    [MemberData(nameof(Menu))]
    public void Each_what_if_of_the_menu_happens_and_nothing_recorded_undoes_it_or_unseats_anybody(string question)
    {
        var (world, shows) = (Played(question).StartIn(Party).With(Played(question).Change), SignOf(question));

        Assert.False(shows(Unchanged.Value));
        Assert.All(Histories.Tell(world, 1922, [.. Enumerable.Range(0, Math.Max(1, SampleCount.Of(3)))], threads: 1), run =>
        {
            Assert.True(shows(run), $"run {run.Number}");
            Assert.Empty(UnseatedByTheRecord(run));
        });
    }

    [Fact]
    public void One_entry_of_the_menu_takes_away_what_this_start_does_not_give_and_says_so()
    {
        var played = Played(Void);

        Assert.Contains("That changes nothing here", played.Says, StringComparison.Ordinal);
        Assert.Equal(Unchanged.Value.Entries, Histories.Tell(Party.With(played.Change), 1922, 0).Entries);
    }

    [Fact]
    public void Unchanged_it_has_the_triumvirate_and_the_real_successors_of_Lenin()
    {
        var run = Unchanged.Value;

        Assert.Superset(new HashSet<string> { "Stalin", "Zinoviev", "Kamenev" }, Allies(run, "Trotsky"));
        Assert.True(Sits(run, "Bukharin", "Politburo", new(1924, 6, 1)) && Sits(run, "Rykov", "Chairman of Sovnarkom", new(1924, 2, 1)));
        Assert.Empty(UnseatedByTheRecord(run));
    }

    [Fact]
    public void Lenin_asks_for_Stalins_removal_in_every_run() =>
        Assert.All(
            Histories.Tell(Party.With(Party.RealSeats), 1922, [.. Enumerable.Range(0, Math.Max(3, SampleCount.Of(20)))], threads: 1),
            run => Assert.Equal(Person("Stalin"), Assert.Single(run.Entries, e => e.Kind == TraceKind.Appended).Person)
        );

    [Theory]
    [InlineData("there had been no grain crisis", "no longer takes as given: Stalin's turn against the NEP.")]
    [InlineData("Lenin had lived until 1928", "do not vote each other out while Lenin lives.")]
    [InlineData("Lenin had died later", "no leader is voted out while Lenin lives")]
    [InlineData(
        "Zinoviev attacks the NEP's concessions to the peasants does not happen",
        "The event \"Kamenev joins the critics of the NEP\" still happens in September 1925."
    )]
    public void A_what_if_names_what_goes_with_it_what_stays_and_what_it_assumes(string asked, string said) =>
        Assert.Contains(said, Played(asked).Says, StringComparison.Ordinal);

    [Fact]
    public void An_assumption_that_the_author_names_is_not_repeated() =>
        Assert.Equal(2, Played("Lenin had died later").Says.Split("assumes").Length);

    [Theory]
    [InlineData("Zinoviev had supported Trotsky", "the triumvirate", "the stand")]
    [InlineData("Trotsky and Pyatakov had teamed up against Stalin", "the triumvirate", "the stand")]
    [InlineData("Stalin had no allies", "the triumvirate", "the stand")]
    [InlineData("Bukharin had stayed neutral", "the stand")]
    [InlineData("Trotsky had died in 1923", "the triumvirate", "the stand")]
    [InlineData("Bukharin had died in 1924", "the stand", "Bukharin's succession")]
    [InlineData("Stalin had tried to remove Bukharin in 1924", "the triumvirate", "the stand", "Bukharin's succession")]
    [InlineData("Trotsky had become Chairman of Sovnarkom", "Rykov's succession")]
    [InlineData("Lenin had lived until 1926", "Rykov's succession", "Bukharin's succession")]
    [InlineData("Trotsky had opposed Stalin")]
    [InlineData("Bukharin had supported Stalin")]
    [InlineData("Zinoviev had opposed Stalin from 1926")]
    [InlineData("Bukharin had died in 1927")]
    public void Free_words_end_only_the_episodes_that_they_conflict_with_and_say_so(string asked, params string[] ended)
    {
        var played = Played(asked);

        Assert.Equal(ended, new ChangedStart(Party, played.Change).Ended.Select(one => string.Join(' ', one.Episode.Name.Split(' ')[..2])));
        Assert.Equal(ended.Length > 0, played.Says.Contains("no longer takes as given", StringComparison.Ordinal));
    }

    [Fact]
    public void An_alliance_holds_until_the_month_in_which_a_what_if_breaks_it()
    {
        var played = Played("Kamenev had opposed Stalin from March 1924");

        var recorded = Party.With(played.Change).RecordedStart[0].Deeds;

        Assert.Equal([new DateOnly(1924, 2, 29), new(1924, 2, 29)], recorded.Select(deed => deed.Until));
        Assert.Contains("Kamenev (from March 1924)", played.Says, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_dependency_is_an_error_with_the_nearest_name()
    {
        var copy = CopyOf(Board);
        Write("copy/recorded.yaml", "based on: scenario.yaml\nrecorded start:\n  the pact: {depends on: [Bord]}\n");

        var error = Assert.Throws<ScenarioException>(() => ScenarioFile.Load(copy)).Result.Diagnostics[0];

        Assert.Equal(("recorded.yaml", 3), (error.Span.File, error.Span.Line));
        Assert.Contains("\"Board\"", error.Repair, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Flagship, "recorded.yaml")]
    [InlineData($"{Flagship}/", "recorded.yaml")]
    [InlineData($"{Flagship}/scenario.yaml", "scenario.yaml")]
    [InlineData($"{Flagship}/scenario", "scenario.yaml")]
    [InlineData($"{Flagship}/broad", "broad.yaml")]
    [InlineData(Board, "scenario.yaml")]
    public void Only_the_name_of_the_folder_leads_to_it(string name, string file) =>
        Assert.Equal(file, System.IO.Path.GetFileName(ScenarioFile.Find(name)));

    [Fact]
    public void A_version_that_only_has_its_name_does_not_take_over()
    {
        var copy = CopyOf(Board);
        Write("copy/recorded.yaml", "based on: scenario.yaml\n");

        Assert.Equal(Path("copy/scenario.yaml"), ScenarioFile.Find(copy));
    }

    [Fact]
    public void A_game_can_name_the_file_that_it_played() =>
        Assert.Equal([$"{Flagship}/scenario.yaml", Board], new[] { Flagship, Board }.Select(ScenarioFile.WithoutRecordedStart));

    private static PeriodChange Played(string asked) => PeriodChange.Of(Party, asked, WhatIf.Read(Party, asked));

    // The rest of the menu gives the post to a rival, or lets somebody die.
    private static Func<Trace, bool> SignOf(string question) =>
        question.TrimEnd('?').Split(' ') switch
        {
            [_, _, var rival, "had", "been", "General", "Secretary"] => run =>
                Sits(run, rival, "General Secretary", new(1924, 2, 1))
                && run.Scenario.Deeds.All(deed => deed.Until < new DateOnly(1924, 2, 1)),
            [_, _, var name, "had", "died", "in", var year] => run =>
                $"{Death(run, name)?.Year}" == year && !Sits(run, name, "Politburo", Party.Calendar.Until),
            [.., "and", var share, "had", "backed", "Stalin", "at", "the", "start"] => run =>
                UniteAgainstStalin(run, new(1925, 12, 1))
                && FormattableString.Invariant($"{100 * run.Scenario.Cast.StartingSupport(Person("Stalin")):0}%") == share,
            [_, _, "the", "five", .., var month, var year] => run =>
                run.Scenario.Deeds.Count(deed => deed.Other == Person("Stalin") && $"{deed.From:MMMM yyyy}" == $"{month} {year}") == 5
                && run.Entries.Any(e => e.Kind == TraceKind.Allied && (e.Person, e.By) == (Person("Stalin"), Person("Bukharin"))),
            [.., "united", "against", "Stalin", "in", var month, var year] => run =>
                UniteAgainstStalin(run, DateOnly.Parse($"1 {month} {year}", CultureInfo.InvariantCulture)),
            _ => Signs[question],
        };

    private static PersonId Person(string name) => Party.Cast.People.Single(person => person.Name == name).Id;

    private static OrganId Body(string name) => Party.Charter.Organs.Single(body => body.Name == name).Id;

    private static DateOnly? Death(Trace run, string name) =>
        run
            .Entries.Where(e => e.Kind == TraceKind.Stood && e.Person == Person(name) && (Standing)e.Value == Standing.Dead)
            .Max(e => (DateOnly?)Party.Calendar.FirstDayOf(e.Turn));

    private static HashSet<PersonId> Members(Trace run, OrganId body, IEnumerable<TraceEntry> entries)
    {
        var members = run.FirstSeats.Where(seat => seat.Organ == body).Select(seat => seat.Person).ToHashSet();
        foreach (var change in entries.Where(e => e.Organ == body && e.Kind is TraceKind.Placed or TraceKind.Left))
            _ = change.Kind == TraceKind.Placed ? members.Add(change.Person) : members.Remove(change.Person);
        return members;
    }

    private static bool Sits(Trace run, string name, string body, DateOnly month) =>
        Members(run, Body(body), run.Entries.Where(e => e.Turn <= Party.Calendar.At(month))).Contains(Person(name));

    /// <summary>Those who join an alliance against somebody in 1923 or 1924.</summary>
    private static HashSet<string> Allies(Trace run, string target) =>
        [
            .. from e in run.Entries
            where e.Kind == TraceKind.Allied && e.Person == Person(target) && !e.By.IsNone && Party.Calendar.FirstDayOf(e.Turn).Year < 1925
            select Party[e.By].Name,
        ];

    private static IEnumerable<TraceEntry> Votes(Trace run, params string[] clauses) =>
        run.Entries.Where(e => e.Kind == TraceKind.Voted && clauses.Contains($"{e.Clause}"));

    private static bool Unused(Trace run, string provision) => !run.FirstUses.ContainsKey(provision);

    private static bool LeninLivesAYearLonger(Trace run) =>
        Death(run, "Lenin") == new DateOnly(1925, 1, 1) && Sits(run, "Lenin", "Politburo", new(1924, 12, 1));

    private static bool TheCongressHearsTheTestament(Trace run) =>
        run.Entries.Any(e =>
            e.Kind == TraceKind.Heard && e.Organ == Body("Party Congress") && Party.Calendar.FirstDayOf(e.Turn).Year == 1924
        );

    private static bool NobodyIsExpelled(Trace run) => !Votes(run, "C14", "C15").Any() && Unused(run, "C44");

    private static bool NoBossIsAppointed(Trace run) =>
        !run.Entries.Any(e =>
            e.Kind == TraceKind.Placed && e.Organ == Body("Provincial Secretaries") && e.By == Person("Stalin") && $"{e.Clause}" == "C8"
        );

    private static bool NoBossSendsDelegates(Trace run) => run.Entries.All(e => e.Kind != TraceKind.Sent || e.Yes == 0);

    private static bool NoTriumvirateIsGiven(Trace run) => run.Scenario.Deeds.All(deed => deed.Person == Person("Molotov"));

    // Those who have lost their seats by then join no alliance, so one of the Right stands for all.
    private static bool UniteAgainstStalin(Trace run, DateOnly month) =>
        run.Entries.Any(e =>
            e.Kind == TraceKind.Allied && (e.Person, e.By, e.Turn) == (Person("Stalin"), Person("Rykov"), Party.Calendar.At(month))
        );

    // A recorded event that finds no room, and a living leader whom the real seats take out.
    private static IEnumerable<string> UnseatedByTheRecord(Trace run)
    {
        var (world, politburo) = (run.Scenario, Body("Politburo"));
        var recorded = Party.RecordedStart.SelectMany(episode => episode.Events).ToHashSet();
        foreach (var (at, entry) in run.Entries.Index())
        {
            if (
                entry.Kind == TraceKind.Happened
                && world.Events[(int)entry.Value] is var e
                && recorded.Contains(e.Name)
                && !HasRoom(e.Happening, at)
            )
                yield return e.Name;
            var isReplayed = world.ReplayUntil is { } day && entry.Turn <= world.Calendar.At(day);
            var isAtTheTop = entry.Organ == politburo || world.Charter[entry.Organ].IsOffice;
            if (isReplayed && entry.Kind == TraceKind.Left && isAtTheTop && entry.Person != Person("Lenin"))
                yield return $"{run.Names[entry.Person]} leaves {world.Charter[entry.Organ].Name}";
        }

        bool HasRoom(Happening happening, int at) =>
            happening switch
            {
                ISizeChange size => Members(run, size.Organ, run.Entries.Take(at)).Count <= size.Seats,
                TakesSeat seat => Members(run, seat.Organ, run.Entries.Take(at)).Count(member => member != seat.Person)
                    < world.Charter[seat.Organ].Seats,
                _ => true,
            };
    }
}
