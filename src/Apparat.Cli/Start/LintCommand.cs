using System.CommandLine;
using System.Globalization;

namespace Apparat.Cli;

/// <summary><c>apparat lint</c>: what can be known of charters without playing anything, in as many forms as asked for.</summary>
internal sealed class LintCommand(Terminal terminal)
{
    public const string Name = "lint";
    public const string YearsOption = "--years";

    public Command Make()
    {
        var files = SharedOptions.Completed(
            new Argument<string[]>("file")
            {
                Description =
                    $"By-laws ({DocumentLoader.Formats}) or scenarios: names as in the examples, .yaml files, folders with all by-laws and scenarios below them, or - for standard input.",
                Arity = ArgumentArity.OneOrMore,
            }
        );
        var json = SharedOptions.Json();
        var outs = new Option<string[]>("--out")
        {
            Description =
                $"The output format and file: {string.Join(", ", LintOutputTarget.Kinds)}, each with =FILE, or =- to print it. You can ask for several at once.",
            HelpName = "FORM[=FILE]",
            AllowMultipleArgumentsPerToken = false,
        };
        outs.CompletionSources.Add(LintOutputTarget.Kinds);
        var failOn = new Option<string>("--fail-on")
        {
            Description = "End with exit code 1 if a finding is at least this serious: note, warning, error, or never.",
            DefaultValueFactory = _ => "warning",
            HelpName = "SEVERITY",
        };
        failOn.AcceptOnlyFromAmong("note", "warning", "error", "never");
        var exitZero = new Option<bool>("--exit-zero")
        {
            Description = "End with exit code 0 even if there are findings; a file with mistakes still gives 3.",
        };
        var baseline = new Option<string?>("--baseline")
        {
            Description = "A file of findings that you accept for now, each with a reason, an owner and an end date.",
            HelpName = "FILE",
        };
        var write = new Option<string?>("--write-baseline")
        {
            Description = "Save all findings as such a file, for you to fill in. Its earlier reasons and owners are kept.",
            HelpName = "FILE",
        };
        var asOf = new Option<string?>("--as-of")
        {
            Description = "Judge the end dates of accepted findings on this day; if you leave it out, today.",
            HelpName = "DAY",
        };
        var with = SharedOptions.With();
        var since = new Option<string?>("--changed-since")
        {
            Description = "Check only the rules that your branch has changed since it left this git commit, branch or tag.",
            HelpName = "REF",
        };
        var html = new Option<string?>("--html")
        {
            Description =
                "Save a report to take to a meeting: the review on one page, and the rules on another. Without a file name: <name>-review.html in the current folder.",
            HelpName = "FILE",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var motions = new Option<string?>("--motions")
        {
            Description =
                "Show the motions and the steps to pass them, and save them with the notice as one Word file. Without a file name: <name>-motions.docx in the current folder.",
            HelpName = "FILE",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var all = SharedOptions.Flag("--all", "For by-laws: show every weak point and question, and not only the gravest.");
        var years = SharedOptions.Flag(
            YearsOption,
            "For by-laws: show only how far an office protects its holder, year by year, as apparat explain does."
        );
        var force = SharedOptions.Force();
        var asserts = new Option<string[]>("--assert")
        {
            Description = "End with exit code 1 unless this is true for every file, such as \"capture_cost >= 5\".",
            HelpName = "CONDITION",
            AllowMultipleArgumentsPerToken = false,
        };
        var command = new Command(
            Name,
            "Find weak points in the rules: who can take over which body, which bodies choose one another, and what the rules leave open."
        )
        {
            files,
            with,
            since,
            outs,
            json,
            all,
            years,
            html,
            motions,
            failOn,
            exitZero,
            baseline,
            write,
            force,
            asOf,
            asserts,
        };
        var (documents, model) = (new OrganisationFactOptions(), new ByLawLanguageModelReader(terminal));
        documents.AddTo(command);
        model.Options.AddTo(command);
        command.SetAction(
            async (parse, cancel) =>
            {
                var wanted = (parse.GetValue(outs) ?? []).Select(LintOutputTarget.Parse).ToList();
                if (parse.GetValue(json))
                    wanted.Add(new LintOutputTarget("json", "-"));
                if (wanted.Count == 0)
                    wanted.Add(new LintOutputTarget("text", "-"));
                // Annotations are lines of a log, and may stand in one with the text.
                var shown = wanted.Where(o => o.File == "-").Select(o => o.Kind).Order(StringComparer.Ordinal).ToList();
                if (shown.Count > 1 && !shown.SequenceEqual(["github", "text"]))
                    throw new UsageException(
                        "Only one output format can be printed at a time (text and github can go together). Save the other to a file, for example --out sarif=lint.sarif."
                    );
                foreach (var output in wanted.Where(o => o.File != "-"))
                    terminal.Files.EnsureWritableAsReport(output.File, parse.GetValue(force));
                var today = SharedOptions.Day(parse.GetValue(asOf)) ?? DateOnly.FromDateTime(DateTime.Now);

                var changed = parse.GetValue(since) is { } reference ? new GitChangedFiles(reference, terminal.Say) : null;
                var settings = new LintSettingsResolver(terminal, parse.GetValue(files)!, today, areAll: changed is null);
                var search = new ByLawFileFinder(terminal, settings.Skip, cancel);
                var losses = changed is null ? null : new DeletedByLawFinder(terminal, changed, cancel);
                var deleted = losses?.Below(parse.GetValue(files)!) ?? [];
                List<LintTarget> inputs = [];
                try
                {
                    inputs =
                    [
                        .. parse.GetValue(files)!.SelectMany(name => LintTarget.AllOf(terminal, name, search)).DistinctBy(set => set.Key),
                    ];
                }
                finally
                {
                    // A folder may be refused as empty because its rules were deleted.
                    deleted = losses?.Except(deleted, inputs.SelectMany(set => set.Files)) ?? [];
                    terminal.SayAll(deleted.Select(gone => $"Not checked: {gone.Sentence}"));
                }
                if (documents.AreTogether(parse))
                    inputs = LintTarget.Together(inputs);
                if (!inputs.Exists(set => set.IsDocument))
                    documents.RefuseAny(parse);
                var wantsPage = parse.GetResult(html) is { Implicit: false };
                var wantsMotions = parse.GetResult(motions) is { Implicit: false };
                var accepted = parse.GetValue(baseline) is { } path ? new BaselineFile(terminal, path, today) : null;
                var linter = new LintTargetRunner(terminal, settings, today, cancel)
                {
                    Options = documents.Read(parse),
                    Changes = ScenarioFile.Changes(parse.GetValue(with) ?? []),
                    Baseline = accepted,
                    Changed = changed,
                    HasModel = model.Options.Model(parse) is not null,
                    ReadByModel = byLaws => model.Read(byLaws, parse, cancel),
                    WantsMotions = wantsMotions || wanted.Exists(o => o.Kind == "json"),
                };
                // A report on a folder is on its one scenario, whatever documents lie beside it.
                if ((wantsPage || wantsMotions) && inputs.FindAll(set => !set.IsFound) is [_] named)
                    inputs = named;
                if ((wantsPage || wantsMotions) && inputs.Count != 1)
                    throw new UsageException(
                        $"{(wantsPage ? "--html makes a report on" : "--motions drafts motions for")} one set of rules. Name one document or scenario, or add --together."
                    );
                foreach (
                    var (left, reason) in search.PassedOver.ExceptBy(inputs.SelectMany(set => set.Files).Select(Path.GetFullPath), one =>
                        one.Key
                    )
                )
                    linter.PassOver(left, $"{Lint.PathOf(left)} {reason}");
                linter.NotChecked.AddRange(deleted.Select(gone => (gone.File, gone.Sentence)));
                linter.Run(inputs);
                linter.NotChecked.AddRange(changed?.Unseen ?? []);
                var (charters, unread) = (linter.Charters, linter.Unread);
                if (changed is null && charters.Count + unread.Count == 0)
                    throw LintTarget.NothingIn(parse.GetValue(files)![0]);
                settings.Tell();
                if (changed is { Unseen: [] } && charters.Count + unread.Count == 0)
                    terminal.Say($"apparat: No rules to check have changed since {parse.GetValue(since)}.");
                // Only someone who sets up a check needs the codes of all that fails it.
                var isCheck = parse.GetResult(failOn) is { Implicit: false };
                var threshold = Enum.TryParse<Severity>(parse.GetValue(failOn), ignoreCase: true, out var severity)
                    ? severity
                    : (Severity?)null;
                var written = new OutputFiles(terminal, isComplete: true);
                foreach (var output in wanted.OrderBy(o => o.File != "-"))
                    (output with { Tell = Tell }).Write(terminal, linter, threshold, written, parse.GetValue(force));
                if (shown.Contains("text"))
                    terminal.SayAll(
                        parse.GetValue(years) && !parse.GetValue(all)
                            ? HintsOnYears(charters)
                            : Hints(charters, hasAsked: wantsPage || wantsMotions, inFull: parse.GetValue(all))
                    );
                if (wantsPage && charters is [var only])
                    SaveReport(only, parse.GetValue(html), parse.GetValue(force), written, cancel);
                if (wantsMotions && charters is [var amended])
                    await SaveMotions(amended, parse.GetValue(motions), parse.GetValue(force), written, cancel).ConfigureAwait(false);
                // A file that could not be read would seem to have nothing to accept.
                if (unread.Count == 0 && parse.GetValue(write) is { } file)
                    new BaselineSaver(terminal, file).Save(linter, accepted?.Baseline, parse.GetValue(force));
                else
                    accepted?.TellOfUpgrade(charters, threshold);
                var holds = Asserted(parse.GetValue(asserts) ?? [], charters);
                var found =
                    charters.SelectMany(c => c.Open).Any(f => f.Severity >= threshold)
                    || charters.Exists(c => c.FailingAlerts(threshold).Any());
                return unread.Count > 0 ? ExitCode.BadInput
                    : (found || !holds) && !parse.GetValue(exitZero) ? ExitCode.Findings
                    : written.End(ExitCode.Done);

                ByLawReview InBrief(ByLawReview review) =>
                    charters.Exists(one => one.IsSketch && ReferenceEquals(one.Review, review)) ? SketchView.WithGapsLast(review) : review;

                string Tell(ByLawReview review) =>
                    (parse.GetValue(years), parse.GetValue(all)) switch
                    {
                        (true, true) => $"{ReviewText.Years(review)}\n{ReviewText.Render(review)}",
                        (true, false) => ReviewText.Years(review),
                        (false, true) => ReviewText.Render(review),
                        _ => ReviewText.InBrief(InBrief(review), isCheck ? threshold : null),
                    } + (wantsMotions ? ReviewText.Motions(review) : "");
            }
        );
        return command;
    }

    // A short review ends with one next step. The full one lists them all.
    private static IEnumerable<string> Hints(List<LintedCharter> charters, bool hasAsked, bool inFull)
    {
        var documents = charters.FindAll(c => ScenarioSearch.IsDocument(c.File));
        var steps = documents switch
        {
            [] => [],
            [var only] => NextSteps(only.Review!, ImportSummary.Typed(only.File), hasAsked, inFull).Distinct(),
            _ => ["Each document was checked alone. If they are one set of rules, add --together."],
        };
        return inFull ? steps.Concat(MissingFacts(charters, documents)) : steps.Take(1);
    }

    private static IEnumerable<string> HintsOnYears(List<LintedCharter> charters)
    {
        if (charters is not [{ Review.Chain: { } chain } only])
            yield break;
        if (!ScenarioSearch.IsDocument(only.File))
        {
            if (chain.Years is { Request.Length: > 0 })
                yield return "Add them as in: \"chair -> board (9 seats, 3-year terms) -> chair\"";
            yield return "For the arrows and the weak points, give the same words to apparat lint.";
            yield break;
        }

        var file = ImportSummary.Typed(only.File);
        if (chain.Years is null || !chain.Asked.IsEmpty)
            yield return $"Apparat has a question on who chooses whom: apparat control {file}";
        var figures = chain.Years?.Figures ?? [];
        if (chain.Years is { Request.Length: > 0 })
        {
            var blanks =
                from figure in figures
                where figure.IsMissing && (figure.IsSize || figure.IsTerm)
                select $" --confirm {ImportSummary.Typed(figure.Confirm + (figure.IsSize ? "NUMBER" : "NUMBER years"))}";
            yield return $"To give them: apparat control {file}{string.Concat(blanks)}";
        }
        else if (
            figures
                .Where(figure => figure is { Text.Length: > 0, IsMissing: false })
                .MinBy(figure => (!figure.IsAssumed, !figure.IsTerm)) is
            { } changed
        )
            yield return $"To confirm or change a figure, say for example: apparat control {file} --confirm {ImportSummary.Typed(changed.Confirm + changed.Value)}";
        yield return $"For the arrows and the weak points: apparat lint {file}";
    }

    private static IEnumerable<string> NextSteps(ByLawReview review, string file, bool hasAsked, bool inFull)
    {
        const string Motions = "Add --motions for wording to propose at a meeting, or --html for a report to print.";
        if (review.Chain is { Asked: [_, ..] } open)
            yield return inFull
                ? QuestionText.Hint(open, file)
                : $"To check who really chooses, one question at a time: apparat control {file}";
        if (review.Top.Any(point => point.IsInOpening) && !hasAsked)
            yield return Motions;
        if (!review.IsReadByModel)
            yield return ByLawLanguageModelReader.Offer(file);
        if (review.AfterOpening.Any(point => point.Check.Length > 0))
            yield return $"To accept or dismiss each point: apparat rules {file}";

        if (!hasAsked)
        {
            yield return $"For every route to control, step by step: apparat control {file} --routes";
            yield return Motions;
        }
        if (review.Chain is { } chain)
            yield return QuestionText.Hint(chain, file);
    }

    private static IEnumerable<string> MissingFacts(List<LintedCharter> charters, List<LintedCharter> documents)
    {
        if (documents is [var only] && only.Source!.Assumed.Values.Any(a => a.HasFlag(AssumedFacts.Size)))
            yield return "For head counts, add --members, --turnout and --seats.";
        if (charters.Exists(c => c is { Scenario.Law: null, Source.LawReason.Length: > 0 }))
            yield return $"To say which law applies, add --law with one of: {string.Join(", ", ByLawOptions.LawIds)}.";
    }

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
                $"No file of motions was saved, because Apparat has no motion to offer.{(review.Questions.IsEmpty ? "" : " A likely point gets one only when you have accepted it, on the site or with --confirm KEY=yes. Add --json to see the key of each point.")}"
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
            var measures = charter.Result.Measures.Add("unread_parts", charter.Scenario!.Unread.Length);
            ResultAssertion.Know(assertions, [.. measures.Keys]);
            all &= ResultAssertion.AllHold(terminal, assertions, measures);
        }
        return all;
    }
}
