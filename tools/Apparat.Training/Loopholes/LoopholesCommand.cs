namespace Apparat.Training;

/// <summary>Trains the model of loopholes, saves it, and prints how well it does on documents that it has not seen.</summary>
internal static class LoopholesCommand
{
    /// <summary>Smaller weights are left out, and the others rounded to quarters. That keeps the file small at little cost.</summary>
    private const double LeastWeight = 0.375;

    private const int Grain = 32;

    private const double Likely = 0.3;

    private static readonly Loophole[][] Families =
    [
        [.. LoopholeScorer.All],
        [Loophole.Expelling, Loophole.Suspending, Loophole.Standing, Loophole.Removing],
        [Loophole.Purging, Loophole.Removing, Loophole.Blocking],
        [Loophole.Appointing, Loophole.Successor],
        [Loophole.Nominators, Loophole.Vetting, Loophole.Running, Loophole.Procedure],
        [Loophole.Amending, Loophole.Provisional, Loophole.Rulemaking, Loophole.Gatekeeping],
        [Loophole.Admitting, Loophole.Criteria, Loophole.Standing],
    ];

    public static int Run(string[] args, TextWriter output, TextWriter log) => TrainCommand.RunWith(Train, args, output, log);

    public static void Train(string weights, DocumentFolder[] folders, TextWriter output, TextWriter log)
    {
        var documents = folders.SelectMany(folder => MarkedDocument.In(folder, log)).ToList();
        if (documents.Count < TrainCommand.LeastDocuments)
            throw new InputException(
                $"Training needs at least {TrainCommand.LeastDocuments} documents in loopholes.tsv, and found {documents.Count}."
            );

        var (model, heldOut) = Learn(documents, folders.SelectMany(folder => MarkedDocument.InventedIn(folder.Tables, log)), new(10));
        WeightSet.Loopholes.Save(weights, model.Write, folders, documents.Count);
        WriteScores(
            [.. documents.Select((document, d) => (document, LoopholeScorer.Read([.. heldOut[d]], model.Gravities).ToArray()))],
            output
        );
    }

    /// <summary>The model, and for each document the scores of a model that never saw it.</summary>
    private static (LoopholeSentenceModel Model, ILookup<int, double[]> HeldOut) Learn(
        List<MarkedDocument> documents,
        IEnumerable<MarkedDocument> invented,
        Folds folds
    )
    {
        var families = Array.ConvertAll(Families, family => Array.ConvertAll(family, kind => (int)kind));
        var learner = new Ranker(new(Passes: 4, Rate: 0.1f, Damping: 0.1f), LoopholeScorer.All.Length, families);
        foreach (var (d, document) in documents.Concat(invented).Index())
            learner.Add(d, document.Describe(), isKnown: _ => true, (kind, sentence) => document.Has((Loophole)kind, sentence));
        var (weights, heldOut) = learner.Learn(folds, LeastWeight, Grain);
        return (new(weights, [.. LoopholeScorer.All.Select(kind => GravityOf(kind, documents))]), heldOut);
    }

    // Five more documents, in one of which it is the worst, keep a rare kind near the average.
    private static double GravityOf(Loophole kind, List<MarkedDocument> documents) =>
        (documents.Count(d => d.Marks.Any(m => m.Kind == kind && m.IsWorst)) + 1.0)
        / (documents.Count(d => d.Marks.Any(m => m.Kind == kind)) + 5);

    private static void WriteScores(List<(MarkedDocument Document, LoopholeReading[] Read)> all, TextWriter output)
    {
        output.WriteLine(
            $"Cross-validation on {all.Count} documents: how many have each loophole, seem to, and have it where they seem to."
        );
        output.WriteLine($"{"", -14}{"have", 6}{"seem", 6}{"right", 6}");
        foreach (var kind in LoopholeScorer.All)
        {
            var have = all.Count(one => one.Document.Marks.Any(mark => mark.Kind == kind));
            var seem = all.FindAll(one => one.Read[(int)kind].Probability >= Likely);
            var right = seem.Count(one => one.Read[(int)kind].Sentences.Any(sentence => one.Document.Has(kind, sentence)));
            output.WriteLine($"{kind.Id(), -14}{have, 6}{seem.Count, 6}{right, 6}");
        }
        foreach (var first in new[] { 1, 3, 5, 8 })
        {
            var found = all.Count(one =>
                one.Read.OrderByDescending(read => read.Weight)
                    .Take(first)
                    .SelectMany(read => read.Sentences)
                    .Any(sentence => one.Document.Marks.Any(mark => mark.IsWorst && mark.Sentence == sentence))
            );
            output.WriteLine($"The worst weak point is among the first {first} in {found} documents.");
        }
    }
}
