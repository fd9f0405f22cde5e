using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Apparat.Readers;

namespace Apparat.Site;

/// <summary>Answers the calls of the page with the verbs that the command line uses. Several threads may call it at once.</summary>
/// <param name="allCalls">Gives the JSON of all calls. It is asked only for those that are not on a document alone.</param>
/// <param name="programs">What converts files that Apparat cannot read itself.</param>
internal sealed class PageCallDispatcher(Func<JsonSerializerContext> allCalls, IDocumentPrograms? programs = null)
{
    private readonly RecentResultCache<LoadedDocument> _documents = new(3);
    private readonly RecentResultCache<LoadedScenario> _scenarios = new(3);

    /// <summary>Takes a <see cref="Call"/> and gives a <see cref="Reply"/>, each as one line of JSON.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled. Every other failure is a reply.</exception>
    public string Answer(string request, Action<double> progress, CancellationToken cancel)
    {
        try
        {
            return IsOfDocumentAlone(request) ? AnswerOnDocument(request, progress, cancel) : AnswerOther(request, progress, cancel);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            return JsonSerializer.Serialize(new() { Problem = VisitorWording.Of(InWords(e)) }, DocumentJson.Default.DocumentCallReply);
        }
    }

    private static bool IsOfDocumentAlone(string request) =>
        CallCodec.TypeOf(request, typeof(DocumentCall), DocumentJson.Default) is not null;

    private string AnswerOnDocument(string request, Action<double> progress, CancellationToken cancel)
    {
        var reply = JsonSerializer.Deserialize(request, DocumentJson.Default.DocumentCall)! switch
        {
            ChangesCall call => new() { Changes = call.Answer(programs, new DirectProgress(progress), cancel) },
            ReadCall call => Read(call.Document, progress, cancel) is null ? null : new(),
            var call => Read(call.Document, progress, cancel)?.Answer(call, cancel),
        };
        return JsonSerializer.Serialize(reply ?? new() { NeedsBytes = true }, DocumentJson.Default.DocumentCallReply);
    }

    // A browser loads the libraries of a method together with it, also where it is inlined.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private string AnswerOther(string request, Action<double> progress, CancellationToken cancel)
    {
        var type = CallCodec.TypeOf(request, typeof(Call), allCalls()) ?? throw new JsonException();
        Reply reply = (Call?)JsonSerializer.Deserialize(request, type, allCalls()) switch
        {
            DraftedScenarioCall { Inner: ScenarioCall inner } call => Read(call.Document, progress, cancel) is { } document
                ? inner.Answer(document.ToPlay(call, cancel), _ => { }, cancel)
                : new() { NeedsBytes = true },
            HomeCall call => new() { Home = call.Answer() },
            ChaptersCall call => new() { Chapters = call.Answer(cancel) },
            HallCall call => new() { Hall = call.Answer(cancel) },
            ShelfCall => new() { Shelf = ShelfCall.Items() },
            EssayCall call => call.Answer(Open(call.Scenario, files: null), programs, cancel),
            AttendanceCall call => new() { Attendance = call.Answer(cancel) },
            RecountCall call => new() { Recount = call.Answer(cancel) },
            SeatsCall call => new() { Seats = call.Answer(rules: null, cancel) },
            SeatsWithRulesCall call => Read(call.Document, progress, cancel) is { } document
                ? new() { Seats = call.List.Answer(document.Open(call, cancel), cancel) }
                : new() { NeedsBytes = true },
            FileKindCall call => new() { FileKind = call.Answer(cancel) },
            ScenarioCall call => call.Answer(Open(call.Scenario, call.Files), progress, cancel),
            DocumentCall or null => throw new JsonException(),
        };
        return CallCodec.Write(reply, allCalls());
    }

    private LoadedScenario Open(string scenario, Dictionary<string, byte[]>? files) =>
        _scenarios.Find(scenario)
        ?? _scenarios.Add(scenario, files is null ? LoadedScenario.Shipped(scenario) : LoadedScenario.Sent(files));

    private LoadedDocument? Read(SentDocument sent, Action<double> progress, CancellationToken cancel) =>
        sent.Bytes is null
            ? _documents.Find(sent.Id)
            : _documents.Add(sent.Id, new(Import.ReadSentences(sent.Files(), programs, new DirectProgress(progress), cancel)));

    private static string InWords(Exception failure) =>
        failure switch
        {
            DocumentException or AnswersException or ByLawException or ReplyException or RefusedCallException => failure.Message,
            ScenarioException { Result: var read } => read.Diagnostics.First(d => d.Severity == Severity.Error).Message,
            OutOfMemoryException =>
                "There is not enough memory for this document. Save the by-laws as a file of their own, without pictures.",
            _ =>
                $"This failed because of a mistake in Apparat, not in your document. Please report it. ({failure.GetType().Name}: {failure.Message})",
        };

    // Progress<T> reports later, which on the browser's one thread is after the work.
    private sealed class DirectProgress(Action<double> report) : IProgress<double>
    {
        public void Report(double value) => report(value);
    }
}
