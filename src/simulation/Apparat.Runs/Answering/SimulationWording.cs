namespace Apparat.Runs;

/// <summary>What the runs show, in general words and in pictures. Versions that were not reached are left out.</summary>
internal sealed class SimulationWording(SimulationResults results)
{
    private const double Small = 0.1;

    private readonly AnswerVariants _trials = results.Trials;
    private readonly OfficePowersComparison _main = results.Trials.Main;

    public bool IsEmpty => !results.Has(_main.With, _main.Without);

    public bool IsChanged => _trials.Changes.Length > 0;

    /// <summary>Null unless the model lacks people, or fails to give what really happened. Its percentages then say nothing about the case.</summary>
    public string? Miss => TooFewPeople ?? (IsChanged ? null : results.EndingsOf(_main.With).MissedRecord(_trials.Scenario));

    /// <summary>For a scenario without recorded votes: how many of the wins go with the powers?</summary>
    public string Verdict =>
        (results.Gain(_main.With, _main.Without), results.Wins(_main.With).Share) switch
        {
            ({ Runs: < RunOutcomes.FewestToJudge }, _) => "There are too few runs to tell.",
            _ when Miss is not null => "The model cannot tell.",
            ({ High: < 0 }, _) => $"Not at all. In the model, the office works against {Holder}.",
            _ when SeldomWins => $"The office is not enough. In the model, {Holder} seldom wins even with its powers.",
            ({ High: < Small }, _) => $"Hardly. In the model, the powers of the office make little difference to {Holder}.",
            ({ Low: <= 0 }, _) => "These runs are too few to tell.",
            var (gain, wins) when gain.Value >= (1 - Small) * wins.Value =>
                $"Almost wholly. In the model, {Holder} hardly wins without the powers of the office.",
            var (gain, wins) =>
                $"{(2 * gain.Value > wins.Value ? "Largely" : "Partly")}. In the model, the powers of the office help {Holder} to win.",
        };

    /// <summary>A body that stays half empty has no quorum, or decides by a few votes that stand for nobody.</summary>
    public string? TooFewPeople =>
        _trials.Scenario is { Cast: { Cadres: 0, People.Length: var people } } scenario
        && scenario.Charter.Organs.Where(body => body is { Counted: false, Count: null, Joins.IsEmpty: true }).MaxBy(body => body.Seats)
            is { } largest
        && largest.Seats >= 2 * people
            ? Invariant(
                $"The scenario has too few people: {people} for the {largest.Seats} seats of {largest.NameInText}, so that half or more stay empty. Add a line \"other eligible people: {2 * largest.Seats}\", or name more people."
            )
            : null;

    private string WithChanges => IsChanged ? $" with your changes ({_trials.Changes})" : "";

    private string Basis =>
        (_trials.Fit, WellBacked) switch
        {
            ({ Passed: true } fit, _) => $"These results use inputs fitted to the record up to {Figures.Day(fit.Until)}.",
            (_, { } test) => Invariant(
                $"That assumes that {100 * _trials.Support:0}% of members backed {Holder} in {_trials.Scenario.Calendar.From.Year}; with {100 * AnswerVariants.HighSupport:0}%, it is {Percent(test.With)} and {Percent(test.Without)}."
            ),
            (null, _) => "These results follow from assumed inputs; the model has not been fitted to real data.",
            _ => "These results follow from assumed inputs, because the fit to the record failed its checks.",
        };

    public MachineWording? Machine => field ??= IsEmpty || Miss is not null ? null : MachineWording.Of(results);

    public string Winning => WinningIn(_trials.Scenario);

    /// <summary>What rests on runs. The one table that cannot have the recorded start says so.</summary>
    public Report Study
    {
        get
        {
            var study = results.Report;
            var start = StartWording.WithoutRealSeats(_trials.Scenario);
            return study with
            {
                Sections =
                [
                    .. study.Sections.Select(one =>
                        one.Id == "man" && start.Length > 0 ? one with { Blocks = [new Paragraph(start), .. one.Blocks] } : one
                    ),
                    Table,
                ],
            };
        }
    }

    private Section Table =>
        new(
            "causes",
            "The model, version by version",
            [
                new Table(
                    $"How often {Holder} wins (% of runs, with 95% interval). {StartInTheTable}{Winning}",
                    [new("version"), new("wins", true), new("runs", true)],
                    [
                        .. Tests
                            .SelectMany(t => new[] { ($"{t.Name}, with the powers", t.With), ($"{t.Name}, without them", t.Without) })
                            .Concat(Reached(_trials.Causes).Select(c => ($"Without \"{c.Name}\"", c.Plan)))
                            .Concat(Reached(_trials.WhatIfs).Select(w => (w.Name, w.Plan)))
                            .Concat(Reached(_trials.Quoted).Select(q => (Writing.Capital(q.Name), q.Plan)))
                            .Select(row =>
                                Cell.Row(row.Item1, results.Wins(row.Item2).Share, Figures.Count(results.Wins(row.Item2).OutOf))
                            ),
                    ]
                ),
                .. Machine is { } machine ? new[] { machine.Table.WithRanges } : [],
            ]
        );

    private string Holder => InText.Person(_trials.Scenario[_trials.Scenario.Question!.Holder].Name);

    private string Start =>
        _trials.Unchanged.Change is Replay real
            ? Invariant($"from the real seats of {real.Until.Year}")
            : Invariant($"in {_trials.Scenario.Calendar.From.Year}");

    private string StartInTheTable =>
        _trials.Unchanged.Change is null ? ""
        : _trials.Scenario.RealSeats is null ? $"Causes and what-ifs start {Start}. "
        : $"Every version has the recorded start, and is simulated {Start}. ";

    private Html? KeyOfTheBars => Html.If(results.Bar("", _main.With).Losses is not null, OutcomeBars.Key(OutcomeKey.General));

    // Then there are no wins to lose without a cause.
    private bool SeldomWins => results.Wins(_main.With).Share.High < Small;

    private OfficePowersComparison? WellBacked => _trials.WellBacked is { } test && results.Has(test.With, test.Without) ? test : null;

    private IEnumerable<OfficePowersComparison> Tests => _trials.Tests.Where(t => results.Has(t.With, t.Without));

    public static string WinningIn(Scenario scenario)
    {
        var outcome = scenario.Outcomes.First(o => o.Name == scenario.Question!.Headline);
        return $"Winning means that {InText.Say(outcome, scenario, scenario[scenario.Question!.Holder].Name)} on {Figures.Day(scenario.Calendar.Until)}.";
    }

    /// <summary>The condition of every figure from the first day, as a sentence with this subject; empty if no members lean.</summary>
    public static string AssumedSupport(Scenario scenario, string subject) =>
        AnswerVariants.SupportIn(scenario) is { } share
            ? Invariant(
                $"{subject} starts in {scenario.Calendar.From.Year}, and assumes that {100 * share:0}% of members backed {InText.Person(scenario[scenario.Question!.Holder].Name)} then."
            )
            : "";

    /// <summary>The effect of the office in the question's period, and what it rests on.</summary>
    /// <param name="limits">The author's words on that, if any.</param>
    public string Summary(string? limits)
    {
        if (Miss is { } miss)
            return miss;
        if (IsEmpty || (_trials.Later is { } unfinished && !results.Has(unfinished.With, unfinished.Without)))
            return "";
        var (start, test) = (_trials.Scenario.Calendar.From, _trials.Period);
        var day = _trials.Scenario.Question!.Branch ?? start;
        var begins = _trials.Scenario.RealSeats is null ? When(day) : $"{When(start)} and keeps the real seats until {When(day)}";
        var wins =
            $"In a computer model{WithChanges} that starts in {begins}, {Holder} wins {Percent(test.With)} of runs with the powers of the office";
        var authors = IsChanged ? null : limits;
        if (_trials.Scenario.RealSeats is not null)
            return $"{wins}. It is {Percent(test.Without)} if the office loses them then, and {Percent(_main.Without)} if it never had any. {authors ?? Basis}";
        var earlier = _trials.Later is null ? "" : $"From {When(start)}, it is {Percent(_main.With)} and {Percent(_main.Without)}. ";
        return $"{wins}, and {Percent(test.Without)} without. {authors ?? (earlier + Basis)}";

        string When(DateOnly from) => day != start && day.Year == start.Year ? DateText.MonthOf(from) : Invariant($"{from.Year}");
    }

    public PagePart? Causes()
    {
        var causes = Reached(_trials.Causes).OrderBy(c => results.Wins(c.Plan).Share.Value).ToList();
        if (IsEmpty || SeldomWins || Miss is not null || causes is not [var first, ..])
            return null;
        var (whatIfs, holder) = (Reached(_trials.WhatIfs).ToList(), _trials.Scenario.Question!.Holder);
        var (all, matters) = (
            results.Wins(_trials.Unchanged).Share,
            results.Gain(_trials.Unchanged, first.Plan) is { Runs: >= RunOutcomes.FewestToJudge, Low: > 0 }
        );
        return new(
            "causes",
            $"In the model{(IsChanged ? " with your changes" : "")}, {(matters ? $"\"{first.Name}\" matters most" : "no single cause clearly matters")}",
            $"The model{WithChanges} follows from assumptions, and is no evidence of what happened. It replays these years many times, each time without one cause. {Winning}",
            Html.In(
                "figure.trials",
                Html.In("div.pair", Field("With every cause", _trials.Unchanged), Field($"Without \"{first.Name}\"", first.Plan)),
                $"<h3>How often {Holder} still wins without …</h3>",
                KeyOfTheBars,
                Html.Each(causes, cause => Row(cause, cause.Name, holder)),
                Html.If(whatIfs.Count > 0, Html.In("div", $"<h3>Who wins most often?</h3>", Html.Each(whatIfs, RowOfTheWinner))),
                $"<figcaption>These runs start {Start}. The upright line marks {CardResultsWording.Percent(all)}, the wins with every cause. The level lines are 95% intervals.</figcaption>"
            )
        );

        Html Field(string name, EnsemblePlan plan) =>
            Html.In("div", Hundred(results.Wins(plan).Share), $"<p>{name}: <b>{Holder} wins {Percent(plan)}</b> of replays</p>");

        Html RowOfTheWinner(ScenarioVariant trial)
        {
            var (winner, wins) = results.EndingsOf(trial.Plan).WinsOfEach(_trials.Scenario)[0];
            var undecided = results.EndingsOf(trial.Plan).Fates.Count(fates => !fates.Contains(RunOutcomes.Wins, StringComparison.Ordinal));
            var name = _trials.Scenario[winner].Name;
            return wins.Count == 0
                ? Row(trial, $"{trial.Name} No winner", holder)
                : Row(trial, $"{trial.Name} {(2 * undecided > wins.OutOf ? "Mostly no winner; otherwise " : "")}{name}", winner);
        }

        Html Row(ScenarioVariant trial, string label, PersonId winner)
        {
            var ends = results.Bar(label, trial.Plan, winner);
            var (bar, wins) = (OutcomeBars.Of(ends, winner == holder ? all : null), ends.Wins.Share);
            var says = $"{trial.Played} {results.EndingsOf(trial.Plan).WhoWinsInstead(_trials.Scenario)}";
            return $"<details name=\"trial\" class=\"{RecordedSeatHistory.ColourOf(_trials.Scenario, winner)}\"><summary>{bar}</summary><div class=\"opened\">{Hundred(wins)}<p>{says}</p></div></details>\n";
        }
    }

    /// <summary>One vote of one run, followed back to an appointment; null if that run has none.</summary>
    public PagePart? OneVote() =>
        IsEmpty || Miss is not null
            ? null
            : (results.SavedVote ?? FollowedVoteWording.StoryOf(_trials.Unchanged, results.ToldRun))?.ToPart();

    /// <summary>The curves of the holder's supporters; null if they were not counted.</summary>
    public PagePart? Supporters() =>
        Machine is { } machine
            ? new(
                "supporters",
                $"In the model{(IsChanged ? " with your changes" : "")}: who supports {Holder}, with and without the powers",
                "This shows the theory and proves nothing: the model assumes that appointments buy loyalty.",
                machine.Figure
            )
            : null;

    /// <param name="hasCount">Whether recorded votes were counted, with which the model may seem to clash.</param>
    public PagePart? Powers(bool hasCount)
    {
        if (IsEmpty || Miss is not null)
            return null;
        var shrinks = WellBacked is { } test && results.Gain(test.With, test.Without).High < results.Gain(_main.With, _main.Without).Low;
        return new(
            "model",
            SeldomWins ? $"In the model, {Holder} seldom wins even with the powers of the office"
                : shrinks ? $"The more support {Holder} had anyway, the less the office matters"
                : Invariant(
                    $"The powers of the office change the chance of winning by {100 * results.Gain(_main.With, _main.Without).Value:0} points"
                ),
            hasCount ? "The count takes away seats and keeps every opinion. The model takes away powers, so opinions change too." : "",
            Html.In("figure.tests", KeyOfTheBars, Html.Each(Tests, Pair))
        );

        Html Pair(OfficePowersComparison t) =>
            Html.In(
                "div",
                $"<h3>{t.Name}</h3>",
                OutcomeBars.Of(results.Bar("with the powers", t.With)),
                OutcomeBars.Of(results.Bar("without them", t.Without))
            );
    }

    private IEnumerable<ScenarioVariant> Reached(IEnumerable<ScenarioVariant> trials) => trials.Where(t => results.Has(t.Plan));

    private string Percent(EnsemblePlan plan) => CardResultsWording.Percent(results.Wins(plan).Share);

    private static Html Hundred(Estimate share)
    {
        var wins = (int)Math.Round(100 * share.Value, MidpointRounding.AwayFromZero);
        return PictureElements.Dots($"{wins} wins in 100 runs", ("with", wins), ("none", 100 - wins));
    }
}
