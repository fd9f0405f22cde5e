using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.Rulebooks;

/// <summary>Writes the result of a vote as the minutes record it.</summary>
/// <param name="form">Its figures.</param>
/// <param name="subject">What was voted on, unless it is an election.</param>
internal sealed class VoteMinutesWriter(MeetingForm form, string subject = "The motion")
{
    private readonly MeetingTally _tally = form.Tally;

    public string OnVote(CountVerdict verdict, CountResult result) =>
        (_tally.Candidates.IsEmpty ? OnMotion(verdict, result) : OnElection(verdict, result)) + OnPostal;

    public string OnUnopposed(string[] elected) =>
        $"{(Named.Length == 0 ? "" : $"In the election{Named}, ")}{WereElected(elected)} unopposed.{OnOpenPlaces(elected.Length)}";

    /// <summary>What follows the sentences if they rest on a rule that nobody has confirmed, or on no test of the quorum.</summary>
    public string Mark(RuleRow? majority, RuleRow quorum, CountVerdict ofQuorum)
    {
        (string Name, Certainty Certainty)[] used =
        [
            ("the majority", ofQuorum == CountVerdict.NoQuorum ? Certainty.Confirmed : majority?.Certainty ?? Certainty.Confirmed),
            ("the quorum", ofQuorum == CountVerdict.Open ? Certainty.PleaseCheck : quorum.Certainty),
        ];
        var doubts = Array.FindAll(used, rule => rule.Certainty != Certainty.Confirmed);
        var state = Array.TrueForAll(doubts, rule => Gate.MayAffirm(rule.Certainty)) ? "Read by a language model" : "Not confirmed";
        return doubts is [] ? "" : $" [{state}: {Writing.List(doubts.Select(rule => rule.Name))}.]";
    }

    /// <summary>What follows a carried motion if its rule has conditions that no count tests.</summary>
    public static string MarkConditions(ResolvedDecision decision) =>
        string.Concat(
            from condition in decision.Untested
            where condition.Kind != ConditionKind.PossibleConsent
            select $" [Not checked: {condition.Text}{Excerpt.Cite(condition.Sources)}.]"
        );

    // A correction may mean that the clause is not the right one.
    public static string Cite(RuleRow rule) => rule.IsCorrected ? "" : Excerpt.Cite(rule.Sources);

    public string OnRule(RuleRow decision, CountReading reading, CountResult result, string cited)
    {
        if (reading.IsRanked)
            return "";
        // Of several readings with one result, the minutes need not choose.
        // Nor do they name a number that the winner of a tie did not reach.
        var fellShort = _tally.Candidates.Any(one => result.Elected.Contains(one.Name) && one.Votes < result.Needed);
        if (RowWording.Of(decision).Length != 1 || fellShort)
            return cited.Length > 0 ? $"The vote was taken under {cited[2..^1]}."
                : _tally.Candidates.IsEmpty && ShareOfEveryReading(decision) is { } share ? $"It needed {share}."
                : "";
        var number = result.Needed is { } needed && reading.Tests[0].Amount.IsShare ? $", that is {Figure(needed)}" : "";
        var ranking =
            _tally.Candidates.Count(one => one.Votes >= result.Needed) > _tally.Places && number.Length > 0 && result.Tied.IsEmpty
                ? " Of those who had enough, the most votes decided."
                : "";
        return $"{(_tally.Candidates.IsEmpty ? "It" : "A candidate")} {(reading.IsRejection ? "" : "needed ")}{RowWording.Of(reading, decision.Key.Body)}{number}{cited}.{ranking}";
    }

    // Readings often differ only in whom the share is taken of.
    private static string? ShareOfEveryReading(RuleRow decision) =>
        decision
            .Readings.Select(reading =>
                reading is { IsRejection: false, Tests: [{ Amount.IsShare: true } test] } && test.Amount != new Quantity(1, 1)
                    ? test.Required.InWords
                    : null
            )
            .Distinct()
            .ToList()
            is [var only]
            ? only
            : null;

    private string OnMotion(CountVerdict verdict, CountResult result)
    {
        var outcome = verdict == CountVerdict.NoQuorum ? "could not be decided" : $"was {verdict.ToString().ToLowerInvariant()}";
        var casting = verdict == result.Verdict && result.IsByCastingVote ? " on a casting vote" : "";
        return $"{subject}{Named} {outcome}{casting}{WithVotes}.";
    }

    private string OnElection(CountVerdict verdict, CountResult result)
    {
        string[] elected = verdict == CountVerdict.NoQuorum ? [] : [.. result.Elected];
        var (tied, outcome) = (Writing.List(result.Tied), $"{WereElected(elected)}.");
        return verdict switch
        {
            CountVerdict.Tied => $"{OnCandidates} {outcome} {tied} were tied.",
            CountVerdict.Elected when !result.Tied.IsEmpty =>
                $"{OnCandidates} The tie between {tied} was decided {form.BrokenTie!.Means}. {outcome}",
            _ => $"{OnCandidates} {outcome}{OnOpenPlaces(elected.Length)}",
        };
    }

    /// <summary>"25 for and 2 against"; empty without figures.</summary>
    public string Votes => Figures([("for", _tally.Yes), ("against", _tally.No), .. WithoutSide]);

    public string WithVotes => With(Votes);

    private (string, decimal?)[] WithoutSide => [("abstaining", Some(_tally.Abstain - form.Blank)), ("blank or spoilt", Some(form.Blank))];

    public string OnCandidates
    {
        get
        {
            var opening = Named.Length == 0 ? "The" : $"In the election{Named}, the";
            var totals = Writing.List(_tally.Candidates.OrderByDescending(c => c.Votes).Select(c => $"{c.Name} {Figure(c.Votes)}"));
            var ballots = _tally is { Places: > 1, Cast: > 1 } ? $" on {Ballots}" : "";
            return $"{opening} votes{ballots} were: {totals}{With(Figures([("against", Some(_tally.No)), .. WithoutSide]))}.";
        }
    }

    public string Ballots => _tally.Cast is > 1 and { } cast ? $"{Figure(cast)} ballots" : "votes";

    public string OnPostal => form.Postal > 0 ? $" Of the votes, {Figure(form.Postal)} came by post." : "";

    public string OnOpenPlaces(int filled) =>
        (_tally.Places - filled) switch
        {
            <= 0 => "",
            1 => $" {(filled == 0 ? "The" : "One")} place stays open.",
            var open => $" {Writing.Count(open, "place")} stay open.",
        };

    private static string WereElected(string[] names) => $"{Were(names is [] ? ["Nobody"] : names)} elected";

    /// <summary>"Ada was", or "Ada and Bo were" also for two who stand together.</summary>
    public static string Were(IReadOnlyList<string> names) =>
        $"{Writing.List(names)} {(names.Count > 1 || names.Any(name => name.Contains(" & ", StringComparison.Ordinal) || name.Contains(" and ", StringComparison.Ordinal)) ? "were" : "was")}";

    private static decimal? Some(decimal? votes) => votes > 0 ? votes : null;

    private static string Figures((string Side, decimal? Votes)[] sides) =>
        Writing.List(sides.Where(one => one.Votes is not null).Select(one => $"{Figure(one.Votes!.Value)} {one.Side}"));

    private static string With(string figures) => figures.Length == 0 ? "" : $", with {figures}";

    private string Named => string.IsNullOrWhiteSpace(form.Motion) ? "" : $" “{form.Motion.Trim()}”";
}
