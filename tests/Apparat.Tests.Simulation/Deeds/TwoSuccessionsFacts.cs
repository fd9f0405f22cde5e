using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Stalin's rise and Khrushchev's come from one simulation.</summary>
public sealed class TwoSuccessionsFacts : AtTheConsole
{
    private static readonly Scenario Stalin = ScenarioFile.Load("history/bolshevik-party/recorded.yaml");
    private static readonly Scenario Khrushchev = ScenarioFile.Load("history/cpsu-1953/recorded.yaml");

    [Theory]
    [InlineData("cpsu-1953/recorded.yaml")]
    [InlineData("cpsu-1953/check-1964.yaml")]
    [InlineData("cpsu-1953/check-brezhnev.yaml")]
    [InlineData("cpsu-1953/check-one-issue.yaml")]
    // Stored games play these two, so they lack the four milder rules of the recorded cases.
    [InlineData("china-1977", false)]
    [InlineData("cpsu-1985", false)]
    public void All_have_the_same_behaviour_with_the_same_numbers(string file, bool isMilder = true)
    {
        var other = ScenarioFile.Load($"history/{file}");
        Word[] lacks = isMilder ? [] : [new RenewedTruce(), new SlowExpulsion(), new SplitAlliance(), new SanctionsInAnswer()];

        Assert.Equal(Behaviour(Stalin).Where(word => !lacks.Contains(word)), Behaviour(other));
        Assert.Equal(6 - lacks.Length, other.Defeats.Length);
        // A power has numbers of its own, such as how often a patron dismisses. Only the share of a clause belongs to its case.
        var shared = Stalin
            .Parameters.Where(one => !one.Name.Contains('.') && other.Parameters.Any(same => same.Name == one.Name))
            .ToList();
        Assert.Contains(shared, one => one.Name == "nu");
        Assert.All(shared, one => Assert.Equal(Stalin.PriorOf(one), other.PriorOf(other.Parameters.Single(same => same.Name == one.Name))));

        static List<Word> Behaviour(Scenario s) =>
            [.. s.Motives, .. s.Criteria, .. s.Bonds, .. s.Opinions, .. s.Defeats, .. s.Ageing, s.Alliances, s.Pace, s.Constants];
    }

    [Theory]
    [InlineData("bolshevik-party", 35)]
    [InlineData("cpsu-1953", 19)]
    public void A_menu_keeps_the_numbers_of_its_released_entries(string name, int entries)
    {
        var released = WhatIf.Menu(ScenarioFile.Load($"history/{name}/scenario.yaml")).Select(entry => entry.Question);

        Assert.Equal("What if the job had never had any powers?", released.ElementAt(entries));
        Assert.Equal(
            released.Take(entries),
            WhatIf.Menu(ScenarioFile.Load($"history/{name}")).Select(entry => entry.Question).Take(entries)
        );
    }

    [Fact]
    public void The_run_that_tell_picks_has_the_real_order_and_loyal_supporters()
    {
        var saved = PrecomputedResults.Read("history/bolshevik-party/recorded.yaml")!;
        var run = Histories.Tell(Stalin.With(Stalin.RealSeats), saved.Seed, saved.ClosestRun!.Value);

        int[] falls = [Fall("Kamenev"), Fall("Zinoviev"), Fall("Trotsky"), Fall("Bukharin")];
        Assert.Equal(falls.Order(), falls);
        Assert.Equal(0, ClosestRun.Desertions(run));

        int Fall(string name) =>
            run.Entries.Last(e => e.Kind == TraceKind.Left && e.Organ == Stalin.Question!.Prize && run.Names[e.Person] == name).Turn.Index;
    }

    [Fact]
    public async Task The_chronicle_shows_each_cause_at_work_in_under_a_thousand_words()
    {
        var page = (await Run("tell", "stalin")).Out;
        string[] words = page.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
        string[] causes =
        [
            @"An earlier career gives Stalin \d+% in Transcaucasia",
            "controls access to the sick Lenin. In this simulation, that wins no supporters",
            @"dismisses \d+ local bosses.{1,30}an average official",
            @"the press wins over about [\d,]+ ordinary members",
            @"That is the title, but .{1,40} votes: \d+%",
            @"Testament read only to [\w ]+, \d+ to \d+\..{1,60}leaders agree|hears the Testament\..{1,120} of \d+ votes? for it\..{1,90}stand by Stalin",
            @"underrated Stalin: they had seen only \d+%",
            "form the triumvirate",
            "condemned as a faction",
            "police stop",
            "to expel",
            "The police send .{1,40} into exile",
            @"Joint Plenum \(the Central Committee and the Control Commission together\)",
            "appoints (Kaganovich as boss of Ukraine|(Uglanov|Molotov) as boss of Moscow|Kirov as boss of Leningrad|Syrtsov as boss of Siberia)",
        ];

        Assert.InRange(words.Length, 800, 999);
        Assert.All(causes, cause => Assert.Matches(cause, string.Join(' ', words)));
    }

    [Fact]
    public async Task The_chronicle_tells_of_an_appointment_and_of_a_promotion_to_the_top()
    {
        var said = await Say("tell", "stalin");

        Assert.Matches("appoints .* boss of ", said);
        Assert.Matches("enters? the Politburo, thanks to Stalin", said);
    }

    [Fact]
    public async Task The_followed_vote_says_that_its_voter_has_left_the_appointer() =>
        Assert.Matches(@"That passes by 59 to 4\.\s+Kaganovich\s+now\s+follows\s+Bukharin\.", await Say("tell", "stalin"));

    [Fact]
    public void The_large_organisations_have_their_real_bosses_when_Lenin_dies()
    {
        var (provinces, bosses) = (Stalin.Charter.Organs.Single(body => body.LeadsBranches).Id, new List<string>());
        var stage = new Stage(Stalin, now =>
        {
            if (now.Clock.Today == new DateOnly(1924, 1, 1))
                bosses.AddRange(now.Scene.Holders(provinces)[..7].ToArray().Select(boss => Stalin[boss].Name));
        });

        stage.Play(31337, 0);

        Assert.Equal(["Kviring", "Zelensky", "Zinoviev", "Zalutsky", "S. Kosior", "Mikoyan", "Ordzhonikidze"], bosses);
        Assert.Equal(532_000, Stalin.Cast.Branches.Sum(branch => branch.Members), tolerance: 100);
    }

    [Fact]
    public void Socialism_in_one_country_is_not_voted_on_before_it_exists() =>
        Assert.DoesNotContain(Histories.Tell(Stalin, 31337, [0, 1, 2, 3, 4]).SelectMany(run => run.Entries), e =>
            e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy }
            && Stalin.IssueEnds[e.Move.Object].Up == "socialism in one country"
            && Stalin.Calendar.FirstDayOf(e.Turn) < new DateOnly(1924, 12, 1)
        );

    [Fact]
    public void Molotov_stays_with_Stalin_when_the_others_unite() =>
        Assert.DoesNotContain(
            "Molotov",
            PeriodChange.Of(Stalin, "", WhatIf.Read(Stalin, "What if all his rivals had united against Stalin?")).Says,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_death_after_an_arrest_says_that_it_changes_nothing() =>
        Assert.Contains(
            "The change to Beria's fate does nothing, because of an earlier event: \"Beria is arrested\", in June 1953.",
            PeriodChange.Of(Khrushchev, "", WhatIf.Read(Khrushchev, "What if Beria had died in 1956?")).Says,
            StringComparison.Ordinal
        );

    [Fact]
    public void Without_the_Testament_no_size_of_a_body_is_named() =>
        Assert.DoesNotContain(
            "still happens",
            PeriodChange.Of(Stalin, "", WhatIf.Read(Stalin, "What if Lenin had never written the Testament?")).Says,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        'W',
        'O',
        "Stalin is out of the Politburo more often: in 50% of the runs instead of 0%.",
        "Both rise because fewer runs end undecided (0% instead of 100%)"
    )]
    [InlineData('S', 'O', "Stalin is out of the Politburo more often: in 50% of the runs instead of 0%.", "The wins do not clearly change")]
    [InlineData(
        'W',
        'S',
        "Stalin wins more often: 50% of the runs instead of 0%.",
        "Stalin keeps a seat without winning in 50%, and loses it in 0%."
    )]
    public void A_change_leads_with_the_losses_if_the_wins_alone_would_mislead(char half, char rest, string headline, string story)
    {
        var view = new ChangeEffectWording(Stalin with { Record = Model.Record.Empty }, Runs('S', 'S'), Runs(half, rest)).View("");

        Assert.Equal(headline, view.Headline);
        Assert.Contains(story, string.Join(' ', view.Story), StringComparison.Ordinal);

        static RunOutcomes Runs(char even, char odd) =>
            new([.. Enumerable.Range(0, 100).Select(run => $"O{(run % 2 == 0 ? even : odd)}OOOO")], new int[100], []);
    }

    [Fact]
    public async Task A_what_if_that_is_worded_like_a_rule_still_finds_its_case_by_name()
    {
        var said = await Run("what-if", "stalin", "Stalin could not appoint officials after 1925", "--runs", "4");

        Assert.Equal(ExitCode.Done, said.Code);
    }

    [Fact]
    public async Task A_refusal_with_nothing_near_points_to_the_menu()
    {
        var said = await Run("what-if", "stalin", "What if it had rained frogs?");

        Assert.Equal("Apparat has no what-if in these words.", said.Out.Trim());
        Assert.Contains("To see what it can play: apparat what-if", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("behaviour: {without: [betrayal breaks ties]}", true)]
    [InlineData("", false)]
    public async Task A_threat_that_no_behaviour_answers_gets_a_warning(string behaviour, bool warns)
    {
        var file = Write(
            "choir.yaml",
            $$"""
            scenario: A choir
            from: 2020-01-01
            until: 2020-12-31
            bodies: {Council: {seats: 15}, Conductor: {seats: 1} }
            clauses: {1: Conductor appoints Council}
            events: {2020-06-01: Conductor puts one half of Council at risk}
            {{behaviour}}
            """
        );

        Assert.Equal(warns, (await Run("check", file)).Error.Contains("APP633", StringComparison.Ordinal));
    }
}
