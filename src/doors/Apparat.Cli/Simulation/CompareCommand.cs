using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat compare</c>: what a proposal changes in by-laws, or what a change to a scenario does to an outcome.</summary>
internal sealed class CompareCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(terminal, 10_000, "Number of runs for each of the two versions.");
        var assert = SharedOptions.Assert();
        var strike = SharedOptions.Texts(
            "--strike",
            "C6",
            "Remove clauses, such as C6 or C2/slate. Each clause's usual replacement then applies."
        );
        var both = SharedOptions.Texts("--in", "CHANGE", "Change both versions, for example \"the record holds until 2020-01-31\".");
        var on = SharedOptions.Text(
            "--on",
            "OUTCOME(X)",
            "The outcome to compare, such as \"rules(Anna)\". In the brackets, name a contender or a group of rivals, or write someone. The default is the main outcome."
        );
        var attacks = SharedOptions.AtLeast(
            0,
            SharedOptions.Value<int>(
                "--attacks",
                "N",
                "Also run a stress test with the least favourable assumptions, with N runs per version."
            )
        );
        var command = new Command(
            "compare",
            "Show what a proposal would change in your by-laws. For a scenario, simulate it with and without a change, using the same random draws."
        );
        command.AddOptions(strike, on, both, attacks, assert);
        study.AddTo(command);
        var proposal = new ProposalArguments(terminal, study);
        proposal.AddTo(command);
        command.SetAction(
            async (parse, cancel) =>
            {
                if (proposal.AreGiven(parse))
                    return proposal.Run(parse, cancel);
                var (scenario, edits) = study.Read(parse);
                var struck = (parse.GetValue(strike) ?? []).Select(s => $"strike {s}");
                var asked = ScenarioFile.Changes(study.With(parse)).Select(words => WhatIf.AsQuestionUnlessExact(scenario, words)).ToList();
                var change = ScenarioFile.Change(scenario, struck.Concat(asked), study.Set(parse));
                // An account is what is compared, unless a change is: then both versions are the account's.
                var shared = change is null ? [] : edits;
                change ??= ScenarioFile.Change(scenario, edits, [])
                    ?? throw new UsageException("Compared with what? Name a change with --strike, --with, --set or --account.");
                var common = ScenarioFile.Change(scenario, shared.Concat(ScenarioFile.Changes(parse.GetValue(both) ?? [])), []);
                ImmutableArray<ResultAssertion> assertions = [.. (parse.GetValue(assert) ?? []).Select(ResultAssertion.Read)];
                ResultAssertion.Know(assertions, Names);
                var statement = About(scenario, parse.GetValue(on));
                var (seed, runs) = (parse.GetValue(study.Seed), parse.GetValue(study.Runs));
                var (answer, attack) = await study.Ask(parse, async (runner, progress) =>
                {
                    var compared = await Counterfactual.Run(scenario, common, change, statement, seed, runs, runner, progress, cancel);
                    var attacked =
                        parse.GetValue(attacks) is > 0 and var each && compared.IsComplete
                            ? await Counterfactual.Attack(scenario, common, change, statement, seed, runs, each, runner, progress, cancel)
                            : null;
                    return (compared, attacked);
                });
                var again = study.CommandOf(
                    parse,
                    "compare",
                    [
                        .. (parse.GetValue(strike) ?? []).SelectMany(s => new[] { "--strike", s }),
                        .. (parse.GetValue(both) ?? []).SelectMany(c => new[] { "--in", $"\"{c}\"" }),
                        .. parse.GetValue(on) is { } outcome ? new[] { "--on", $"\"{outcome}\"" } : [],
                        .. attack is null ? [] : new[] { "--attacks", $"{parse.GetValue(attacks)}" },
                    ]
                );
                var report = ComparisonReport.Of(scenario.Name, answer, attack, $"{ProgramVersion.Line} To repeat this: {again}");
                var readings = asked
                    .Where(WhatIf.IsQuestion)
                    .Select(q => $"{q.TrimEnd('?', '.', ' ')}? {HowItIsPlayed(scenario, q)}")
                    .ToList();
                if (readings.Count == 0 && common is null && PeriodChange.OnTheStart(scenario, change) is [_, ..] start)
                    readings.Add(start);
                if (
                    SideEffects.Of(scenario, change, string.Concat(readings)) is [_, ..] effects
                    && !string.Concat(readings).Contains(effects, StringComparison.Ordinal)
                )
                    readings.Add(effects);
                report = report with { Lead = [.. readings, .. report.Lead] };
                if (parse.GetValue(study.Json))
                    terminal.SayAll(readings);
                var told = study.Tell(parse, report, () => ToJson(scenario, answer, attack), answer.IsComplete);
                return told == ExitCode.Done && !ResultAssertion.AllHold(terminal, assertions, Values(answer.Difference))
                    ? ExitCode.Findings
                    : told;
            }
        );
        return command;
    }

    private static string HowItIsPlayed(Scenario scenario, string question)
    {
        var reading = WhatIf.Read(scenario, question);
        return scenario.RealSeats is null ? reading.Says : PeriodChange.Of(scenario, question, reading).Says;
    }

    private static readonly ImmutableArray<string> Names =
    [
        .. new[] { "first", "second", "difference", "pn", "ps", "pns", "fraction_explained", "anti_causal" }.SelectMany(n =>
            new[] { n, $"{n}.low", $"{n}.high" }
        ),
    ];

    public static Statement About(Scenario scenario, string? on)
    {
        try
        {
            return Counterfactual.About(scenario, on);
        }
        catch (ArgumentException e)
        {
            throw new UsageException(e.Message);
        }
    }

    private static IEnumerable<(string Name, Estimate Value)> Estimates(Difference d) =>
        [
            ("first", d.First),
            ("second", d.Second),
            ("difference", d.Change),
            ("pn", d.Necessity.Necessary),
            ("ps", d.Necessity.Sufficient),
            ("pns", d.Necessity.NecessaryAndSufficient),
            ("fraction_explained", d.Necessity.FractionExplained),
            ("anti_causal", d.Necessity.AntiCausal),
        ];

    private static Dictionary<string, double> Values(Difference d) =>
        Estimates(d)
            .SelectMany(e => new[] { (e.Name, e.Value.Value), ($"{e.Name}.low", e.Value.Low), ($"{e.Name}.high", e.Value.High) })
            .ToDictionary();

    private static JsonObject ToJson(Scenario scenario, CounterfactualAnswer answer, AttackTable? attack)
    {
        var (d, c) = (answer.Difference, answer.Comparison);
        var json = new JsonObject
        {
            ["schema"] = "apparat/compare/1",
            ["scenario"] = scenario.Name,
            ["scenario_digest"] = scenario.Digest,
            ["statement"] = d.Statement,
            ["first_world"] = d.FirstWorld,
            ["second_world"] = d.SecondWorld,
            ["estimand"] = answer.Estimand,
            ["seed"] = c.Seed,
            ["runs"] = c.Runs,
            ["is_complete"] = answer.IsComplete,
            ["calibrated"] = false,
        };
        foreach (var (name, value) in Estimates(d))
            json[name] = JsonRenderer.Of(value);
        var (effectSize, strength) = CausalJudgement.Of(d.Counts, ComparisonReport.EvenOdds);
        json["judgement"] = new JsonObject
        {
            ["normality"] = ComparisonReport.EvenOdds,
            ["counterfactual_effect_size"] = JsonRenderer.Of(effectSize),
            ["necessity_sufficiency_strength"] = JsonRenderer.Of(strength),
        };
        json["pn_bounds"] = ToJson(d.Necessity.NecessaryBounds);
        json["ps_bounds"] = ToJson(d.Necessity.SufficientBounds);
        json["pns_bounds"] = ToJson(d.Necessity.NecessaryAndSufficientBounds);
        json["counts"] = new JsonObject
        {
            ["both"] = d.Counts.Both,
            ["only_first"] = d.Counts.OnlyFirst,
            ["only_second"] = d.Counts.OnlySecond,
            ["neither"] = d.Counts.Neither,
        };
        if (attack is not null)
            json["attacks"] = Attacks.ToJson(attack);
        json["passport"] = Passports.ToJson(answer.Passport);
        json["first_fingerprint"] = c.FirstFingerprint.ToString();
        json["second_fingerprint"] = c.SecondFingerprint.ToString();
        json["deeds"] = DeedAnalysisOutput.ToJson(d.Deeds);
        json["not_played"] = NotPlayed.ToJson(NotPlayed.In(scenario));
        json["cautions"] = StudyOptions.ToJson(answer.Cautions);
        return json;
    }

    private static JsonArray? ToJson(Bounds b) => b.IsDefined ? new JsonArray(b.Low, b.High) : null;
}
