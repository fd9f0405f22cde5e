using Apparat.English;
using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.Rulebooks;

/// <summary>Writes the result of a vote as the minutes record it.</summary>
internal sealed class VoteMinutesWriter(MeetingForm form, string body)
{
    private readonly MeetingTally _tally = form.Tally;

    public string Write(CountVerdict verdict, RuleRow decision, CountReading reading, CountResult result, string quorum)
    {
        var vote = _tally.Candidates.IsEmpty ? OnMotion(verdict, result) : OnElection(verdict, result);
        var rule = verdict == CountVerdict.NoQuorum ? "" : OnRule(decision, reading, result);
        return string.Join(' ', new[] { vote, rule, quorum }.Where(part => part.Length > 0));
    }

    /// <summary>What follows the sentences if they rest on a rule that nobody has confirmed, or on no test of the quorum.</summary>
    public static string Mark(RuleRow? majority, RuleRow quorum, CountVerdict ofQuorum)
    {
        string?[] doubts =
        [
            majority is { IsConfirmed: false } && ofQuorum != CountVerdict.NoQuorum ? "the majority" : null,
            quorum.IsConfirmed && ofQuorum != CountVerdict.Open ? null : "the quorum",
        ];
        return doubts is [null, null] ? "" : $" [Not confirmed: {Writing.List(doubts.OfType<string>())}.]";
    }

    /// <summary>What follows a carried motion if its rule has conditions that no count tests.</summary>
    public static string MarkConditions(ResolvedDecision decision) =>
        string.Concat(
            from condition in decision.Untested
            where condition.Kind != ConditionKind.PossibleConsent
            select $" [Not checked: {condition.Text}{Excerpt.Cite(condition.Sources)}.]"
        );

    private string OnRule(RuleRow decision, CountReading reading, CountResult result)
    {
        // A correction may mean that the clause is not the right one.
        var cited = decision.IsCorrected ? "" : Excerpt.Cite(decision.Sources);
        // Of several readings with one result, the minutes need not choose.
        if (RowWording.Of(decision).Length != 1)
            return cited.Length == 0 ? "" : $"The vote was taken under {cited[2..^1]}.";
        var number = result.Needed is { } needed && reading.Tests[0].Amount.IsShare ? $", that is {Figure(needed)}" : "";
        return $"It {(reading.IsRejection ? "" : "needed ")}{RowWording.Of(reading, body)}{number}{cited}.";
    }

    private string OnMotion(CountVerdict verdict, CountResult result)
    {
        var outcome = verdict == CountVerdict.NoQuorum ? "could not be decided" : $"was {verdict.ToString().ToLowerInvariant()}";
        var casting =
            verdict is CountVerdict.Carried or CountVerdict.Lost
            && form.CastingVote is not null
            && _tally.Yes == _tally.No
            && result.Needed <= _tally.Yes + 1
                ? " on a casting vote"
                : "";
        string?[] votes =
        [
            _tally.Yes is { } yes ? $"{Figure(yes)} for" : null,
            _tally.No is { } no ? $"{Figure(no)} against" : null,
            _tally.Abstain is > 0 and var abstain ? $"{Figure(abstain)} abstaining" : null,
        ];
        return $"The motion{Named} {outcome}{casting}, with {Writing.List(votes.OfType<string>())}.";
    }

    private string OnElection(CountVerdict verdict, CountResult result)
    {
        var totals = Writing.List(_tally.Candidates.OrderByDescending(c => c.Votes).Select(c => $"{c.Name} {Figure(c.Votes)}"));
        var elected =
            result.Elected.IsEmpty || verdict == CountVerdict.NoQuorum
                ? "Nobody was"
                : $"{Writing.List(result.Elected)} {(result.Elected.Length == 1 ? "was" : "were")}";
        return $"In the election{Named}, the votes were: {totals}. {elected} elected.{(verdict == CountVerdict.Tied ? $" {Writing.List(result.Tied)} were tied." : "")}";
    }

    private string Named => string.IsNullOrWhiteSpace(form.Motion) ? "" : $" “{form.Motion.Trim()}”";
}
