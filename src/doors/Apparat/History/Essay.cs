namespace Apparat;

/// <summary>
/// An essay on a case, with the reply of a language model if it has one. The command, the site and assistants work through it.
/// It sends nothing anywhere, and never changes: <see cref="WithReply"/> gives a new one.
/// </summary>
public sealed class Essay
{
    private readonly ModelEssayMarker? _reading;
    private readonly string? _notice;

    private Essay(EssayDocument document, ModelReplyFile? saved, ModelEssayMarker? reading = null, string? notice = null) =>
        (Document, Saved, _reading, _notice) = (document, saved, reading, notice);

    /// <summary>What to give a language model: the task, the record and the whole essay.</summary>
    public string Request => Document.Request.Text;

    /// <summary>Whether it has a reply to this very version of the essay.</summary>
    public bool HasReply => _reading is { IsOfThisVersion: true };

    /// <summary>Where <see cref="Save"/> puts the reply; null if the essay has no file.</summary>
    public string? ReplyPath => Saved?.Path;

    internal EssayDocument Document { get; }

    internal ModelReplyFile? Saved { get; }

    /// <summary>Opens an essay, with the reply that is saved beside it. A mark holds while its sentence and its row do.</summary>
    /// <param name="file">A document in any format that Apparat reads.</param>
    /// <param name="scenario">The case, named as everywhere.</param>
    /// <param name="cancel">Stops the work.</param>
    /// <exception cref="DocumentException">The file cannot be read as an essay, or is too long.</exception>
    /// <exception cref="ScenarioException">The scenario or its record has errors.</exception>
    public static Essay Open(string file, string scenario, CancellationToken cancel = default)
    {
        var source = new DocumentSource(Path.GetFileName(file), ByLawDocument.ReadFile(file));
        return Of(new(Claims.Load(scenario).Essays, source, programs: null, progress: null, cancel), file);
    }

    /// <summary>The marks and next steps: those of the reply, or else those of the built-in reader.</summary>
    public MarkedEssay Mark(CancellationToken cancel = default)
    {
        var builtIn = Document.Mark(cancel);
        return _reading?.Over(builtIn) ?? (_notice is null ? builtIn : builtIn with { Notices = builtIn.Notices.Add(_notice) });
    }

    /// <summary>The same essay with a model's reply to <see cref="Request"/>. Nothing is saved yet.</summary>
    /// <exception cref="ReplyException">The reply is empty, cut off, a refusal, or for another essay.</exception>
    public Essay WithReply(string reply)
    {
        ArgumentNullException.ThrowIfNull(reply);
        var reading = new ModelEssayMarker(Document.Request, reply);
        return reading.IsOfThisVersion ? new(Document, Saved, reading) : throw ModelEssayMarker.ForAnotherEssay();
    }

    /// <summary>Saves the reply in place of an earlier one, if there is a reply and the essay has a file.</summary>
    /// <exception cref="IOException">It could not be written, and the earlier one is as it was.</exception>
    public void Save()
    {
        if (_reading is not null)
            Saved?.Write(_reading.Text);
    }

    internal static Essay Of(EssayDocument document, string? file)
    {
        var saved = file is null ? null : new ModelReplyFile(file);
        try
        {
            return new(document, saved, saved?.Read() is { } reply ? new(document.Request, reply) : null);
        }
        catch (ReplyException)
        {
            var name = Path.GetFileName(saved!.Path);
            return new(
                document,
                saved,
                notice: $"The saved reply ({name}) is not used: the essay, the record or the reply has changed since."
            );
        }
    }
}
