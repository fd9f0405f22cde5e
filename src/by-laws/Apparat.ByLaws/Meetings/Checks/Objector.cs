using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.ByLaws;

/// <summary>Compares what the chair declared with the count, and says where the two contradict each other.</summary>
internal sealed class Objector(VoteCheck check, AgendaItem item)
{
    private readonly ItemVote _vote = check.Vote;
    private readonly DeclaredWords _words = check.Vote.Words;
    private readonly CountView? _count = check.View.Count;

    /// <summary>Null if nothing speaks against the declaration.</summary>
    public string? Objection =>
        (OnNumbers() ?? OnQuorum() ?? OnWinners() ?? (_vote.HasAllTotals ? OnTotals() : OnMajority()) ?? OnUnanimity()) is { } reason
            ? $"You recorded “{VoteWording.Declaration(_vote)}”. {reason}"
            : null;

    private RuleView Rule => check.View.Chosen!.Rule;

    private static string Cite(RuleView rule) =>
        $"{Excerpt.Cite(rule.IsCorrected ? [] : rule.Clauses)}.{(rule.IsConfirmed ? "" : " That rule is not confirmed.")}";

    private string? OnNumbers() => check.LacksPlaces ? null : check.Mistake;

    private string? OnQuorum()
    {
        var rule = check.View.Chosen!.Quorum ?? check.View.Quorum;
        var isMissed = check.Quorum == CountVerdict.NoQuorum || _count?.Verdict == CountVerdict.NoQuorum;
        var decides = _words.Sense == DeclaredSense.Carried || (_words.Sense == DeclaredSense.Lost && !check.IsElection);
        var room = $"The quorum is {rule.Words}, and there were {Headcount.Of(check.Form.Tally).Words}{Cite(rule)}";
        return isMissed && decides ? $"There was no quorum. {room}"
            : !isMissed && check.Quorum == CountVerdict.Quorate && _words.Sense == DeclaredSense.NoQuorum ? $"There was a quorum. {room}"
            : null;
    }

    private string? OnWinners()
    {
        if (!check.IsElection || _words.Sense != DeclaredSense.Carried)
            return null;
        var winners = _vote.Winners;
        if (_vote.Candidates is not [] && winners.FirstOrDefault(name => _vote.FindCandidate(name) is null) is { } stranger)
            return $"{stranger} is not among the candidates. Correct the name, or add it to them.";
        if (winners is not [] && _words.NumberOfAll is { } all && all != winners.Length)
            return $"But the candidates are {Writing.List(winners)}. Name the winners.";
        // Several names may tell of several places.
        var places = _vote.Places ?? (ItemReader.IsPlural(item.Title) || _vote.Elected.Length > 1 ? winners.Length : 1);
        return winners.Length > places
            ? $"{ItemVote.TooMany(winners.Length, places)} Name the winners, or give the number of places."
            : null;
    }

    private string? OnMajority()
    {
        if (_words.Sense == DeclaredSense.Tied)
            return _vote is { For: { } yes, Against: { } no } && yes != no ? $"The votes were {Figure(yes)} to {Figure(no)}." : null;
        if (_words.Sense == DeclaredSense.NotPut)
            return _vote.For < _vote.Against
                ? $"But {Figure(_vote.Against!.Value)} voted against, and only {Figure(_vote.For!.Value)} for."
                : null;
        return (_words.Sense, _count?.Verdict) switch
        {
            (DeclaredSense.Carried, CountVerdict.Tied) => "The votes were level, and no casting vote is recorded.",
            (DeclaredSense.Carried, CountVerdict.Lost) => OnMargin("at most", isExplained: check.Form.Tally.Yes < _count!.Needed),
            (DeclaredSense.Lost, CountVerdict.Carried) => OnMargin("at least", isExplained: check.Form.Tally.Yes >= _count!.Needed),
            _ => null,
        };
    }

    // A rule may also limit the votes against, or ask for a consent.
    private string OnMargin(string bound, bool isExplained) =>
        isExplained
            ? $"{VoteCheck.AsKind(Rule)} it needed {Figure(_count!.Needed!.Value)} {(_count.Needed == 1 ? "vote" : "votes")}, and had {(_vote.For is null ? $"{bound} " : "")}{Figure(check.Form.Tally.Yes!.Value)}{Cite(Rule)}"
            : $"The count gives: {_count!.Text.TrimEnd('.')}{Cite(Rule)}";

    private string? OnUnanimity() =>
        (_words.Sense, _words.IsUnanimous) switch
        {
            (DeclaredSense.Carried, true) when _vote.Against is > 0 and { } votes => $"But {Figure(votes)} voted against.",
            (DeclaredSense.Carried, true) when Array.Find(_vote.Candidates, IsBackedLoser) is { } loser && _vote.Winners is not [] =>
                $"But {loser.Name} had votes too.",
            (DeclaredSense.Lost, true) when _vote.For is > 0 and { } votes => $"But {Figure(votes)} voted for it.",
            _ => null,
        };

    private bool IsBackedLoser(Nominee one) => one.Votes > 0 && !_vote.Winners.Contains(one.Name);

    private string? OnTotals()
    {
        if (_count is null || check.LacksPlaces || _count.Verdict == CountVerdict.NoQuorum)
            return null;
        if (check.IsCountedElsewhere && !check.Form.Tally.HasOutrightWinner)
            return null;
        var winners = _vote.Winners;
        var totals = _vote.Candidates.ToLookup(one => winners.Contains(one.Name));
        var (last, rival) = (totals[true].MinBy(one => one.Votes), totals[false].MaxBy(one => one.Votes));
        if (last?.Votes < rival?.Votes)
            return $"{rival!.Name} had {Figure(rival.Votes!.Value)} votes, and {last!.Name} {Figure(last.Votes!.Value)}. If the ballots were ranked, say so.";
        return _count.Verdict == CountVerdict.Open || IsBorneOut(winners)
            ? null
            : $"The count gives: {_count.Text.TrimEnd('.')}{Cite(Rule)}";
    }

    private bool IsBorneOut(string[] winners) =>
        _words.Sense switch
        {
            DeclaredSense.Carried when winners is [] => _count!.Elected is not [],
            DeclaredSense.Carried => !_count!.Elected.Except(winners).Any()
                && !winners.Except(_count.Elected).Except(_words.NamesTieBreak ? _count.Level : []).Any(),
            DeclaredSense.Lost => _count!.Elected is [],
            DeclaredSense.Tied => _count!.Level is not [] || _count.Elected is [],
            _ => true,
        };
}
