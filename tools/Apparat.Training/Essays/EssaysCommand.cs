namespace Apparat.Training.Essays;

/// <summary>Trains the judge of the essay check, saves its weights, and prints how well it does on essays that it has not seen.</summary>
internal static class EssaysCommand
{
    private const int HeldOutEvery = 4;

    public static int Run(string[] args, TextWriter output, TextWriter log)
    {
        if (
            args is not [var folder, var scenario, var table, .. var texts]
            || !Directory.Exists(folder)
            || !texts.Append(table).All(File.Exists)
        )
        {
            log.WriteLine(
                "Name the folder for the weights, the scenario, the table of labelled essays and real texts: essays FOLDER SCENARIO essays.tsv TEXT..."
            );
            return 2;
        }
        var finder = Claims.Load(scenario).Finder;
        var essays = LabelledEssay.In(table);
        var prose = texts.SelectMany(text => LabelledEssay.OfProse(text, finder)).ToList();
        JudgeTrainer.Train(finder, [.. essays.Except(HeldOut(essays))], [.. prose.Except(HeldOut(prose))]);
        output.WriteLine("Marks of the essays and real paragraphs that were held out, in % of the sentences with each label:");
        var read = JudgeTrainer
            .Read(finder, HeldOut(essays))
            .Concat(JudgeTrainer.Read(finder, HeldOut(prose)).Select(s => s with { Label = "real" }));
        foreach (var label in read.GroupBy(s => s.Label, s => MarkedSentence.Of(s.Text, s.Checked).Mark))
        {
            var shares = Enum.GetValues<SentenceMark>()
                .Select(mark => $"{MarkedEssay.Word(mark)} {100.0 * label.Count(m => m == mark) / label.Count(), 4:F1}");
            output.WriteLine($"{label.Key, -9} {string.Join("  ", shares)}");
        }

        JudgeTrainer.Train(finder, essays, prose);
        File.WriteAllLines(Path.Combine(folder, "error.tsv"), finder.Judge.Lines());
        return 0;
    }

    private static IEnumerable<LabelledEssay> HeldOut(List<LabelledEssay> all) => all.Where((_, at) => at % HeldOutEvery == 0);
}
