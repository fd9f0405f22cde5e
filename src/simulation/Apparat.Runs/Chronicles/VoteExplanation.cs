using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>Why one named person voted as they did, in plain words.</summary>
internal sealed class VoteExplanation
{
    private const int MostMotives = 3;

    // A motive with less than this share of the strongest one's weight is not worth naming.
    private const double LeastShare = 0.05;

    // Below this chance of the vote that was cast, the text says that the draw had a part in it.
    private const double Likely = 0.75;

    private readonly TraceEntryWording _phrases;
    private readonly WeighedVote _weighed;

    internal VoteExplanation(TraceEntryWording phrases, TraceEntry vote, WeighedVote weighed) =>
        (_phrases, _weighed, Motion) = (phrases, weighed, phrases.Line(vote));

    /// <summary>The motion and its result.</summary>
    public ChronicleLine Motion { get; }

    /// <summary>The voter's name.</summary>
    public string Voter => _phrases.Name(_weighed.Voter);

    /// <summary>Whether they voted for the motion.</summary>
    public bool IsYes => _weighed.Draw < _weighed.ChanceOfYes;

    /// <summary>The vote, and up to three motives that weighed most.</summary>
    public string Text => string.Join(' ', Sentences());

    /// <summary>Why they did the deed that fixed their vote, as a sentence; empty if that is not known.</summary>
    internal string MotiveOfDeed { get; init; } = "";

    private IEnumerable<MotiveWeight> ByWeight => _weighed.Motives.OrderByDescending(motive => Math.Abs(motive.LogOdds));

    /// <summary>Explains every vote of a person in a run from <see cref="Histories.TellWithMotives"/>.</summary>
    public static ImmutableArray<VoteExplanation> Of(Trace trace, PersonId voter)
    {
        var phrases = new TraceEntryWording(trace);
        return
        [
            .. from vote in trace.Entries
            from weighed in vote.Roll?.Motives ?? []
            where weighed.Voter == voter
            select new VoteExplanation(phrases, vote, weighed),
        ];
    }

    /// <summary>The vote with all its motives and their weights.</summary>
    public JsonObject ToJson() =>
        new()
        {
            ["when"] = Motion.When,
            ["motion"] = Motion.Text,
            ["voter"] = Voter,
            ["is_yes"] = IsYes,
            ["text"] = Text,
            ["chance_of_yes"] = _weighed.ChanceOfYes,
            ["draw"] = _weighed.Draw,
            ["motives"] = new JsonArray([
                .. ByWeight.Select(motive => new JsonObject { ["reason"] = Say(motive), ["log_odds"] = motive.LogOdds }),
            ]),
        };

    private IEnumerable<string> Sentences()
    {
        yield return $"{Voter} voted {(IsYes ? "for" : "against")} it.";
        if (_weighed.IsGiven)
        {
            yield return $"That followed from {Say(_weighed.Motives[0])}. {MotiveOfDeed}".TrimEnd();
            yield break;
        }
        if (_weighed.Motives.IsEmpty)
            yield return "No motive weighed for it or against it.";
        var least = LeastShare * Math.Abs(ByWeight.FirstOrDefault()?.LogOdds ?? 0);
        var agrees = ByWeight
            .Take(MostMotives)
            .Where((motive, place) => place < 2 || Math.Abs(motive.LogOdds) >= least)
            .ToLookup(motive => (motive.LogOdds > 0) == IsYes, Say);
        if (agrees.Contains(true))
            yield return $"What weighed most for that: {string.Join(", then ", agrees[true].Distinct())}.";
        if (agrees.Contains(false))
            yield return $"Pulling the other way: {Writing.List(agrees[false].Distinct())}.";
        var chance = IsYes ? _weighed.ChanceOfYes : 1 - _weighed.ChanceOfYes;
        if (chance < Likely)
            yield return $"Luck had a part: the motives gave this vote a chance of {(chance < 0.01 ? "under 1" : Invariant($"{100 * chance:0}"))}%.";
    }

    // The model counts leaders as loyal to themselves.
    private string Say(MotiveWeight motive) =>
        motive.Reason.Parts.Any(part => _weighed.Voter.Equals(part.What)) ? "their own power" : _phrases.Say(motive.Reason);
}
