using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>--why</c> prints, in a game and in a chronicle.</summary>
internal static class VoteExplanationOutput
{
    public static string Text(IEnumerable<VoteExplanation> votes) =>
        string.Concat(votes.Select(vote => $"{vote.Motion.When}. {vote.Motion.Text}\n  {vote.Text}\n"))
        + "These are the model's motives, not evidence about a real person.\n";

    public static JsonObject AddTo(JsonObject output, IEnumerable<VoteExplanation> votes)
    {
        output["why"] = JsonArrays.Of(votes, vote => vote.ToJson());
        return output;
    }
}
