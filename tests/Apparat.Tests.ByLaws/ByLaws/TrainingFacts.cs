using Apparat.Training;
using Apparat.Training.Scoring;
using Apparat.Training.Stamps;

namespace Apparat.Tests.ByLaws;

public sealed class TrainingFacts : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("apparat-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    // No real by-laws call a quorum a "huddle", so only training can teach it.
    private static string[] Rules(int quorum) =>
        [
            "The Board shall be elected by the members.",
            $"A huddle takes {quorum} members.",
            $"The club owns {quorum + 30} boats for its members.",
        ];

    private void Write(int documents, bool asFingerprints = false)
    {
        var (docs, gold) = (Directory.CreateDirectory($"{_folder}/docs"), Directory.CreateDirectory($"{_folder}/gold"));
        File.WriteAllText($"{_folder}/labels.tsv", "document\tid\tanswer\tquote\r\n");
        for (var n = 3; n < 3 + documents; n++)
        {
            File.WriteAllText($"{docs}/{n}.txt", string.Join("\n\n", Rules(n)));
            if (asFingerprints)
                File.AppendAllText($"{_folder}/labels.tsv", $"{n}\tmembers_quorum\t{n}\t{Quotations.FingerprintOf(Rules(n)[1])}\r\n");
            else
                File.WriteAllText($"{gold}/{n}.tsv", $"id\tanswer\tquote\nmembers_quorum\t{n}\thuddle takes {n} members\n");
        }
    }

    private (int Code, string Said) Train(string name)
    {
        using var said = new StringWriter();
        return (TrainCommand.Run([$"{_folder}/{name}", _folder], said, said), said.ToString());
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void It_learns_a_new_wording_and_gives_the_same_weights_from_either_form_of_labels()
    {
        Write(20);
        Assert.Matches(@"members_quorum +20 +100\.0", Train("first.gz").Said);
        Directory.Delete($"{_folder}/gold", recursive: true);
        Write(20, asFingerprints: true);
        Assert.Equal(0, Train("second.gz").Code);
        Assert.Equal(File.ReadAllBytes($"{_folder}/first.gz"), File.ReadAllBytes($"{_folder}/second.gz"));

        SourceSentence[] unseen = [.. Rules(77).Select(text => new SourceSentence(text, []))];
        var page = QuestionReader.Read(
            ReaderModel.Read(File.OpenRead($"{_folder}/first.gz")),
            unseen,
            ByLawReader.Read(unseen),
            null,
            default
        );
        Assert.Equal("77", page.Answers.Single(a => a.Question.Id == "members_quorum").Best.Answer.Text);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void It_learns_which_sentence_opens_a_loophole_and_how_grave_that_is()
    {
        Write(20);
        var rows = Enumerable.Range(3, 20).Select(n => $"{n}\thandful\t1\t{Quotations.FingerprintOf(Rules(n)[1])}");
        File.WriteAllLines($"{_folder}/loopholes.tsv", rows.Prepend("document\tkind\trank\tquote"));
        using var said = new StringWriter();

        Assert.Equal(0, LoopholesCommand.Run([$"{_folder}/loopholes.gz", _folder], said, said));

        Assert.Contains("among the first 1 in 20 documents", said.ToString(), StringComparison.Ordinal);
        using var file = File.OpenRead($"{_folder}/loopholes.gz");
        Assert.Equal(21.0 / 25, LoopholeSentenceModel.Read(file).Gravities[(int)Loophole.Handful]);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void One_command_trains_on_the_train_part_and_scores_the_new_weights_on_the_test_part()
    {
        Write(23);
        WriteTable("sources.tsv", n => $"{n}.txt\tclub/site\trules.txt\tabc\t{(n < 6 ? "test" : "train")}");
        WriteTable("asked.tsv", n => $"{n}\tHow many boats does the club own?\t{n + 30}\towns {n + 30} boats");
        WriteTable("loopholes.tsv", n => $"{n}\thandful\t1\t{Quotations.FingerprintOf(Rules(n)[1])}");
        WriteTable("chains.tsv", n => $"{n}\tchooser\tmembers\t{Quotations.FingerprintOf(Rules(n)[0])}");
        WriteTable("procedures.tsv", n => $"{n}\tmembers\tquorum\t{Quotations.FingerprintOf(Rules(n)[1])}");
        var target = $"{_folder}/new";
        using StringWriter said = new(),
            again = new(),
            builtIn = new();

        Assert.Equal(0, AllCommand.Run([_folder, "--offline", "--out", target], said, TextWriter.Null));

        Assert.All(WeightSet.All, set => Assert.Equal(20, Stamp.ReadBeside(set.Locate(target)).Documents));
        Assert.Matches("Quorum +20 +20 +20", said.ToString());
        ScoringCommand.Run([_folder, "--weights", target], again, again);
        ScoringCommand.Run([_folder], builtIn, builtIn);
        Assert.EndsWith(again.ToString(), said.ToString(), StringComparison.Ordinal);
        Assert.Matches(@"rules\s+right +100\.0% +3 of 3", again.ToString());
        Assert.Matches(@"rules\s+right +0\.0% +0 of 3", builtIn.ToString());

        // The model of procedures fits the new reader, and not the built-in one.
        Assert.NotNull(Stamp.FindMisfit(WeightSet.Procedures, WeightSet.Procedures.Locate(target), _folder));
        using var weights = new OtherWeights();
        weights.UseAllIn(target);
        Assert.All(WeightSet.All, set => Assert.Null(Stamp.FindMisfit(set, set.Locate(target), _folder)));

        void WriteTable(string name, Func<int, string> row) =>
            File.WriteAllLines($"{_folder}/{name}", Enumerable.Range(3, 23).Select(row).Prepend("heading"));
    }

    [Fact]
    public void A_misspelt_loophole_is_named()
    {
        Write(1);
        File.WriteAllLines($"{_folder}/loopholes.tsv", ["document\tkind\trank\tquote", "3\tother\t1", "3\thandfull\t2"]);
        using var said = new StringWriter();

        LoopholesCommand.Run([$"{_folder}/loopholes.gz", _folder], said, said);

        Assert.StartsWith($"{_folder}/loopholes.tsv:3: there is no loophole \"handfull\".", said.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_bad_label_is_named_and_too_few_documents_are_refused()
    {
        Write(2);
        File.AppendAllText($"{_folder}/gold/3.tsv", "board_term\tlong\n");
        var (code, said) = Train("weights.gz");
        Assert.Equal(2, code);
        Assert.Contains("3.tsv:3: \"long\" is no answer to board_term.", said, StringComparison.Ordinal);
        Assert.Contains("at least 10 documents with labels, and found 2", said, StringComparison.Ordinal);
    }
}
