namespace Apparat.Tests.Answering;

/// <summary>An author's own case gets a true answer, a whole menu and the warnings that it needs.</summary>
public sealed class OwnCaseFacts : AtTheConsole
{
    private const string Guild = """
        scenario: A guild
        from: 2020-01-01
        until: 2021-12-31
        bodies:
          Council: {seats: 9, meets: quarterly, turnover: 0, rank: 1}
          Warden: {office of: Council, turnover: 0}
          Registrar: {seats: 1, turnover: 0}
        people:
          Ansa Korvel: {holds: [Warden, Council]}
          Tibor Mellick: {holds: [Council]}
          Odile Brandt: {holds: [Council]}
          Odile Voss: {holds: [Council]}
        contenders: {people: [Ansa Korvel, Tibor Mellick, Odile Brandt, Odile Voss]}
        other eligible people: {number: 50}
        clauses:
          1: Council coopts Council by majority
          2: Council fills vacancies of Warden
          3: Warden appoints Registrar
        events:
          2020-06-01: {name: Tibor takes over the register, what: Tibor Mellick takes a seat in Registrar}
        outcomes:
          heads(X): X sits in Warden
        question: {text: "QUESTION", office: Warden, holder: Ansa Korvel, decisive body: Council, prize: Council, main outcome: heads}

        """;

    private const string Outcome = "In 100% of 40 simulated runs, Ansa Korvel is the Warden on 31 December 2021.";

    [Theory]
    [InlineData("Does Ansa Korvel keep the post of Warden?", Outcome)]
    [InlineData("Will she stay?", Outcome)]
    [InlineData("How far does her charm explain why she stays Warden?", Outcome)]
    [InlineData("How far does the wardenship explain why she stays?", "Hardly.")]
    public async Task The_verdict_on_the_office_stands_only_under_a_question_on_the_office(string question, string answer)
    {
        var said = await Explained(Guild.Replace("QUESTION", question, StringComparison.Ordinal));

        Assert.StartsWith($"{question} {answer}", said, StringComparison.Ordinal);
        Assert.Equal(
            answer == Outcome,
            said.Contains("How far do the powers of the office explain that? Hardly.", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("Ansa Korvel,Warden,2020-01-01,,declared", "really won", "Tibor Mellick in 100%", "Hardly.")]
    [InlineData(
        "Ansa Korvel,Warden,2020-01-01,2021-03-01,declared\nTibor Mellick,Warden,2021-03-01,,declared",
        "really did not win",
        "Tibor Mellick in 0%",
        "The model cannot tell."
    )]
    public async Task A_case_with_a_record_leads_with_the_simulation_beside_it(string seats, string real, string rival, string verdict)
    {
        Write("record.csv", $"person,organ,from,until,source\n{seats}\n");

        var said = await Explained(Guild + "tables: {record: record.csv}\nrecord: {covers: [Warden]}\n");

        Assert.StartsWith(
            $"QUESTION Ansa Korvel {real}, and wins 100% of 40 simulated runs. Winning means",
            said,
            StringComparison.Ordinal
        );
        Assert.Contains($"end as they really did in this share of runs: {rival}", said, StringComparison.Ordinal);
        Assert.Contains($"explain that? {verdict}", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_record_of_seats_says_nothing_of_an_outcome_that_rests_on_support()
    {
        Write("record.csv", "person,organ,from,until,source\nAnsa Korvel,Council,2020-01-01,,declared\n");
        var guild = Guild.Replace("X sits in Warden", "X is supported by at least 1 Council", StringComparison.Ordinal);

        var said = await Explained(guild + "tables: {record: record.csv}\nrecord: {covers: [Council]}\n");

        Assert.DoesNotContain("Korvel really", said, StringComparison.Ordinal);
    }

    [Fact]
    public void A_founder_who_lives_on_is_refused_whatever_the_death_is_called()
    {
        var guild = Guild
            .Replace("Odile Brandt, Odile Voss]}", "Odile Brandt]}\nfounders: [Odile Voss]", StringComparison.Ordinal)
            .Replace("events:", "events:\n  2020-03-01: {name: The long winter, what: Odile Voss dies}", StringComparison.Ordinal);

        var reading = WhatIf.Read(ScenarioFile.Load(Write("guild.yaml", guild)), "Without the event \"The long winter\"");

        Assert.Null(reading.Change);
        Assert.Contains("Odile Voss", reading.Says, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Tibor had been Warden", "Tibor Mellick holds Warden")]
    [InlineData("What if mellick had been Warden?", "Tibor Mellick holds Warden")]
    [InlineData("Voss had died in 2021", "Odile Voss dies in 2021")]
    [InlineData("she had died in 2021", "Ansa Korvel dies in 2021")]
    public void A_part_of_a_name_is_enough(string asked, string change) =>
        Assert.Equal(change, WhatIf.Read(ScenarioFile.Load(Write("guild.yaml", Guild)), asked).Change);

    [Fact]
    public void A_name_that_two_people_share_gets_an_offer_for_each()
    {
        var reading = WhatIf.Read(ScenarioFile.Load(Write("guild.yaml", Guild)), "Odile had been Warden");

        Assert.Null(reading.Change);
        Assert.Equal(["What if Odile Brandt had been Warden?", "What if Odile Voss had been Warden?"], reading.Instead.Take(2));
    }

    [Fact]
    public void The_menu_ends_with_the_job_the_events_and_the_versions_that_have_a_heading()
    {
        const string Versions = """
            versions:
              last: {question: "What if nobody co-opted?", change: strike 1, heading: Take out another cause}
              first: {question: "What if nobody appointed?", change: strike 3}
            """;
        var scenario = ScenarioFile.Load(Write("guild.yaml", Guild + Versions));

        var end = WhatIf.Menu(scenario).TakeLast(4).Select(entry => entry.Question).ToList();

        Assert.Equal(
            [
                "What if nobody appointed?",
                "What if the job had never had any powers?",
                "Without the event \"Tibor takes over the register\"",
                "What if nobody co-opted?",
            ],
            end
        );
        Assert.Equal("Tibor takes over the register does not happen", WhatIf.Read(scenario, end[2]).Change);
    }

    [Theory]
    [InlineData("seats: 40", "Council starts with 4 of its 40 seats filled")]
    [InlineData("seats: 7", "Council starts with 4 of its 7 seats filled")]
    [InlineData("seats: 5", "")]
    [InlineData("seats: 40, starts full: yes", "")]
    public async Task Check_warns_of_a_closed_body_that_starts_part_empty(string seats, string warning)
    {
        var text = Guild.Replace(
            "Council: {seats: 9,",
            $"Reserves: {{seats: 10}}\n  Council: {{{seats}, closed: yes, pool: [Reserves],",
            StringComparison.Ordinal
        );

        var said = await Run("check", Write("guild.yaml", text), "--json");

        var warnings = said.Json["diagnostics"]!.AsArray().Where(one => $"{one!["code"]}" == "APP714").ToList();
        Assert.Equal((ExitCode.Done, warning), (said.Code, string.Concat(warnings.Select(one => $"{one!["message"]}".Split(',')[0]))));
        Assert.All(warnings, one => Assert.Contains("starts full: yes", $"{one!["repair"]}", StringComparison.Ordinal));
    }

    private async Task<string> Explained(string scenario)
    {
        var said = await Run("explain", Write("guild.yaml", scenario), "--runs", "40", "--html", Path("page.html"));
        Assert.True(said.Code == ExitCode.Done, said.Error);
        return string.Join(' ', said.Out.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }
}
