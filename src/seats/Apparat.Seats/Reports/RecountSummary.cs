using static Apparat.Seats.RecountWording;

namespace Apparat.Seats;

/// <summary>The answer for any body, in words: a verdict in two sentences, then its reasons.</summary>
internal sealed class RecountSummary(RecountResults recount, RecountOptionHints? advice = null)
{
    private const int MostNamed = 12;

    private readonly ILookup<RecountVerdict, RecountedVote> _votes = recount.WithNew.ToLookup(v => v.Verdict);
    private readonly (string New, string Old) _kinds = Kinds(recount.Newcomers);
    private readonly RecountOptionHints _advice = advice ?? RecountOptionHints.ByOptions;
    private readonly AppointeeLoyaltyWording _following = new(recount);

    public string Question => $"Did the {_kinds.New} decide the votes?";

    public int Sat => recount.WithNew.Length;

    public int Contested => recount.WithNew.Count(v => v.IsContested);

    public int Decided => Count(RecountVerdict.MadeTheMajority) + Count(RecountVerdict.Blocked);

    public IEnumerable<string> Lead =>
        new[] { Verdict, Reasons }
            .Concat(Doubts)
            .Concat([_following.Range, StatedRule, AssumedRule, recount.Record.Account])
            .Where(p => p.Length > 0);

    /// <summary>Asks for the rule, if it does not give every recorded result, and for the meaning of a result that is not understood.</summary>
    public IEnumerable<string> Doubts
    {
        get
        {
            if (recount.Votes.Select(v => v.Vote.UnclearResult).OfType<string>().ToList() is [_, ..] unclear)
                yield return $"What was the result? In {Votes(unclear.Count)} the record says neither carried nor lost, so there is no verdict: "
                    + $"{TableOmissions.Some(unclear.Distinct().Select(TableOmissions.Quote))}. {_advice.OnResult}";
            if (recount.Votes.Where(v => v.DisagreesWithRecord).ToList() is not [var first, ..] doubted)
                yield break;
            var (all, vote) = (first.Everybody.Heads, first.Vote);
            var repair =
                doubted.TrueForAll(v => v.All.AtWorst == VoteResult.Tied) ? _advice.OnTies
                : vote.RuleStatedIn is { } place ? $"That majority stands in {place}. Correct it there."
                : _advice.OnRule;
            yield return $"Which rule applied? In {Votes(doubted.Count)} the rule does not give the recorded result, so there is no verdict. "
                + $"\"{Label(vote)}\" is recorded as {Result(first)} with {Score(all)}, but Apparat took it to need {vote.Rule}. {repair}";
        }
    }

    // A unanimous vote agrees with any rule, so its recorded result cannot show that it needed more.
    private string StatedRule =>
        recount
            .Votes.Select(v => v.Vote)
            .Where(vote => vote.Rule == MajorityRule.Simple)
            .Select(vote => MajorityRule.FindWords($"{vote.Title}, {vote.Description}"))
            .OfType<string>()
            .ToList()
            is [var words, ..] all
            ? $"Apparat counted {Votes(all.Count)} by simple majority despite words such as \"{words}\". {_advice.OnWords(words)}"
            : "";

    private string AssumedRule =>
        recount.Votes.Count(v =>
            v.Vote is { RecordedAsCarried: null, UnclearResult: null, RuleStatedIn: null } && v.Vote.Rule == MajorityRule.Simple
        )
            is > 0
                and var count
            ? $"No result is recorded{(count < recount.Votes.Length ? $" for {Votes(count)}" : "")}, so Apparat works it out by simple majority: more than half of the votes cast. {_advice.OnMajority}"
            : "";

    // Nobody said who is new, and no list says when they came.
    private bool IsUnasked =>
        recount is { Newcomers: CameAfterCriterion { IsAssumed: true }, Record.HasSeatsFromBallots: true, Appointers.IsEmpty: true };

    private string Named
    {
        get
        {
            var names = recount
                .WithNew.SelectMany(v => v.Vote.Stances.Where(v.IsNew))
                .Select(s => s.Seat.Member)
                .Distinct()
                .Select(m => m.Name)
                .ToList();
            List<string> shown =
                names.Count > MostNamed ? [.. names.Take(MostNamed / 2), Writing.Count(names.Count - (MostNamed / 2), "other")] : names;
            var listed = shown.Exists(name => name.Contains(',')) ? string.Join("; ", shown) : Writing.List(shown);
            return $"{(names.Count == 1 ? "The only one is" : $"The {_kinds.New} are")} {listed.TrimEnd('.')}.";
        }
    }

    private string Verdict
    {
        get
        {
            var who = $"members {Of(recount.Newcomers)}";
            if (Sat == 0 || IsUnasked)
                return $"Apparat needs to know whom you are asking about. It read {Votes(recount.Votes.Length)}"
                    + (
                        recount.Newcomers is CameAfterCriterion { IsAssumed: true }
                            ? $" ({Figures.Count(recount.Votes.Count(v => v.IsContested))} contested)."
                            : $", but no {who} sat in {(recount.Votes.Length == 1 ? "it" : "them")}."
                    );
            if (Count(RecountVerdict.NobodyToCompare) == Sat)
                return $"There is nobody to compare with. Only {who} took a side in the {Votes(Sat)} in which they sat.";
            var open = Count(RecountVerdict.DependsOnUnknownSides) + Count(RecountVerdict.RuleInDoubt);
            if (Decided == 0 && open + Count(RecountVerdict.NobodyToCompare) == Sat)
                return $"Apparat cannot tell yet. It has no verdict on the {Votes(Sat)} in which {who} sat.";
            var answer =
                Decided == Sat ? "Yes"
                : 2 * Decided > Sat ? "Mostly"
                : Decided > 0 ? "Sometimes"
                : open > 0 ? "Not as far as is known"
                : "No";
            var second =
                _following.Verdict.Length > 0 ? _following.Verdict
                : Sat == 1 ? $"It was {(Contested == 1 ? "" : "not ")}contested."
                : Contested == Sat ? "All were contested."
                : "";
            return $"{answer}: {who} decided {Figures.Count(Decided)} of {Votes(Sat)} in which they sat{(open > 0 ? $", with no verdict on {Figures.Count(open)}" : "")}. {second}".TrimEnd();
        }
    }

    private string Reasons
    {
        get
        {
            var ask = recount.Appointers.IsEmpty && recount.Groups.IsEmpty ? _advice.OnAppointers : _advice.OnWhom;
            if (Sat == 0)
                return ask;
            if (IsUnasked)
                return $"{ask} Until then, those without a ballot on the first day count as new, though they may only have been away. {Named} "
                    + $"They decided {Figures.Count(Decided)} of {Votes(Sat)} in which they sat.";
            var tied = _votes[RecountVerdict.MadeTheMajority].Count(v => v.WithoutNew.AtWorst == VoteResult.Tied);
            (int Count, string Says)[] parts =
            [
                (_following.Verdict.Length > 0 || Contested < Sat ? Contested : 0, "They sat in {0} with ballots on both sides."),
                (
                    Count(RecountVerdict.MadeTheMajority),
                    $"They made the majority in {{0}}{(tied > 0 ? $"; in {Figures.Count(tied)} of those the {_kinds.Old} were tied" : "")}."
                ),
                (Count(RecountVerdict.Blocked), "They blocked a decision in {0}."),
                (
                    Count(RecountVerdict.NotNeeded) + Count(RecountVerdict.DependsOnThoseWhoLeft),
                    $"The {_kinds.Old} alone give the same result in {{0}}."
                ),
                (
                    Count(RecountVerdict.DependsOnThoseWhoLeft),
                    "In {0} the result could have differed, if the members who left had stayed and voted against it."
                ),
                (Count(RecountVerdict.NobodyToCompare), "In {0} nobody else took a side, so there is nobody to compare with."),
                (Count(RecountVerdict.DependsOnUnknownSides), "In {0}, too many sides are unknown."),
            ];
            var sentences = parts
                .Where(p => p.Count > 0)
                .Select(p => p.Says.Replace("{0}", Votes(p.Count), StringComparison.Ordinal))
                .Prepend(Named)
                .ToList();
            if (recount.Newcomers is CameAfterCriterion && recount.Appointers.MaxBy(a => a.Decided) is { Decided: > 0 } most)
                sentences.Add($"Those appointed by {most.Appointer} decided {Votes(most.Decided)}, and nobody else's decided more.");
            if (recount.WithNew.Any(v => v.Vote.Stances.Any(s => s is { Basis: SideEvidenceKind.Presumed, Side: not Side.Absent })))
                sentences.Add("Some sides are only presumed.");
            return string.Join(' ', sentences);
        }
    }

    public int Count(RecountVerdict verdict) => _votes[verdict].Count();

    private static string Votes(int count) => Writing.Count(count, "vote");
}
