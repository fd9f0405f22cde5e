using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>recount</c>: the votes of a shipped case, counted again without the new members. It saves nothing.</summary>
internal static class RecountTool
{
    private const int MostVotes = 14;
    private const int MostInFull = 3;
    private const int MostNames = 15;

    public static JsonObject Run(ToolArguments call, ToolCallProgress work)
    {
        work.Report(0);
        var recount = Recount.Load(LoadedScenario.FolderOf(call.Text("case")!), work.Cancel);
        var answer = recount.Count(NewcomersOf(recount, call));
        var (recounted, report) = (answer.Recounted, answer.Report);
        var words = call.Text("vote")?.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var votes = words is null ? [.. recounted.Shown] : recounted.Votes.Where(v => words.All(word => Mentions(v.Vote, word))).ToList();
        if (votes is [])
            throw call.Wrong("vote", "no vote has all these words in its date or name. Leave it out to see the names.");
        var shown = votes.Take(words is null ? MostVotes : MostInFull).ToList();
        return new()
        {
            ["question"] = report.Title,
            ["answer"] = words is null ? string.Join(' ', report.Lead) : $"New members are those {RecountWording.Of(recounted.Newcomers)}.",
            ["votes"] = JsonArrays.Of(shown, vote => Show(vote, words is null ? null : recount)),
            ["next"] =
                shown.Count < (words is null ? recounted.Votes.Length : votes.Count)
                    ? $"These are {shown.Count} of {(words is null ? recounted.Votes.Length : votes.Count)} votes. Name others with vote."
                    : null,
            ["assumptions"] = JsonArrays.Of(
                report
                    .Sections.Where(section => section.Id == "recount-limits")
                    .SelectMany(section => section.Blocks)
                    .OfType<Items>()
                    .SelectMany(list => list.Texts)
                    .Concat(report.Colophon)
                    .Prepend("The worst case counts only the old members, and takes all who had left to oppose the winner."),
                text => text
            ),
        };
    }

    private static bool Mentions(Vote vote, string word) =>
        $"{RecountTables.Title(vote)} {vote.Description} {vote.Roster.Body}".Contains(word, StringComparison.OrdinalIgnoreCase);

    private static NewMemberCriterion NewcomersOf(Recount recount, ToolArguments call)
    {
        try
        {
            return call.Text("appointed_by") is { } name ? NewMemberCriterion.By(recount.Record, [name]) : recount.UsualNewcomers;
        }
        catch (VoteChoiceException e)
        {
            throw call.Wrong("appointed_by", e.Message);
        }
    }

    private static JsonObject Show(RecountedVote vote, Recount? inFull)
    {
        var shown = new JsonObject
        {
            ["vote"] = RecountTables.Title(vote.Vote),
            ["body"] = vote.Vote.Roster.Body,
            ["result"] = RecountWording.Result(vote),
            ["old"] = RecountWording.Score(vote.Old),
            ["new"] = RecountWording.Score(vote.New),
            ["verdict"] = RecountWording.Of(vote.Verdict),
            ["had_left"] = vote.HadLeft,
            ["worst_case"] = RecountWording.Result(vote.WorstCase),
        };
        if (inFull is null)
            return shown;
        shown["in_words"] = string.Join(' ', RecountWording.Sentences(vote));
        foreach (var side in vote.Vote.Stances.GroupBy(stance => stance.Side).Where(side => side.Count() <= MostNames))
            shown[RecountWording.Word(side.Key)] = string.Join(
                ", ",
                side.Select(s => s.Seat.Member.Name + (s.Basis == SideEvidenceKind.Presumed ? " (presumed)" : ""))
            );
        shown["note"] = vote.Vote.Note;
        shown["source"] = inFull.Scenario is { } scenario
            ? new FactCitationWording(scenario, inFull: true).Sources(vote.Vote.Source.Split(';', StringSplitOptions.TrimEntries))
            : vote.Vote.Source;
        return shown;
    }
}
