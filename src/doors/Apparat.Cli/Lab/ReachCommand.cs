namespace Apparat.Cli;

/// <summary><c>apparat reach</c>: whether somebody can come to hold an office under the rules, and how.</summary>
internal sealed class ReachCommand(Terminal terminal)
{
    public Command Make()
    {
        var file = SharedOptions.Scenario();
        var who = Names(
            "--who",
            "The person to ask about, or several. With --seats, several try to hold that number of seats together; without it, each tries alone."
        );
        var anyone = SharedOptions.Flag("--anyone", "Ask about everyone who does not hold it yet, and about a newcomer.");
        var office = SharedOptions.Text("--office", "NAME", "The office they want.");
        var body = SharedOptions.Text("--body", "NAME", "The body in which they want seats.");
        var seats = SharedOptions.AtLeast(
            1,
            new Option<int>("--seats")
            {
                Description = "With --body and several names: the number of seats they want to hold at the same time.",
                DefaultValueFactory = _ => 1,
                HelpName = "K",
            }
        );
        var willing = Names(
            "--willing",
            "Who helps them by voting for them or giving up a seat: people, or whole bodies such as a congress. If you leave it out, everyone."
        );
        var by = SharedOptions.Text(
            "--by",
            "DAY",
            "Count only routes that are possible by this day, for example if years of membership are needed."
        );
        var strike = Names("--strike", "Ask what would happen without these clauses, with nothing to replace them.");
        var states = SharedOptions.Number(
            "--states",
            1,
            100_000,
            "Stop searching after this number of combinations of office-holders, and say that the answer is open."
        );
        var asserts = SharedOptions.Texts(
            "--assert",
            "CONDITION",
            "End with exit code 1 unless this is true. You can compare reachable (1 or 0), acts (number of steps) and cut (fewest clauses to remove to close the route)."
        );
        var json = SharedOptions.Json();
        var command = new Command(
            "reach",
            "Show whether a person can get an office under the rules of a scenario, or a group the seats of a body: the shortest route clause by clause, or why there is none, and which clauses to remove to close it."
        )
        {
            file,
            who,
            anyone,
            office,
            body,
            seats,
            willing,
            by,
            strike,
            states,
            asserts,
            json,
        };
        command.SetAction(
            (parse, cancel) =>
            {
                var read = Load(parse.GetValue(file)!);
                var assertions = (parse.GetValue(asserts) ?? []).Select(ResultAssertion.Read).ToList();
                ResultAssertion.Know(assertions, ["reachable", "acts", "cut"]);
                var organ = (parse.GetValue(office), parse.GetValue(body)) switch
                {
                    ({ } o, null) => o,
                    (null, { } b) => b,
                    _ => throw new UsageException("Which office or body do you mean? Add either --office NAME or --body NAME."),
                };
                var everyone = parse.GetValue(anyone);
                var asked = Split(parse.GetValue(who));
                if (everyone == asked.Count > 0)
                    throw new UsageException("Whom do you mean? Add either --who NAME or --anyone.");
                if (everyone && parse.GetValue(seats) > 1)
                    throw new UsageException(
                        "--anyone asks about one person at a time. To ask about several seats, name the people with --who."
                    );
                var answer = VotingGameOptions.Guarded(() =>
                {
                    var question = Willing(
                        read,
                        Split(parse.GetValue(willing)),
                        new ReachQuestion(
                            [.. asked.Select(n => Reach.Person(read, n)).Distinct()],
                            Reach.Organ(read, organ),
                            parse.GetValue(seats)
                        )
                        {
                            By = SharedOptions.Day(parse.GetValue(by)),
                            Struck = [.. Split(parse.GetValue(strike)).SelectMany(c => Reach.Clause(read, c))],
                            MostStates = parse.GetValue(states),
                        }
                    );
                    return ThroughAnyPart(read.Charter, question, one =>
                        everyone ? Reach.Anyone(read, one, cancel) : Reach.Ask(read, one, withCuts: true, cancel)
                    );
                });
                if (parse.GetValue(json))
                    terminal.Write(ReachReport.ToJson(answer));
                else
                    terminal.Show(ReachReport.Of(answer, read.Calendar.From));
                var holds = ResultAssertion.AllHold(terminal, assertions, Numbers(answer));
                return Task.FromResult(
                    !holds ? ExitCode.Findings
                    : answer.Verdict == ReachVerdict.NotSettled ? ExitCode.Imprecise
                    : ExitCode.Done
                );
            }
        );
        return command;
    }

    private static Scenario Load(string name)
    {
        if (!ScenarioSearch.IsDocument(name))
            return ScenarioFile.Load(name);
        var document = ImportSummary.Typed(name);
        throw new UsageException(
            $"reach takes a scenario. To see who can take control under by-laws: apparat control {document}. To draft a scenario from them: apparat import {document}"
        );
    }

    // Seats in one part are seats in the whole body. A no for each part settles nothing about seats that could lie in several.
    private static ReachAnswer ThroughAnyPart(Charter charter, ReachQuestion question, Func<ReachQuestion, ReachAnswer> ask)
    {
        var parts = charter.Organs.Where(part => part.PartOf == question.Organ && part.Seats >= question.Seats);
        var best = parts
            .Select(part => ask(question with { Organ = part.Id }))
            .MinBy(answer => (answer.Verdict != ReachVerdict.Yes, answer.Verdict == ReachVerdict.No, answer.Steps.Length));
        return best is not null && (best.Verdict == ReachVerdict.Yes || question.Seats == 1) ? best : ask(question);
    }

    private static Option<string[]> Names(string name, string description) => SharedOptions.Texts(name, "NAME[,NAME]", description);

    private static List<string> Split(string[]? texts) =>
        [.. (texts ?? []).SelectMany(t => t.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))];

    private static ReachQuestion Willing(Scenario scenario, List<string> names, ReachQuestion question)
    {
        if (names.Count == 0)
            return question;
        var people = names.Select(n => (Name: n, Person: Reach.TryPerson(scenario, n))).ToList();
        return question with
        {
            Willing = [.. people.Where(p => p.Person is { IsNone: false }).Select(p => p.Person!.Value)],
            WillingOrgans = [.. people.Where(p => p.Person is null).Select(p => Organ(scenario, p.Name))],
        };
    }

    private static OrganId Organ(Scenario scenario, string name)
    {
        try
        {
            return Reach.Organ(scenario, name);
        }
        catch (ArgumentException)
        {
            // Neither: people are the likelier.
            Reach.Person(scenario, name);
            throw;
        }
    }

    private static Dictionary<string, double> Numbers(ReachAnswer answer) =>
        new()
        {
            ["reachable"] = answer.Verdict switch
            {
                ReachVerdict.Yes => 1,
                ReachVerdict.No => 0,
                _ => double.NaN,
            },
            ["acts"] = answer.Verdict switch
            {
                ReachVerdict.Yes => answer.Steps.Length,
                ReachVerdict.No => double.PositiveInfinity,
                _ => double.NaN,
            },
            ["cut"] = answer.Cuts.Select(c => (double)c.Clauses.Length).DefaultIfEmpty(double.NaN).First(),
        };
}
