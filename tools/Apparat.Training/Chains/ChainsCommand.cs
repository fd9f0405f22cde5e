namespace Apparat.Training.Chains;

/// <summary>Trains the finder of clauses and its answers, saves them, and prints how well they do on documents that they have not seen.</summary>
internal static class ChainsCommand
{
    public static int Run(string[] args, TextWriter output, TextWriter log) => TrainCommand.RunWith(Train, args, output, log);

    public static void Train(string weights, DocumentFolder[] folders, TextWriter output, TextWriter log)
    {
        var documents = folders.SelectMany(folder => LabelledChain.In(folder, log)).ToList();
        if (documents.Count < TrainCommand.LeastDocuments)
            throw new InputException(
                $"Training needs at least {TrainCommand.LeastDocuments} documents in {LabelledChain.Table}, and found {documents.Count}."
            );
        var trainer = new ChainTrainer(
            documents,
            [.. folders.SelectMany(folder => TypedChains.In(folder.Tables, log).Concat(InventedClauses.In(folder.Tables, log)))],
            new(10)
        );
        WeightSet.Chains.Save(weights, trainer.Train().Write, folders, documents.Count);
        output.WriteLine($"Cross-validation on {documents.Count} documents: how many have each answer, seem to, and rightly seem to.");
        output.WriteLine($"{"", -22}{"have", 6}{"seem", 6}{"right", 6}");
        foreach (var topic in trainer.HeldOut.GroupBy(one => one.Topic).OrderBy(topic => topic.Key))
        foreach (var answer in ClauseScores.AnswersOn(topic.Key))
        {
            var (have, seem) = (topic.Count(one => one.Label.Answers[0] == answer), topic.Where(one => one.Given == answer).ToList());
            output.WriteLine(
                $"{$"{topic.Key}: {ClauseMenu.WordFor(answer)}", -22}{have, 6}{seem.Count, 6}{seem.Count(one => one.Label.Answers.Contains(answer)), 6}"
            );
        }
    }
}
