namespace Apparat.Files;

/// <summary>The rules before and after a proposal, and the parts of it that could not be placed.</summary>
internal sealed record RuleVersions(Document Current, Document Proposed, IReadOnlyList<(string Text, string Problem)> Unplaced)
{
    public bool IsRedline { get; init; }

    public bool IsResolution { get; init; }

    /// <summary>The paragraphs of recitals and reasons.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>Null unless a redline came with the current rules.</summary>
    public RedlineBase? Base { get; init; }
}

/// <summary>The whole rules as a redline has them once its marked changes are rejected. They should be the current rules.</summary>
/// <param name="Rules">Their text.</param>
/// <param name="MarksNewWords">False if the redline only crosses out words, so that its new words are still in that text.</param>
internal sealed record RedlineBase(Document Rules, bool MarksNewWords);

/// <summary>Finds out which form a proposal has, and makes two whole documents of it.</summary>
internal sealed class ProposalReader(IDocumentPrograms? programs, IProgress<double>? progress, CancellationToken cancel)
{
    private readonly List<(string Text, string Problem)> unplaced = [];
    private readonly List<string> notices = [];
    private readonly List<string> leftOut = [];
    private double shareOfAFile;
    private int filesRead;

    /// <exception cref="DocumentException">A file cannot be read, or the proposal does not give both versions.</exception>
    public RuleVersions Read(IReadOnlyList<DocumentSource> currentFiles, IReadOnlyList<DocumentSource> proposedFiles)
    {
        shareOfAFile = 1.0 / (proposedFiles.Count + (currentFiles.Count > 0 ? currentFiles.Count : proposedFiles.Count));
        var current = currentFiles.Select(file => Outline(file, MarkedVersion.Accepted)).ToList();
        var currentLines = current.SelectMany(outline => outline.Source.Lines).Select(line => line.Text).ToHashSet();
        var files = proposedFiles.Select(file => new ProposalFile(file, Outline(file, MarkedVersion.Accepted), cancel)).ToList();
        files.ForEach(file => UnreadForms.Refuse(file.Outline.Source, currentLines));
        if (current is [])
            return ReadAlone(files);

        var extent = new ProposalExtent(current);
        var resolutions = files.FindAll(file => extent.IsResolution(file.Resolution, file.Outline) && !file.ReplacesAll);
        var texts = files.Except(resolutions).ToList();
        texts.ForEach(file => file.KeepOnlyRules(ParagraphsOf(current)));
        leftOut.AddRange(texts.SelectMany(file => file.Reasons));
        var proposed = texts is [] ? current : WithTexts(current, texts);
        if (resolutions is not [])
            proposed = WithResolutions(proposed, resolutions);
        var document = Joined(proposed);
        // What is said of reading the proposal would be lost where its text is worked into the current rules.
        var workedIn = files.Select(file => file.Outline.Source).Except(proposed.Select(outline => outline.Source)).ToList();
        return new(
            Joined(current),
            document with
            {
                Notices = [.. notices.Union(workedIn.SelectMany(file => file.Notices)).Union(document.Notices)],
                Unread = [.. document.Unread, .. workedIn.SelectMany(file => file.Unread)],
            },
            unplaced
        )
        {
            IsResolution = resolutions is not [] || texts.Exists(file => file.ReplacesAll),
            IsRedline = texts.Exists(file => file.IsRedline),
            LeftOut = leftOut,
            // A reader of its own keeps what it cannot place to itself.
            Base = texts.Exists(file => file.IsRedline)
                ? new ProposalReader(programs, progress: null, cancel).BaseOf(current, texts)
                : null,
        };
    }

    private static HashSet<string> ParagraphsOf(List<DocumentOutline> outlines) =>
        [.. outlines.SelectMany(outline => outline.Paragraphs).Select(paragraph => paragraph.Text)];

    private static Document Joined(IReadOnlyList<DocumentOutline> outlines)
    {
        var document = DocumentJoiner.Of([
            .. outlines.Select(one =>
                DocumentAssembler.Of(one) with
                {
                    LanguageProblem = EnglishDetector.FindProblem(one.Source)?.Message,
                }
            ),
        ]);
        return document.Sentences.Count() > DocumentReader.MostSentences ? throw outlines[^1].Source.TooLong() : document;
    }

    private static string NameOf(ProposalFile file) => ExtractedLineCollector.Folded(file.Source.FileName);

    private DocumentOutline Outline(DocumentSource file, MarkedVersion view)
    {
        var before = filesRead++;
        return DocumentOutline.Of(
            DocumentReader.ReadLines(file, view, programs, share => progress?.Report(Math.Min(1, (before + share) * shareOfAFile)), cancel)
        );
    }

    private RedlineBase BaseOf(List<DocumentOutline> current, List<ProposalFile> texts)
    {
        var rejected = texts.ConvertAll(file =>
            file.IsRedline ? new(file.Source, Outline(file.Source, RedlineReader.RejectingView(file.Outline.Source)), cancel) : file
        );
        rejected.ForEach(file => file.KeepOnlyRules(ParagraphsOf(current)));
        var marksNewWords = texts.TrueForAll(file => file.Outline.Source.Marks != ChangeMarks.Struck);
        return new(Joined(WithTexts(current, rejected)), marksNewWords);
    }

    private RuleVersions ReadAlone(List<ProposalFile> files)
    {
        if (files.Find(file => new ProposalExtent([]).IsResolution(file.Resolution, file.Outline)) is { } resolution)
            throw RedlineReader.Refusal(resolution.Outline.Source, "is a resolution, which holds only the changes");
        if (!files.Exists(file => file.IsRedline))
            throw RedlineReader.Refusal(
                files[0].Outline.Source,
                "has no tracked changes or crossed-out words, so it holds only one version"
            );
        DocumentOutline OldVersionOf(ProposalFile file)
        {
            var old = Outline(file.Source, RedlineReader.ViewOfOld(file.Outline.Source));
            if (old.Paragraphs is [])
                throw RedlineReader.Refusal(old.Source, "is marked as new from its first word to its last");
            if (old.Source.View == MarkedVersion.RejectedWithUnderlined)
                RedlineReader.CheckUnderlining(old, file.Outline);
            return old;
        }
        var proposed = files.ConvertAll(file => file.Outline);
        return new(Joined(files.ConvertAll(file => file.IsRedline ? OldVersionOf(file) : file.Outline)), Joined(proposed), [])
        {
            IsRedline = true,
        };
    }

    private List<DocumentOutline> WithResolutions(List<DocumentOutline> current, List<ProposalFile> resolutions)
    {
        var edited = current.ConvertAll(outline => new EditedRules(outline));
        foreach (var resolution in resolutions.Select(file => file.Resolution))
        {
            unplaced.AddRange(ResolutionPlacer.Place(resolution, edited));
            leftOut.AddRange(resolution.Reasons);
            if (resolution.Provisos is not [])
                notices.Add(
                    $"The resolution also says this, which changes no wording and is not compared: \"{string.Join(' ', resolution.Provisos)}\""
                );
        }
        return edited.ConvertAll(rules => rules.Result());
    }

    private List<DocumentOutline> WithTexts(List<DocumentOutline> current, List<ProposalFile> texts)
    {
        // One of a constitution and its by-laws may be amended alone.
        var extent = new ProposalExtent(current);
        if (current.Count > texts.Count && texts.ConvertAll(file => extent.FileOf(file.Outline)) is var places && !places.Contains(null))
            return
            [
                .. current.SelectMany(
                    (outline, at) => texts.Where((_, i) => places[i] == at).ToList() is [_, ..] own ? WithTexts([outline], own) : [outline]
                ),
            ];

        var whole = texts.ConvertAll(file => file.Outline);
        if (texts.Exists(file => file.ReplacesAll && ProposalExtent.CountsFromOne(file.Outline)))
            return whole;
        var reasons = new ReasonsInText(ParagraphsOf(current));
        var rejected = texts.ConvertAll(file =>
            file.IsRedline ? reasons.Without(Outline(file.Source, MarkedVersion.Rejected)) : file.Outline
        );
        var isRedline = texts.Exists(file => file.IsRedline);
        if (isRedline ? extent.LacksAQuarter(rejected) : extent.IsExcerpt(whole))
            return WithExcerpts(current, texts, rejected);
        if (isRedline && extent.LeftOutOf(rejected).Select(entry => entry.Passage.Text).ToList() is [_, ..] missing)
            unplaced.Add(
                (
                    string.Join(' ', missing),
                    "The redline leaves this out without crossing it out, and Apparat shows it as repealed. If it is to stay, put it into the redline."
                )
            );
        if (isRedline || !extent.IsShort(whole))
            return whole;
        var paragraphs = whole.SelectMany(outline => outline.Paragraphs).Select(paragraph => paragraph.Text).ToList();
        if (paragraphs.Exists(AmendingWords.IsRecital))
        {
            unplaced.Add(
                (
                    string.Join(' ', paragraphs.Where(paragraph => !AmendingWords.IsRecital(paragraph))),
                    "This has the recitals of a motion, but no instruction that Apparat can place. Give it the whole new text. If this is to replace all the rules, begin it with: The rules are amended to read as follows."
                )
            );
            return current;
        }
        notices.Add($"{NameOf(texts[0])} is less than half as long as the current rules. Apparat took it for whole new rules.");
        return whole;
    }

    private List<DocumentOutline> WithExcerpts(List<DocumentOutline> current, List<ProposalFile> texts, List<DocumentOutline> rejected)
    {
        if (current is not [var only])
            throw texts[0]
                .Outline.Source.Refusal(
                    DocumentProblem.NoByLaws,
                    "holds only some sections, and it is not clear of which file: name only that file of the current rules"
                );
        var rules = new EditedRules(only);
        foreach (var (file, old) in texts.Zip(rejected))
        {
            unplaced.AddRange(
                new ExcerptPlacer(
                    rules,
                    ExcerptPlacer.Numbered(file.Outline, only),
                    file.IsRedline ? ExcerptPlacer.Numbered(old, only) : null
                ).Place()
            );
            leftOut.InsertRange(0, file.Outline.Paragraphs.Select(paragraph => paragraph.Text).Where(AmendingWords.IsRecital));
            notices.Add(
                $"{NameOf(file)} holds only some sections. Apparat worked them into the current rules, and took all others as unchanged."
            );
            if (!file.IsRedline && file.Outline.Sections.Exists(SectionFinder.IsNumbered) && ProposalExtent.CountsFromOne(file.Outline))
                unplaced.Add(
                    (
                        file.Outline.Paragraphs[0].Text,
                        "This begins at the first section but is far shorter than the current rules, so Apparat kept the sections that it lacks. If it is to replace them all, begin it with: The rules are amended to read as follows."
                    )
                );
        }
        var result = rules.Result();
        if (result == only && unplaced is [])
            unplaced.Add(
                (
                    texts[0].Outline.Paragraphs.FirstOrDefault()?.Text ?? "",
                    "Apparat finds neither an instruction nor a changed section in the proposal. Give the new text of a section with its number."
                )
            );
        return [result];
    }
}
