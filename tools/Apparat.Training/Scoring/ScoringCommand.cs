using System.Text.Json.Nodes;

namespace Apparat.Training.Scoring;

/// <summary>Prints how well Apparat reads labelled documents. It gives totals only, so that nobody adapts the code to a test document.</summary>
internal static class ScoringCommand
{
    public const string Usage = "score FOLDER... [--weights WEIGHTS] [--readings] [--json] [--page FILE]";

    public static int Run(string[] args, TextWriter output, TextWriter log) =>
        InputException.Report(log, () => Run(new Arguments(args, Usage), output, log));

    private static int Run(Arguments arguments, TextWriter output, TextWriter log)
    {
        var folders = arguments.Folders.ConvertAll(DocumentFolder.Open);
        using var weights = new OtherWeights();
        if (arguments["--weights"] is { } other)
            weights.UseAllIn(other);

        var withReadings = arguments.Has("--readings");
        var scores = Measure(withReadings);
        if (arguments["--page"] is { } page)
            AccuracyPage.Update(page, withReadings ? [Measure(withReadings: false), scores] : [scores]);
        if (arguments.Has("--json"))
            output.WriteLine(new JsonArray([.. scores.Select(score => score.ToJson())]));
        else
            scores.ForEach(score => score.Write(output));
        return 0;

        List<FolderScore> Measure(bool withReadings) => folders.ConvertAll(folder => FolderScore.Measure(folder, log, withReadings));
    }
}
