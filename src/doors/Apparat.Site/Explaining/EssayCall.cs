namespace Apparat.Site;

/// <summary>Check an essay, as <c>apparat claims --essay</c> does.</summary>
internal sealed record EssayCall(string Scenario, string Name, byte[] Bytes) : Call
{
    /// <summary>What a language model answered to <see cref="EssayView.Request"/>.</summary>
    public string? ReplyText { get; init; }

    public Reply Answer(LoadedScenario open, IDocumentPrograms? programs, CancellationToken cancel)
    {
        var record = open.Kept(o => PreparedCase.Open(o.FileBeside) ?? AskRecordCall.ClaimsOf(o).Essays);
        var document = Reused(open, new(record, new(Name, Bytes), programs, progress: null, cancel));
        var essay = WithReply(Essay.Of(document, file: null)).Mark(cancel);
        var citing = new FactCitationWording(record.Tables.Sources, inFull: true);
        var number = 0;
        return new()
        {
            Essay = new(
                [.. essay.NextSteps],
                string.Join(' ', essay.Notices.Prepend(essay.Summary)),
                [.. essay.Paragraphs.Select(paragraph => new EssayParagraph([.. paragraph.Select(Sentence)]))],
                [.. essay.Causes.OrderBy(c => c.Use).Select(Cause)],
                string.Join("\n\n", document.Paragraphs),
                document.Request.Text,
                essay.IsReadByModel
            ),
        };

        EssaySentence Sentence(MarkedSentence s) =>
            s.Note is { } note
                ? new(
                    ++number,
                    s.Text,
                    Writing.Capital(note.Style),
                    note.Sign,
                    note.Heading,
                    note.Remarks,
                    [.. note.Facts.Select(citing.Of)],
                    [.. s.Differences.Select(d => new EssayDifference(d.Written, d.Recorded, d.Question))],
                    [.. s.Pronouns]
                )
                : new(++number, s.Text, $"{s.Mark}", "", "", [], [], [], []);

        EssayCauseCoverage Cause(CauseTreatmentInEssay c) =>
            new(
                c.Name,
                $"{c.Use}",
                c.Status,
                [
                    .. c is { Material.Card: null, Fact: { } fact } ? [citing.Of(fact)] : c.Material.Evidence.Select(citing.Of),
                    .. c.Recount is { } figure ? [new("Recount", figure)] : (SourcedText[])[],
                    .. c.Views.Select(view => citing.Of(view) with { Lead = "View" }),
                ]
            );
    }

    // In a browser the built-in reader takes many seconds, which a pasted reply should not cost again.
    private EssayDocument Reused(LoadedScenario open, EssayDocument document)
    {
        var (recent, key) = (open.Kept(_ => new RecentResultCache<EssayDocument>(1)), $"{document.Request.Code} {Name}");
        return recent.Find(key) ?? recent.Add(key, document);
    }

    private Essay WithReply(Essay essay)
    {
        try
        {
            return ReplyText is null ? essay : essay.WithReply(ReplyText);
        }
        catch (ReplyException e)
        {
            throw new RefusedCallException(e.Message);
        }
    }
}

internal sealed record EssayView(
    string[] NextSteps,
    string Summary,
    EssayParagraph[] Paragraphs,
    EssayCauseCoverage[] Causes,
    string Text,
    string Request,
    bool IsReadByModel
);

internal sealed record EssayParagraph(EssaySentence[] Sentences);

internal sealed record EssaySentence(
    int Number,
    string Text,
    string Mark,
    string Sign,
    string Heading,
    string[] Notes,
    SourcedText[] Facts,
    EssayDifference[] Differences,
    string[] Pronouns
);

internal sealed record EssayDifference(string Written, string Recorded, string Question);

internal sealed record EssayCauseCoverage(string Name, string Use, string Status, SourcedText[] Material);
