namespace Apparat.Training;

/// <summary>A sentence that opens a loophole.</summary>
/// <param name="Sentence">Its index.</param>
/// <param name="Kind">The loophole.</param>
/// <param name="IsWorst">Whether it is the worst weak point of its document.</param>
internal sealed record Mark(int Sentence, Loophole Kind, bool IsWorst);

/// <summary>A document in which every loophole is marked.</summary>
internal sealed record MarkedDocument(IReadOnlyList<SourceSentence> Sentences, DocumentReading Reading, RoleNames Names, Mark[] Marks)
{
    /// <summary>The invented sentences are dealt out to this many documents, so that those of one kind are not neighbours.</summary>
    private const int InventedDocuments = 20;

    /// <summary>An invented example counts this often, so that the many real sentences do not drown it.</summary>
    private const int Examples = 3;

    /// <summary>An example of what only looks like a loophole counts this often, since a marked sentence weighs more than another.</summary>
    private const int NearMisses = 20;

    private static readonly string[] NoKinds = ["none", "other", "silence"];

    /// <summary>The folder's documents for training that have a row in loopholes.tsv.</summary>
    public static List<MarkedDocument> In(DocumentFolder folder, TextWriter log)
    {
        var labels = LabelRow.InTable(Path.Combine(folder.Tables, "loopholes.tsv"));
        return folder.ReadForTraining<MarkedDocument>(
            labels.Contains,
            (name, document, own) =>
            {
                var quotations = new Quotations(document.Sources);
                var marks =
                    from row in labels[name]
                    from kind in KindsIn(row.Id, row.Place, own)
                    from sentence in quotations.Find(row.Quotes)
                    select new Mark(sentence, kind, IsWorst: row.Answer == "1");
                return new(document.Sources, document.Reading, document.ReadQuestions(null, default).Names, [.. marks]);
            },
            log
        );
    }

    /// <summary>The examples in FOLDER/invented-loopholes.tsv, if there is one.</summary>
    public static IEnumerable<MarkedDocument> InventedIn(string folder, TextWriter log) =>
        from file in Directory.GetFiles(folder, "invented-loopholes.tsv")
        let examples = File.ReadLines(file)
            .Skip(1)
            .SelectMany(line => Enumerable.Repeat(line, line.StartsWith("none", StringComparison.Ordinal) ? NearMisses : Examples))
        from rows in examples.Index().GroupBy(row => row.Index % InventedDocuments, row => row.Item.Split('\t'))
        let sentences = rows.Select(row => new SourceSentence(row[^1], [], null)).ToList()
        select new MarkedDocument(
            sentences,
            ByLawReader.Read(sentences, default),
            new("Board", "Members", "Chair"),
            [.. rows.SelectMany((row, index) => KindsIn(row[0], file, log).Select(kind => new Mark(index, kind, IsWorst: false)))]
        );

    public IEnumerable<Features> Describe()
    {
        var terms = new DocumentTerms(Sentences, Reading, Names, default);
        return terms.Passages.Select(passage =>
            LoopholeScorer.AddSigns(SentenceFeatures.SignsOf(passage, terms), passage, Reading.Tokens[passage.Index])
        );
    }

    public bool Has(Loophole kind, int sentence) => Array.Exists(Marks, mark => mark.Kind == kind && mark.Sentence == sentence);

    private static IEnumerable<Loophole> KindsIn(string cell, string place, TextWriter log)
    {
        var ids = cell.Split(' ');
        foreach (var unknown in ids.Except(LoopholeScorer.All.Select(kind => kind.Id())).Except(NoKinds))
            log.WriteLine($"{place}: there is no loophole \"{unknown}\". The kinds are in corpus/loopholes.md.");
        return LoopholeScorer.All.Where(kind => ids.Contains(kind.Id()));
    }
}
