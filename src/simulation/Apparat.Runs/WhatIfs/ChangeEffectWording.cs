namespace Apparat.Runs;

/// <summary>What a change did, and to whom.</summary>
/// <param name="Headline">What it did to the office holder.</param>
/// <param name="Story">What it did to the holder's support and to the others.</param>
/// <param name="Exactly">The headline with its intervals.</param>
/// <param name="Runs">How many pairs of runs all this rests on.</param>
/// <param name="Command">The command that gives the same numbers.</param>
/// <param name="Basis">Where the runs start, and what winning means.</param>
internal sealed record ChangeView(string Headline, string[] Story, string Exactly, int Runs, string Command, string Basis);

/// <summary>How often something happens before and after a change, from 0 to 1 and in words.</summary>
internal sealed record ShareChange(string Name, double Before, double After, string BeforeText, string AfterText, bool IsClear)
{
    internal bool Rises => After > Before;

    internal string Direction => Rises ? "more" : "less";
}

/// <summary>Compares the runs of a changed version with the same runs of the unchanged one.</summary>
internal sealed class ChangeEffectWording(Scenario scenario, RunOutcomes before, RunOutcomes after, Replay? baseline = null)
{
    private readonly int _runs = after.Fates.Length;
    private readonly int _holder = scenario.Cast.Contenders.IndexOf(scenario.Question!.Holder);
    private readonly string[] _names = [.. scenario.Cast.Contenders.Select(c => scenario[c].Name)];

    /// <summary>The runs of the same change from the later day, for a second figure.</summary>
    public RunOutcomes? Later { get; init; }

    /// <summary>What <see cref="JobComparison"/> says of the change; null if nothing.</summary>
    public string? BesideTheJob { get; init; }

    private bool IsUnchanged => ReferenceEquals(before, after);

    private string Holder => _names[_holder];

    private string Prize => scenario.Charter[scenario.Question!.Prize].NameInText;

    private string Start =>
        baseline is null ? $"from {Figures.Day(scenario.Calendar.From)} on"
        : scenario.RealSeats is null ? $"from the real seats of {Figures.Day(baseline.Until)}"
        : $"from the recorded start: the real seats and alliances of {DateText.MonthOf(baseline.Until)}";

    private string AssumedSupport =>
        AnswerVariants.SupportIn(scenario) is { } share
            ? FormattableString.Invariant($" It assumes that {100 * share:0}% of members backed {Holder} in {scenario.Calendar.From.Year}.")
            : "";

    public SupporterTable? Supporters =>
        IsUnchanged || _runs < RunOutcomes.FewestToJudge || Miss is not null
            ? null
            : SupporterTable.Of(scenario, ("with the change", after.Supporters), ("unchanged", before.Supporters?.Take(_runs)));

    /// <summary>A sentence if the unchanged runs miss what really happened, so that no share says anything; else null.</summary>
    public string? Miss => before.MissedRecord(scenario);

    /// <summary>The holder's wins without the change (first) and with it.</summary>
    public PairedCounts Wins => Count(fates => fates[_holder] == RunOutcomes.Wins);

    public ChangeView View(string command)
    {
        var counts = Wins;
        var (first, second) = (CardResultsWording.Share(counts, first: true), CardResultsWording.Share(counts, first: false));
        var wins = Share($"{Holder} wins", counts);
        ShareChange[] seats = [.. _names.Select((name, i) => Share(name, Count(fates => fates[i] != RunOutcomes.Out)))];
        var exactly = $"With nothing changed, {Holder} wins {Figures.InHundredNamed(first)}.";
        if (!IsUnchanged)
            exactly += $" With the change, it happens {Figures.InHundred(second)}: a difference of {Figures.OfHundred(counts.Difference)}.";
        var miss = Miss;
        var losses = Share($"{Holder} loses", Count(fates => fates[_holder] == RunOutcomes.Out));
        // The wins alone would mislead if the losses rise with them, or if only the losses move.
        var leadsWithLosses = losses.IsClear && (!wins.IsClear || (wins.Rises && losses.Rises));
        return new(
            miss is not null ? $"{miss} So it cannot say who would have won."
                : leadsWithLosses
                    ? $"{Holder} is out of {Prize} {losses.Direction} often: in {losses.AfterText} of the runs instead of {losses.BeforeText}."
                : Headline(wins),
            _runs < RunOutcomes.FewestToJudge || miss is not null
                ? []
                :
                [
                    .. leadsWithLosses ? WinsAfterLosses(wins) : ShortOfWinning(),
                    .. FromTheLaterDay(),
                    .. BesideTheJob is null ? [] : new[] { BesideTheJob },
                    after.WhoWinsInstead(scenario),
                    .. Supporters is null ? Support() : [],
                    .. Others(seats),
                    .. OftenMissed(),
                    .. FewerRuns(),
                ],
            exactly,
            _runs,
            command,
            $"These are {Writing.Count(_runs, "run")} of a simulation with assumed inputs, {Start}.{AssumedSupport} {SimulationWording.WinningIn(scenario)}"
        );
    }

    private string Headline(ShareChange wins) =>
        IsUnchanged ? $"{Holder} wins {wins.AfterText} of the runs."
        : _runs < RunOutcomes.FewestToJudge ? "Too few runs to tell yet."
        : wins.IsClear ? $"{Holder} wins {wins.Direction} often: {wins.AfterText} of the runs instead of {wins.BeforeText}."
        : wins.AfterText == wins.BeforeText ? $"No clear change: {Holder} still wins {wins.AfterText} of the runs."
        : $"No clear change: {Holder} wins {wins.AfterText} instead of {wins.BeforeText}. With {Figures.Count(_runs)} runs, that could be chance.";

    private IEnumerable<string> WinsAfterLosses(ShareChange wins)
    {
        if (!wins.IsClear)
        {
            yield return $"The wins do not clearly change: {Holder} wins {wins.AfterText} with the change, and {wins.BeforeText} without.";
            yield break;
        }
        var undecided = Share("", Count(fates => fates[_holder] == RunOutcomes.Seated));
        yield return $"{Holder} also wins more often: {wins.AfterText} instead of {wins.BeforeText}.";
        yield return $"Both rise because fewer runs end undecided ({undecided.AfterText} instead of {undecided.BeforeText}), as when an open fight removes the weaker side sooner.";
    }

    private IEnumerable<string> ShortOfWinning()
    {
        if (after.BarOf(Holder, scenario, scenario.Question!.Holder) is { Seated: { } seated, Losses: { } losses })
            yield return $"{Holder} keeps a seat without winning in {CardResultsWording.Percent(seated.Share)}, and loses it in {CardResultsWording.Percent(losses.Share)}.";
    }

    private IEnumerable<string> FromTheLaterDay()
    {
        if (Later is null || baseline is null || Later.Fates.Length < _runs)
            yield break;
        var wins = Proportion.Wilson(Later.Fates.Take(_runs).Count(fates => fates[_holder] == RunOutcomes.Wins), _runs);
        yield return $"If the change came only in {DateText.MonthOf(baseline.Until)}, with the support gained by then kept, {Holder} would win {CardResultsWording.Percent(wins)}.";
    }

    private IEnumerable<string> Support()
    {
        var change = new Moments();
        for (var run = 0; run < _runs; run++)
            change.Add(after.Support[run] - before.Support[run]);
        var holds =
            $"On average, {Holder}'s supporters end up with {Mean(after)} of {scenario.Charter[scenario.Question!.DecisiveBody].NameInText}";
        if (IsUnchanged)
            yield return $"{holds}.";
        else if (CardResultsWording.IsClear(change.Estimate) && Mean(before) != Mean(after))
            yield return $"{holds} instead of {Mean(before)}.";

        string Mean(RunOutcomes endings) => FormattableString.Invariant($"{endings.Support.Take(_runs).Average() / 10:0}%");
    }

    private IEnumerable<string> Others(ShareChange[] seats)
    {
        var changed = seats
            .Where(s => s.IsClear)
            .OrderByDescending(s => Math.Abs(s.After - s.Before))
            .ToLookup(s => s.After > s.Before, s => s.Name);
        if (changed.Count == 0 && !IsUnchanged)
            yield return "Nobody's chance of a seat clearly changes.";
        foreach (var people in changed)
            yield return $"{Writing.List(people)} {(people.Count() == 1 ? "has" : "have")} a seat at the end {(people.Key ? "more" : "less")} often.";
    }

    private IEnumerable<string> FewerRuns() =>
        _runs < before.Fates.Length
            ? [$"Both sides of this comparison use only the first {Figures.Count(_runs)} runs, so they are rough."]
            : [];

    // A deed that seldom applies would otherwise look like one that does not matter.
    private IEnumerable<string> OftenMissed() => after.Deeds.Where(d => 4 * d.Missed > d.Runs && !IsRecorded(d.Deed)).Select(d => d.Text);

    // A change may have ended it early.
    private bool IsRecorded(string deed) =>
        scenario
            .RecordedStart.SelectMany(episode => episode.Deeds)
            .Any(recorded => deed.StartsWith(recorded.Describe(scenario).Split(" until ")[0], StringComparison.Ordinal));

    private PairedCounts Count(Func<string, bool> holds)
    {
        return PairedCounts.Of(Truths(before), Truths(after));

        double[] Truths(RunOutcomes endings) => [.. endings.Fates.Take(_runs).Select(fates => holds(fates) ? 1.0 : 0)];
    }

    private static ShareChange Share(string name, PairedCounts counts)
    {
        var (first, second) = (CardResultsWording.Share(counts, first: true), CardResultsWording.Share(counts, first: false));
        return new(
            name,
            first.Value,
            second.Value,
            CardResultsWording.Percent(first),
            CardResultsWording.Percent(second),
            counts.Runs >= RunOutcomes.FewestToJudge && CardResultsWording.IsClear(counts.Difference)
        );
    }
}
