namespace Apparat.Seats;

/// <summary>The words for counts and verdicts that tables, pictures and JSON share.</summary>
internal static class RecountWording
{
    private const int LongestDescription = 90;

    public static string Word<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    public static string Of(RecountVerdict verdict) =>
        verdict switch
        {
            RecountVerdict.NotNeeded => "new members were not needed",
            RecountVerdict.DependsOnThoseWhoLeft => "depends on those who had left",
            RecountVerdict.MadeTheMajority => "new members made the majority",
            RecountVerdict.Blocked => "new members blocked it",
            RecountVerdict.DependsOnUnknownSides => "depends on unknown sides",
            RecountVerdict.NobodyToCompare => "nobody to compare with",
            RecountVerdict.RuleInDoubt => "rule and record disagree",
            _ => "no new members",
        };

    /// <summary>What follows "members": "added after 3 April 1922".</summary>
    public static string Of(NewMemberCriterion newcomers) =>
        newcomers switch
        {
            AppointedByCriterion { Groups: [] } by => $"appointed by {Writing.List(by.Appointers, "or")}",
            AppointedByCriterion { Appointers: [] } by => $"in the group {Writing.List(by.Groups, "or")}",
            AppointedByCriterion by =>
                $"appointed by {Writing.List(by.Appointers, "or")}, or in the group {Writing.List(by.Groups, "or")},",
            CameAfterCriterion after when after.Day != Vote.Undated => $"added after {DateText.Said(after.Day)}",
            CameAfterCriterion => "added later",
        };

    /// <summary>What to call the members in question, and the rest.</summary>
    public static (string New, string Old) Kinds(NewMemberCriterion newcomers) =>
        newcomers switch
        {
            AppointedByCriterion { Groups: [] } => ("appointees", "other members"),
            AppointedByCriterion => ("group's members", "other members"),
            CameAfterCriterion => ("new members", "old members"),
        };

    /// <summary>A vote's title, with the start of its description.</summary>
    public static string Label(Vote vote) =>
        vote.Description.Length == 0 || vote.Description == vote.Title ? vote.Title
        : vote.Description.Length <= LongestDescription ? $"{vote.Title}: {vote.Description}"
        : $"{vote.Title}: {string.Concat(vote.Description.EnumerateRunes().Take(LongestDescription)).TrimEnd()}…";

    /// <summary>"5 to 4", with those whose side is unknown.</summary>
    public static string Score(SideCount count) =>
        $"{Figures.Count(count.For)} to {Figures.Count(count.Against)}{(count.Unknown > 0 ? $", {Figures.Count(count.Unknown)} unknown" : "")}";

    /// <summary>The result by the record, or else by the rule.</summary>
    public static string Result(RecountedVote v) =>
        v.Vote.RecordedAsCarried is { } carried ? (carried ? "carried" : "lost")
        : v.Vote.UnclearResult is not null ? "unclear"
        : v is { All.Carries: false, Everybody.Heads: { Unknown: 0 } heads } && heads.For != heads.Against ? "lost"
        : Result(v.All);

    public static string Of(SideCount count) => $"{count.For}:{count.Against}{(count.Unknown > 0 ? $"+{count.Unknown}?" : "")}";

    public static string Result(VoteCountBounds bounds) =>
        bounds.AtWorst == bounds.AtBest ? Word(bounds.AtBest)
        : bounds.Carries is null ? "open"
        : "lost or tied";

    public static string Range(int a, int b) => a == b ? Figures.Count(a) : $"{Math.Min(a, b)}-{Math.Max(a, b)}";

    public static string In(string body) => body.Length == 0 ? "" : $" in {Organ.WithArticle(body)}";

    /// <summary>One vote in a few sentences.</summary>
    public static IEnumerable<string> Sentences(RecountedVote v)
    {
        if (v.Vote.Status == VoteStatus.Sides)
            yield return "This shows how the members stood, not a recorded vote.";
        if (v.Vote.Rule != MajorityRule.Simple)
            yield return $"The motion needed {v.Vote.Rule}.";
        var (added, earlier) = Kinds(v.Newcomers);
        var old = $"The {earlier} alone stood {v.Old.For} for and {v.Old.Against} against";
        yield return v.Verdict switch
        {
            RecountVerdict.NoNewMembers => $"None of the {added} had a seat.",
            RecountVerdict.RuleInDoubt =>
                $"It is recorded as {v.Vote.UnclearResult ?? Result(v)}, which the rule does not give. There is no verdict.",
            RecountVerdict.DependsOnUnknownSides => $"Too many sides are unknown to say whether the {added} were needed.",
            RecountVerdict.NobodyToCompare => $"None of the {earlier} took a side, so there is nobody to compare with.",
            RecountVerdict.MadeTheMajority =>
                $"{old}{(v.WithoutNew.AtWorst == VoteResult.Tied ? ", a tie" : "")}, so the {added} made the majority.",
            RecountVerdict.Blocked => $"{old}, so the {added} blocked it.",
            _ => $"{old}: the result is the same without the {added}.",
        };
        var had = $"the {v.HadLeft} who had left had stayed and voted {(v.Winner == Side.For ? "against" : "for it")}";
        if (v.Verdict == RecountVerdict.DependsOnThoseWhoLeft)
            yield return $"That {(v.WorstCase.Carries is null ? "might" : "would")} not be so if {had}.";
        else if (v.Verdict == RecountVerdict.NotNeeded && v.HadLeft > 0)
            yield return $"That holds even if {had}.";
    }
}
