using System.Text.Json.Nodes;
using Apparat.Training.Duties;

namespace Apparat.Training.Scoring;

/// <summary>How well the whole product does on the documents of a folder.</summary>
/// <param name="Folder">The folder.</param>
/// <param name="Documents">How many were scored.</param>
/// <param name="Unread">How many of those Apparat refused. They give no right answer.</param>
/// <param name="Page">The measures of the page of rules.</param>
/// <param name="Asked">Those of members' questions.</param>
/// <param name="Points">Those of the points that a review shows.</param>
/// <param name="Steps">Those of the steps of a vote.</param>
/// <param name="Chain">Those of the chain of choosers.</param>
internal sealed record FolderScore(
    DocumentFolder Folder,
    int Documents,
    int Unread,
    Share[] Page,
    Share[] Asked,
    Share[] Points,
    Share[] Steps,
    Share[] Chain
)
{
    /// <summary>With readings, each document has the answers that are saved beside it, such as a language model's.</summary>
    public static FolderScore Measure(DocumentFolder folder, TextWriter log, bool withReadings = false)
    {
        var (labels, asked, duties) = (LabelRow.In(folder.Tables), AskedMeasures.ReadRows(folder), LabelledProcedures.ReadRows(folder));
        var chains = Chains.LabelledChain.ReadRows(folder);
        var judged = Cores.Map(
            folder.ListForScoring(name => labels.Contains(name) || asked.Contains(name) || duties.Contains(name) || chains.Contains(name)),
            Judge,
            log
        );
        if (judged.Count == 0)
            throw new InputException($"{folder.Docs} has no document to score. Fetch the test part, or add labels in gold or asked.tsv.");
        return new(
            folder,
            judged.Count,
            judged.Count(one => !one.IsRead),
            Share.Tally(PageMeasures.Names, judged.SelectMany(one => one.Page)),
            Share.Tally(AskedMeasures.Names, judged.SelectMany(one => one.Asked)),
            Share.Tally(PointMeasures.Names, judged.SelectMany(one => one.Points)),
            Share.Tally(StepMeasures.Names, judged.SelectMany(one => one.Steps)),
            Share.Tally(ChainMeasures.Names, judged.SelectMany(one => one.Chain))
        );

        (bool IsRead, Outcome[] Page, Outcome[] Asked, Outcome[] Points, Outcome[] Steps, Outcome[] Chain) Judge(
            string file,
            TextWriter own
        )
        {
            var (name, draft) = (Path.GetFileNameWithoutExtension(file), Draft(file, withReadings, own));
            return (
                draft is not null,
                [.. PageMeasures.Judge(draft, labels[name])],
                [.. AskedMeasures.Judge(draft, asked[name])],
                [.. PointMeasures.Judge(draft, labels[name])],
                draft is null || !duties.Contains(name) ? [] : [.. StepMeasures.Judge(LabelledProcedures.Of(draft, duties[name], own))],
                [.. ChainMeasures.Judge(draft, chains[name])]
            );
        }
    }

    public void Write(TextWriter output)
    {
        var part = Folder.Listed.Count > 0 ? $" of the {Folder.Listed.Count(listed => listed.IsTest)} in the test part" : "";
        output.WriteLine($"{Folder.Location}: {Documents} documents{part}, {Unread} unreadable");
        foreach (
            var (title, shares) in new[]
            {
                ("The page of rules", Page),
                ("Members' questions", Asked),
                ("The review", Points),
                ("The steps", Steps),
                ("The chain", Chain),
            }
        )
        {
            if (Array.TrueForAll(shares, share => share.Of == 0))
                continue;
            output.WriteLine($"  {title}");
            foreach (var share in shares)
                output.WriteLine(
                    $"    {share.Name, -14}{(share.Percent is { } percent ? $"{percent:F1}%" : "-"), 6}  {share.Count} of {share.Of}"
                );
        }
    }

    public JsonObject ToJson() =>
        new()
        {
            ["folder"] = Folder.Location,
            ["documents"] = Documents,
            ["unread"] = Unread,
            ["page"] = ToJson(Page),
            ["asked"] = ToJson(Asked),
            ["points"] = ToJson(Points),
            ["steps"] = ToJson(Steps),
            ["chain"] = ToJson(Chain),
        };

    private static JsonObject ToJson(Share[] shares) =>
        new(
            shares.ToDictionary(
                share => share.Name,
                JsonNode? (share) =>
                    new JsonObject
                    {
                        ["percent"] = share.Percent,
                        ["count"] = share.Count,
                        ["of"] = share.Of,
                    }
            )
        );

    private static ScenarioDraft? Draft(string file, bool withReading, TextWriter log)
    {
        try
        {
            if (withReading)
                return ByLawDocument.Open([file], new() { Today = DocumentFolder.Today, Law = ImportChoices.NoLaw }).Draft;
            return Import.Draft(Import.Read(File.ReadAllBytes(file), file), new(DocumentFolder.Today) { Law = ImportChoices.NoLaw });
        }
        catch (DocumentException e)
        {
            log.WriteLine($"Scored as unanswered: {e.Message}");
            return null;
        }
    }
}
