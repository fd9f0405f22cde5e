namespace Apparat.Cli;

/// <summary><c>apparat claims</c>: what is claimed of a case, checked against its dated record.</summary>
internal sealed class ClaimsCommand(Terminal terminal)
{
    private static readonly string[] Groups =
    [
        "supported",
        "contested",
        "contradicted",
        "not-in-the-record",
        "mechanisms",
        "facts",
        "accounts",
        "mine",
    ];

    public Command Make()
    {
        var (file, json) = (SharedOptions.Scenario(), SharedOptions.Json());
        var claims = SharedOptions.Text(
            "--claims",
            "FILE",
            "Check a claims file of your own (.csv or .yaml); docs/reference/claims.md shows how to write one."
        );
        var ask = SharedOptions.Texts(
            "--ask",
            "LINE",
            "Check one sentence, such as \"she was treasurer from 2020\"; - reads sentences from standard input."
        );
        var essays = new EssayOptions(terminal);
        var only = new Option<string[]>("--only")
        {
            Description = $"Show only some claims: {string.Join(", ", Groups)}, or the ids of claims.",
            HelpName = "WHICH",
            AllowMultipleArgumentsPerToken = true,
        };
        var account = SharedOptions.Text(
            "--account",
            "ID",
            "Print a popular account as a file for the model, in which only the causes that this account names are at work."
        );
        var play = SharedOptions.AtLeast(
            1,
            SharedOptions.Value<int?>(
                "--play",
                "N",
                "Also simulate each popular account this number of times, to see whether its causes produce the outcome."
            )
        );
        var (seed, threads, progress) = (SharedOptions.Seed(), SharedOptions.Threads(), SharedOptions.Progress());
        var sample = SharedOptions.Text("--new", "FILE", "Create a small claims file, with comments, for you to edit.");
        var force = SharedOptions.Force();
        var asOf = SharedOptions.Text("--as-of", "DAY", "Use only facts recorded up to this day (yyyy-mm-dd).");
        var command = new Command(
            "claims",
            "Check published claims against dated facts: supported, contested, contradicted or missing from the record, with the sources. Claims about how something worked are linked to the parts of the model that test them."
        )
        {
            file,
            claims,
        };
        essays.AddTo(command);
        command.AddOptions(ask, only, account, play, seed, threads, progress, sample, force, asOf, json);
        command.SetAction(
            async (parse, cancel) =>
            {
                if (parse.GetValue(sample) is { } start)
                {
                    terminal.DataLine(terminal.Files.Write(start, Claims.Sample(), parse.GetValue(force)));
                    terminal.Say($"Next: apparat claims {parse.GetValue(file)} --claims {start}");
                    return ExitCode.Done;
                }
                var order = essays.Read(parse, ask.Name, only.Name, account.Name, play.Name);
                var read = Claims.Load(parse.GetValue(file)!, parse.GetValue(claims), SharedOptions.Day(parse.GetValue(asOf)));
                terminal.Say(read.Read, read.Read.Diagnostics);
                var title = $"Claims about {read.Scenario.Name}";
                if (order is not null)
                {
                    var check = new SingleEssayMarker(terminal, read, essays.Models);
                    return Directory.Exists(order.Path)
                        ? new EssayFolderMarker(terminal, check, read.Scenario).Run(order, parse.GetValue(force), cancel)
                        : check.Print(order, parse.GetValue(json), cancel);
                }
                if (parse.GetValue(play) is { } runs)
                    return await Played(runs);
                if (parse.GetValue(account) is { } id)
                    return Account(read, id);
                return parse.GetValue(ask) is { Length: > 0 } lines
                    ? Answer(read, lines, parse.GetValue(json))
                    : Show(read, title, parse.GetValue(only) ?? [], parse.GetValue(json));

                async Task<int> Played(int runs)
                {
                    var named = parse.GetValue(file)!;
                    PopularAnswer answer;
                    using (var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress)))
                    {
                        try
                        {
                            answer = await Claims.Play(
                                named,
                                parse.GetValue(seed),
                                runs,
                                StudyOptions.Storing(terminal, new LocalRunner(parse.GetValue(threads)), fresh: false),
                                teller,
                                cancel
                            );
                        }
                        catch (ArgumentException e) when (e.ParamName is null)
                        {
                            throw new UsageException(e.Message);
                        }
                    }
                    var again = $"apparat claims {named} --play {runs} --seed {answer.Seed}";
                    var report = PopularReport.Of(read.Ledger, answer, $"{ProgramVersion.Line} To repeat this: {again}");
                    if (parse.GetValue(json))
                        terminal.Data(JsonRenderer.Render(report));
                    else
                        terminal.Show(report);
                    if (answer.IsComplete)
                        return ExitCode.Done;
                    return terminal.Stopped("Cancelled. The answer uses only the runs finished until then.");
                }
            }
        );
        return command;
    }

    private int Show(Claims claims, string title, string[] only, bool json)
    {
        if (claims.Ledger.Claims.IsEmpty)
            throw new UsageException(
                $"There are no claims about {claims.Scenario.Name} yet. Write some in {RecordFiles.Ledgers[1]} in the scenario's folder, or use --claims or --ask. For help, see docs/reference/claims.md."
            );
        var ids = claims.Ledger.Claims.Select(c => c.Claim.Id).ToHashSet();
        if (Array.Find(only, o => !Groups.Contains(o) && !ids.Contains(o)) is { } unknown)
            throw new UsageException(
                $"There is no claim \"{unknown}\". After --only, write the id of a claim or one of {string.Join(", ", Groups)}."
            );
        var accounts = only.Length == 0 || only.Contains("accounts");
        ImmutableArray<JudgedClaim> shown = [.. claims.Ledger.Claims.Where(c => only.Length == 0 || Array.Exists(only, o => Is(c, o)))];
        if (json)
            terminal.Write(ClaimsJson.Of(claims.Scenario.Name, claims.Ledger, shown, accounts));
        else
            terminal.Prose(ClaimsText.Of(title, claims.Ledger, shown, accounts, claims.Scenario.Sources));
        // That a shipped ledger holds errors of others is what it is for; one's own are a finding.
        return claims.Ledger.Claims.Any(c => claims.Added.Contains(c.Claim.Id) && c.Verdict == Verdict.Contradicted)
            ? ExitCode.Findings
            : ExitCode.Done;

        bool Is(JudgedClaim claim, string group) =>
            group switch
            {
                "supported" => claim.Verdict == Verdict.Supported,
                "contested" => claim.Verdict == Verdict.Contested,
                "contradicted" => claim.Verdict == Verdict.Contradicted,
                "not-in-the-record" => claim.Verdict == Verdict.NotInTheRecord,
                "mechanisms" => claim.Claim.Kind == ClaimKind.Mechanism,
                "facts" => claim.Claim.Kind == ClaimKind.Fact,
                "mine" => claims.Added.Contains(claim.Claim.Id),
                _ => claim.Claim.Id == group,
            };
    }

    private int Answer(Claims claims, string[] asked, bool json)
    {
        ImmutableArray<Answer> answers = [.. asked.SelectMany(one => claims.AskInTurn(Lines(one)))];
        if (json)
            terminal.Write(ClaimsJson.Of(claims.Scenario.Name, answers));
        else
            terminal.Prose(ClaimsText.Of(answers, claims.Scenario.Sources));
        return answers.Any(a => a.Verdict == Verdict.Contradicted || !a.Differences.IsEmpty) ? ExitCode.Findings : ExitCode.Done;
    }

    private int Account(Claims claims, string id)
    {
        var account = claims.Ledger.Accounts.FirstOrDefault(a => a.Account.Id == id)
            ?? throw new UsageException(
                claims.Ledger.Accounts.IsEmpty
                    ? $"{claims.Scenario.Name} has no popular accounts ({Claims.AccountsFile})."
                    : $"There is no account \"{id}\". Use one of {string.Join(", ", claims.Ledger.Accounts.Select(a => a.Account.Id))}."
            );
        terminal.Data(AccountFile.Of(account));
        return ExitCode.Done;
    }

    private static IEnumerable<string> Lines(string asked) =>
        asked == ScenarioFile.StandardInput ? ScenarioFile.Lines(ScenarioFile.StandardInput) : [asked];
}
