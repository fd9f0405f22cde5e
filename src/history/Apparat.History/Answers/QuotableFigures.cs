using System.Globalization;

namespace Apparat.History;

/// <summary>An author's figure or condition does not fit the data. The message says why.</summary>
internal sealed class UnfoundedException(string message) : Exception(message);

/// <summary>The figures that an author's text may quote and rest on, by name.</summary>
internal sealed class QuotableFigures
{
    private readonly Dictionary<string, (Frequency Frequency, string When, bool IsCounted)> _figures = new(
        StringComparer.OrdinalIgnoreCase
    );

    private readonly Dictionary<string, OutcomeBar> _bars = new(StringComparer.OrdinalIgnoreCase);

    public QuotableFigures(OfficeHolderVotes? contest)
    {
        if (contest is null)
            return;
        foreach (var body in contest.ByBody)
        {
            AddVotes(contest, $" in {body.Key}", body);
            foreach (var rival in body.SelectMany(v => v.Vote.Rivals, (v, rival) => (v, rival)).GroupBy(x => x.rival, x => x.v))
                AddVotes(contest, $" in {body.Key} against {rival.Key}", rival);
        }
        AddVotes(contest, "", contest.Votes);
        foreach (var (which, withLeaders) in new[] { ("", true), (" without leaders", false) })
        {
            var (old, added) = contest.Dissent(withLeaders);
            Add($"old members who opposed{which}", old);
            Add($"new members who opposed{which}", added);
        }
        AddSeats("", contest.Seats);
        AddSeats(" before", contest.SeatsBefore);
    }

    public void Add(string name, Frequency frequency, string when = "") => _figures[name] = (frequency, when, true);

    /// <summary>Adds "wins" and, if they were counted, "losses", each followed by the label, which names a version of the simulation.</summary>
    public void AddRuns(OutcomeBar runs)
    {
        Add($"wins{runs.Label}", runs.Wins);
        _bars[$"wins{runs.Label}"] = runs;
        if (runs.Losses is null)
            return;
        Add($"losses{runs.Label}", runs.Losses);
        _bars[$"losses{runs.Label}"] = runs with { ShowsOnlyLosses = true };
    }

    public bool TryAdd(string name, LinkEvidence row) => _figures.TryAdd(name, (row.Frequency, row.When, row.IsCounted));

    /// <exception cref="UnfoundedException">There is no such figure, or it has nothing to count.</exception>
    public OutcomeBar Bar(string label, string name)
    {
        var counted = Find(name, needsCount: true).Frequency;
        return _bars.TryGetValue(name, out var runs) ? runs with { Label = label } : new(label, counted, null);
    }

    /// <summary>Words "recalled", "recalled: count", "recalled: rest", "recalled: total", "recalled: share" or "recalled: date".</summary>
    /// <remarks>An unchecked figure is marked, unless its text says itself that it is unsure.</remarks>
    /// <exception cref="UnfoundedException">There is no such figure or form.</exception>
    public string Say(string place, bool isHedged)
    {
        var parts = place.Split(':', 2, StringSplitOptions.TrimEntries);
        var (frequency, when) = Find(parts[0], needsCount: parts is not [_, "date"]);
        var words = parts.ElementAtOrDefault(1) switch
        {
            null => $"{frequency}",
            "count" => Figures.Count(frequency.Count),
            "rest" => Figures.Count(frequency.OutOf - frequency.Count),
            "total" => Figures.Count(frequency.OutOf),
            // Runs are rounded as in every other command.
            "share" when _bars.ContainsKey(parts[0]) => CardResultsWording.Percent(frequency.Share),
            "share" => Invariant($"{100 * frequency.Share.Value:0}%"),
            "date" when when.Length > 0 => when,
            _ => throw new UnfoundedException($"\"{parts[0]}\" has no {parts[1]}; write count, rest, total, share or date"),
        };
        return frequency.IsChecked || isHedged ? words : $"{words} (unchecked)";
    }

    /// <summary>Tests "recalled", "recalled &gt; 40", "recalled &lt; 50%" or "recalled &gt; moved". Two figures are compared by their shares.</summary>
    /// <exception cref="UnfoundedException">It does not hold, or rests on an unchecked row.</exception>
    public void Require(string condition, bool mayBeUnchecked)
    {
        var at = condition.IndexOfAny(['<', '=', '>']);
        var name = (at < 0 ? condition : condition[..at]).Trim();
        var frequency = Checked(name);
        if (at < 0)
            return;
        var other = condition[(at + 1)..].Trim();
        var order =
            !decimal.TryParse(other.TrimEnd('%'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
                ? frequency.Share.Value.CompareTo(Checked(other).Share.Value)
            : other.EndsWith('%') ? (100m * frequency.Count / frequency.OutOf).CompareTo(number)
            : ((decimal)frequency.Count).CompareTo(number);
        if (condition[at] != "<=>"[Math.Sign(order) + 1])
            throw new UnfoundedException($"\"{condition}\" does not hold (it is {frequency})");

        Frequency Checked(string figure) =>
            Find(figure, needsCount: at >= 0).Frequency is var found && (found.IsChecked || mayBeUnchecked)
                ? found
                : throw new UnfoundedException($"\"{figure}\" rests on an unchecked row");
    }

    private (Frequency Frequency, string When) Find(string name, bool needsCount)
    {
        if (!_figures.TryGetValue(name, out var figure))
            throw new UnfoundedException(
                $"the data have no \"{name}\"{(Nearest.To(name, _figures.Keys) is { } near ? $" (did you mean \"{near}\"?)" : "")}"
            );
        return figure.Frequency.OutOf > 0 && (figure.IsCounted || !needsCount)
            ? (figure.Frequency, figure.When)
            : throw new UnfoundedException($"\"{name}\" has nothing to count");
    }

    private void AddVotes(OfficeHolderVotes contest, string where, IEnumerable<RecountedVote> votes)
    {
        var isChecked = votes.All(contest.HasCheckedRoster);
        Add(
            $"old members enough{where}",
            Frequency.Of(votes, contest.OldWon) with
            {
                IsChecked = isChecked,
            },
            Years(votes.Where(contest.OldWon))
        );
        Add(
            $"new members needed{where}",
            Frequency.Of(votes, contest.NewWon) with
            {
                IsChecked = isChecked,
            },
            Years(votes.Where(contest.NewWon))
        );
        Add($"allies needed{where}", contest.AlliesNeeded(votes) with { IsChecked = isChecked }, Years(votes.Where(contest.NeededAllies)));
        Add($"sides presumed{where}", Frequency.Of(votes.SelectMany(v => v.Vote.Stances), s => s.Basis == SideEvidenceKind.Presumed));
    }

    private void AddSeats(string when, SeatLossRates? seats)
    {
        if (seats is null)
            return;
        Add($"opponents out{when}", seats.Opponents, seats.Years);
        Add($"others out{when}", seats.Others, seats.Years);
        Add($"opponents voted out{when}", seats.LostInElections(StanceTowardsHolder.Opponents), seats.Years);
        Add($"opponents expelled{when}", seats.Expelled, seats.Years);
    }

    private static string Years(IEnumerable<RecountedVote> votes) =>
        Writing.List(votes.Select(v => Invariant($"{v.Vote.Date.Year}")).Distinct());
}
