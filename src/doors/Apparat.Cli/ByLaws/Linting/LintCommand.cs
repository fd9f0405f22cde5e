namespace Apparat.Cli;

/// <summary><c>apparat lint</c>: what can be known of charters without playing anything, in as many forms as asked for.</summary>
internal sealed class LintCommand(Terminal terminal)
{
    public const string Name = "lint";
    public const string YearsOption = "--years";

    private readonly Argument<string[]> _files = SharedOptions.Completed(
        new Argument<string[]>("file")
        {
            Description =
                $"By-laws ({DocumentLoader.Formats}) or scenarios: names as in the examples, .yaml files, folders with all by-laws and scenarios below them, or - for standard input.",
            Arity = ArgumentArity.OneOrMore,
        }
    );
    private readonly Option<string[]> _with = SharedOptions.With();
    private readonly Option<string?> _since = SharedOptions.Text(
        "--changed-since",
        "REF",
        "Check only the rules that your branch has changed since it left this git commit, branch or tag."
    );
    private readonly Option<string[]> _outs = new("--out")
    {
        Description =
            $"The output format and file: {string.Join(", ", LintOutputTarget.Kinds)}, each with =FILE, or =- to print it. You can ask for several at once.",
        HelpName = "FORM[=FILE]",
    };
    private readonly Option<bool> _json = SharedOptions.Json();
    private readonly Option<bool> _all = SharedOptions.Flag(
        "--all",
        "For by-laws: show every weak point and question, and not only the gravest."
    );
    private readonly Option<bool> _years = SharedOptions.Flag(
        YearsOption,
        "For by-laws: show only how far an office protects its holder, year by year, as apparat explain does."
    );
    private readonly Option<string?> _html = new("--html")
    {
        Description =
            "Save a report to take to a meeting: the review on one page, and the rules on another. Without a file name: <name>-review.html in the current folder.",
        HelpName = "FILE",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<string?> _motions = new("--motions")
    {
        Description =
            "Show the motions and the steps to pass them, and save them with the notice as one Word file. Without a file name: <name>-motions.docx in the current folder.",
        HelpName = "FILE",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<string> _failOn = new("--fail-on")
    {
        Description = "End with exit code 1 if a finding is at least this serious: note, warning, error, or never.",
        DefaultValueFactory = _ => "warning",
        HelpName = "SEVERITY",
    };
    private readonly Option<bool> _exitZero = SharedOptions.Flag(
        "--exit-zero",
        "End with exit code 0 even if there are findings; a file with mistakes still gives 3."
    );
    private readonly Option<string?> _baseline = SharedOptions.Text(
        "--baseline",
        "FILE",
        "A file of findings that you accept for now, each with a reason, an owner and an end date."
    );
    private readonly Option<string?> _writeBaseline = SharedOptions.Text(
        "--write-baseline",
        "FILE",
        "Save all findings as such a file, for you to fill in. Its earlier reasons and owners are kept."
    );
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<string?> _asOf = SharedOptions.Text(
        "--as-of",
        "DAY",
        "Judge the end dates of accepted findings on this day; if you leave it out, today."
    );
    private readonly Option<string[]> _asserts = new("--assert")
    {
        Description = "End with exit code 1 unless this is true for every file, such as \"capture_cost >= 5\".",
        HelpName = "CONDITION",
    };
    private readonly OrganisationFactOptions _facts = new();
    private readonly ByLawLanguageModelReader _model = new(terminal);

    public Command Make()
    {
        _outs.CompletionSources.Add(LintOutputTarget.Kinds);
        _failOn.AcceptOnlyFromAmong("note", "warning", "error", "never");
        var command = new Command(
            Name,
            "Find weak points in the rules: who can take over which body, which bodies choose one another, and what the rules leave open."
        )
        {
            _files,
        };
        command.AddOptions(_with, _since, _outs, _json, _all, _years, _html, _motions);
        command.AddOptions(_failOn, _exitZero, _baseline, _writeBaseline, _force, _asOf, _asserts);
        _facts.AddTo(command);
        _model.Options.AddTo(command);
        command.SetAction(Run);
        return command;
    }

    private static bool IsGiven(ParseResult parse, Option option) => parse.GetResult(option) is { Implicit: false };

    /// <summary>The least severity that fails the check; null if none does.</summary>
    private Severity? Threshold(ParseResult parse) =>
        Enum.TryParse<Severity>(parse.GetValue(_failOn), ignoreCase: true, out var severity) ? severity : null;

    private bool WantsPapers(ParseResult parse) => IsGiven(parse, _html) || IsGiven(parse, _motions);

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var outputs = Outputs(parse);
        var linter = Check(parse, outputs, cancel);
        var (charters, threshold, force) = (linter.Charters, Threshold(parse), parse.GetValue(_force));

        var written = new OutputFiles(terminal, isComplete: true);
        foreach (var output in outputs.OrderByDescending(output => output.IsPrinted))
            (output with { Tell = review => InWords(parse, review, charters, output.IsPrinted) }).Write(
                terminal,
                linter,
                threshold,
                written,
                force
            );
        if (outputs.Exists(output => output is { IsPrinted: true, Kind: "text" }))
            terminal.SayAll(Hints(parse, charters));
        if (IsGiven(parse, _html) && charters is [var reported])
            SaveReport(reported, parse.GetValue(_html), force, written, cancel);
        if (IsGiven(parse, _motions) && charters is [var amended])
            await SaveMotions(amended, parse.GetValue(_motions), force, written, cancel);
        // A file that could not be read would seem to have nothing to accept.
        if (linter.Unread.Count == 0 && parse.GetValue(_writeBaseline) is { } file)
            new BaselineSaver(terminal, file).Save(linter, linter.Baseline?.Baseline, force);
        else
            linter.Baseline?.TellOfUpgrade(charters, threshold);

        var assertionsHold = Asserted(parse.GetValue(_asserts) ?? [], charters);
        var hasFindings = charters.Exists(one =>
            one.Open.Any(finding => finding.Severity >= threshold) || one.FailingAlerts(threshold).Any()
        );
        if (linter.Unread.Count > 0)
            return ExitCode.BadInput;
        return (hasFindings || !assertionsHold) && !parse.GetValue(_exitZero) ? ExitCode.Findings : written.End(ExitCode.Done);
    }

    /// <summary>The forms of output that are asked for. It refuses those that could not be printed or saved.</summary>
    private List<LintOutputTarget> Outputs(ParseResult parse)
    {
        var outputs = (parse.GetValue(_outs) ?? []).Select(LintOutputTarget.Parse).ToList();
        if (parse.GetValue(_json))
            outputs.Add(new("json", "-"));
        if (outputs.Count == 0)
            outputs.Add(new("text", "-"));
        // Annotations are lines of a log, and may stand in one with the text.
        var printed = outputs.Where(output => output.IsPrinted).Select(output => output.Kind).Order(StringComparer.Ordinal).ToList();
        if (printed is [_, _, ..] and not ["github", "text"])
            throw new UsageException(
                "Only one output format can be printed at a time (text and github can go together). Save the other to a file, for example --out sarif=lint.sarif."
            );
        foreach (var output in outputs.Where(output => !output.IsPrinted))
            terminal.Files.EnsureWritableAsReport(output.File, parse.GetValue(_force));
        return outputs;
    }

    /// <summary>Finds the rules that the names stand for, and lints each set.</summary>
    private LintTargetRunner Check(ParseResult parse, List<LintOutputTarget> outputs, CancellationToken cancel)
    {
        var names = parse.GetValue(_files)!;
        var today = SharedOptions.Day(parse.GetValue(_asOf)) ?? DateOnly.FromDateTime(DateTime.Now);
        var changed = parse.GetValue(_since) is { } reference ? new GitChangedFiles(reference, terminal.Say) : null;
        var settings = new LintSettingsResolver(terminal, names, today, areAll: changed is null);
        var losses = changed is null ? null : new DeletedByLawFinder(terminal, changed, cancel);
        var gone = losses?.Below(names) ?? [];
        var search = new ByLawFileFinder(terminal, settings.Skip, cancel) { WereRules = file => losses?.IsNewName(file, gone) == true };
        var (targets, deleted) = Find(names, search, losses, gone);
        if (_facts.AreTogether(parse))
            targets = LintTarget.Together(targets);
        if (!targets.Exists(set => set.IsDocument))
            _facts.RefuseAny(parse);
        var linter = new LintTargetRunner(terminal, settings, today, cancel)
        {
            Baseline = parse.GetValue(_baseline) is { } path ? new BaselineFile(terminal, path, today) : null,
            Options = _facts.Read(parse),
            Changes = ScenarioFile.Changes(parse.GetValue(_with) ?? []),
            Changed = changed,
            HasModel = _model.Options.Model(parse) is not null,
            ReadByModel = byLaws => _model.Read(byLaws, parse, cancel),
            ShowsFirstClauses = terminal is { Moves: true, OutputIsScreen: true } && targets is [{ IsFound: false }],
            WantsMotions = IsGiven(parse, _motions) || outputs.Exists(output => output.Kind == "json"),
        };
        if (WantsPapers(parse))
            targets = [OnlyTarget(parse, targets)];

        var checkedFiles = targets.SelectMany(set => set.Files).Select(Path.GetFullPath);
        foreach (var (left, reason) in search.PassedOver.ExceptBy(checkedFiles, one => one.Key))
            linter.PassOver(left, $"{Lint.PathOf(left)} {reason}");
        linter.NotChecked.AddRange(deleted);
        linter.Run(targets);
        terminal.WipePassing();
        linter.NotChecked.AddRange(changed?.Unseen ?? []);

        var foundNothing = linter.Charters.Count + linter.Unread.Count == 0;
        if (foundNothing && changed is null)
            throw LintTarget.NothingIn(names[0]);
        settings.Tell();
        if (foundNothing && changed is { Unseen: [] })
            terminal.Say($"apparat: No rules to check have changed since {parse.GetValue(_since)}.");
        return linter;
    }

    /// <summary>What there is to check, and the rules that a branch has deleted.</summary>
    private (List<LintTarget> Targets, List<(string File, string Sentence)> Deleted) Find(
        string[] names,
        ByLawFileFinder search,
        DeletedByLawFinder? losses,
        List<DeletedByLaws> deleted
    )
    {
        List<LintTarget> targets = [];
        try
        {
            targets = [.. names.SelectMany(name => LintTarget.AllOf(terminal, name, search)).DistinctBy(set => set.Key)];
        }
        finally
        {
            // A folder may be refused as empty because its rules were deleted.
            deleted = losses?.Except(deleted, targets.SelectMany(set => set.Files)) ?? [];
            terminal.SayAll(deleted.Select(gone => $"Not checked: {gone.Sentence}"));
        }
        return (targets, [.. deleted.Select(gone => (gone.File, gone.Sentence))]);
    }

    // A report on a folder is on its one scenario, whatever documents lie beside it.
    private LintTarget OnlyTarget(ParseResult parse, List<LintTarget> targets)
    {
        if (targets.FindAll(set => !set.IsFound) is [var named])
            return named;
        var option = IsGiven(parse, _html) ? "--html makes a report on" : "--motions drafts motions for";
        return targets is [var only]
            ? only
            : throw new UsageException($"{option} one set of rules. Name one document or scenario, or add --together.");
    }

    private string InWords(ParseResult parse, ByLawReview review, List<LintedCharter> charters, bool isPrinted)
    {
        var words = isPrinted ? new(terminal.Fit(TextFindings.Width)) : ReviewText.Usual;
        var isSketch = charters.Exists(one => one.IsSketch && ReferenceEquals(one.Review, review));
        // Only someone who sets up a check needs the codes of all that fails it.
        var failOn = IsGiven(parse, _failOn) ? Threshold(parse) : null;
        var text = (Years: parse.GetValue(_years), All: parse.GetValue(_all)) switch
        {
            (Years: true, All: true) => $"{words.Years(review)}\n{words.Render(review)}",
            (Years: true, All: false) => words.Years(review),
            (Years: false, All: true) => words.Render(review),
            _ => words.InBrief(isSketch ? SketchView.WithGapsLast(review) : review, failOn),
        };
        return IsGiven(parse, _motions) ? text + words.Motions(review) : text;
    }

    private IEnumerable<string> Hints(ParseResult parse, List<LintedCharter> charters) =>
        parse.GetValue(_years) && !parse.GetValue(_all)
            ? LintHints.OnYears(charters)
            : LintHints.OnReviews(charters, hasAsked: WantsPapers(parse), inFull: parse.GetValue(_all));

    private void SaveReport(LintedCharter charter, string? file, bool force, OutputFiles written, CancellationToken cancel)
    {
        var review = charter.Review ?? Review.AddTo(charter, cancel).Review!;
        if (
            written.Write(
                file ?? $"{SafeFileSaver.NameOf(charter.File)}-review.html",
                () => ReviewPage.Render(review),
                force,
                own: file is null
            ) is
            { } path
        )
            terminal.Say($"Saved the report: {path}");
    }

    private Task SaveMotions(LintedCharter charter, string? file, bool force, OutputFiles written, CancellationToken cancel)
    {
        var review = charter.Review ?? Review.AddTo(charter, cancel).Review!;
        if (review.WithMotions is [])
        {
            terminal.Say(
                $"No file of motions was saved, because Apparat has no motion to offer.{(review.Questions.IsEmpty ? "" : " Only some kinds of point get one. A likely point must be accepted first, on the site or with --confirm KEY=yes. Add --json to see the key of each point.")}"
            );
            return Task.CompletedTask;
        }
        var path = file ?? $"{SafeFileSaver.NameOf(charter.File)}-motions.docx";
        return written.Write(path, () =>
        {
            WholeFile.Write(terminal.Files.EnsureWritable(path, force), stream => stream.Write(NoticeOfMotions.Write(review)));
            terminal.Say($"Saved the notice and the motions: {Path.GetFullPath(path)}");
            return Task.CompletedTask;
        });
    }

    private bool Asserted(string[] texts, List<LintedCharter> charters)
    {
        if (texts is [])
            return true;
        var assertions = texts.Select(ResultAssertion.Read).ToList();
        var all = true;
        foreach (var charter in charters)
        {
            var measures = charter.Measures.Add("unread_parts", charter.Scenario!.Unread.Length);
            ResultAssertion.Know(assertions, [.. measures.Keys]);
            all &= ResultAssertion.AllHold(terminal, assertions, measures);
        }
        return all;
    }
}
