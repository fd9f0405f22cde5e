using Apparat.English;
using Apparat.Reviewing.Asking;
using static Apparat.ByLaws.Figures.RequiredCount;

namespace Apparat.Reviewing.Meetings;

/// <summary>Writes the result of a vote as the minutes record it.</summary>
internal sealed class VoteMinutesWriter(MeetingForm form, Forum forum)
{
    private readonly MeetingTally _tally = form.Tally;

    public string Write(CountVerdict verdict, MeetingRule decision, CountReading reading, CountResult result, string quorum)
    {
        var vote = _tally.Candidates.IsEmpty ? OnMotion(verdict, result) : OnElection(verdict, result);
        // A correction may mean that the clause is not the right one.
        decision = decision.IsCorrected ? decision with { Sources = [] } : decision;
        // Of several readings with one result, the minutes need not choose.
        var rule =
            RuleWords.Of(decision, forum).Length == 1
                ? $"It {(reading.IsRejection ? "" : "needed ")}{RuleWords.Of(reading, forum)}{(result.Needed is { } needed && reading.Tests[0].Amount.IsShare ? $", that is {Figure(needed)}" : "")}{decision.Cited}."
            : decision.Sources.IsEmpty ? ""
            : $"The vote was taken under {decision.Cited[2..^1]}.";
        return string.Join(' ', new[] { vote, verdict == CountVerdict.NoQuorum ? "" : rule, quorum }.Where(part => part.Length > 0));
    }

    /// <summary>What follows the sentences if they rest on a rule that nobody has confirmed, or on no test of the quorum.</summary>
    public static string Mark(MeetingRule? majority, MeetingRule quorum, CountVerdict ofQuorum)
    {
        string?[] doubts =
        [
            majority is { IsConfirmed: false } && ofQuorum != CountVerdict.NoQuorum ? "the majority" : null,
            quorum.IsConfirmed && ofQuorum != CountVerdict.Open ? null : "the quorum",
        ];
        return doubts is [null, null] ? "" : $" [Not confirmed: {Writing.List(doubts.OfType<string>())}.]";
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
