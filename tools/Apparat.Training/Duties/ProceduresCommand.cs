using System.IO.Compression;

namespace Apparat.Training.Duties;

/// <summary>Trains the <see cref="DutyReader"/>, saves its weights, and prints how it does on documents that it has not seen.</summary>
internal static class ProceduresCommand
{
    private static readonly Folds Folds = new(5);

    private static readonly int[][] Families =
    [
        [.. Enumerable.Range(0, DutyOdds.Width)],
        [(int)ProcedureScope.Remove, (int)ProcedureScope.Expel],
        [(int)ProcedureScope.Annual, (int)ProcedureScope.Special, (int)ProcedureScope.Regular],
        [(int)ProcedureScope.BoardRegular, (int)ProcedureScope.BoardSpecial],
        [.. Enumerable.Range((int)ProcedureScope.Annual, DutyOdds.Scopes - (int)ProcedureScope.Annual)],
        Columns(Duty.HandIn, Duty.Notice, Duty.Warn),
        Columns(Duty.Before, Duty.After),
    ];

    public static int Run(string[] args, TextWriter output, TextWriter log) => TrainCommand.RunWith(Train, args, output, log);

    public static void Train(string file, DocumentFolder[] folders, TextWriter output, TextWriter log)
    {
        var documents = folders.SelectMany(folder => LabelledProcedures.In(folder, log)).ToList();
        if (documents.Count < TrainCommand.LeastDocuments)
            throw new InputException(
                $"Training needs at least {TrainCommand.LeastDocuments} documents in {LabelledProcedures.Table}, and found {documents.Count}."
            );

        var (weights, heldOut) = Learn([.. documents, .. folders.SelectMany(folder => LabelledProcedures.InventedIn(folder.Tables, log))]);
        WeightSet.Procedures.Save(file, Write, folders, documents.Count);
        output.WriteLine($"Cross-validation on {documents.Count} documents: how many sentences have each label, seem to, and do both.");
        var sentences = documents
            .SelectMany(
                (document, d) =>
                    document.Rules.All.Zip(heldOut[d], (sentence, scores) =>
                        (Labels: document.Labels[sentence], Odds: new DutyOdds(scores).All)
                    )
            )
            .ToList();
        foreach (var (column, name) in Enum.GetNames<ProcedureScope>().Concat(Enum.GetNames<Duty>()).Index())
        {
            var have = sentences.FindAll(one => one.Labels.Any(label => label.Has(column)));
            output.WriteLine(
                $"{name, -14}{have.Count, 6}{sentences.Count(one => one.Odds[column] >= DutyReader.Likely), 6}{have.Count(one => one.Odds[column] >= DutyReader.Likely), 6}"
            );
        }

        void Write(Stream stream)
        {
            using var packed = new BinaryWriter(new GZipStream(stream, CompressionLevel.SmallestSize));
            weights.Write(packed);
        }
    }

    private static (Weights Weights, ILookup<int, double[]> HeldOut) Learn(List<LabelledProcedures> documents)
    {
        var learner = new Ranker(new(Passes: 3, Rate: 0.06f, Damping: 0.1f), DutyOdds.Width, Families);
        foreach (var (d, (rules, labels)) in documents.Index())
            learner.Add(
                d,
                rules.All.Select(new DutyFeatures(rules).Of),
                isKnown: _ => true,
                (column, at) => labels[rules.All[at]].Any(label => label.Has(column))
            );
        // Leaving out small weights makes the file a third of the size, and costs under a point of the F score.
        return learner.Learn(Folds, leastWeight: 0.375, grain: 32);
    }

    private static int[] Columns(params Duty[] duties) => Array.ConvertAll(duties, duty => DutyOdds.Scopes + (int)duty);
}
