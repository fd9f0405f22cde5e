using System.Text.Json.Serialization;
using Apparat.Readers;

namespace Apparat.Site;

/// <summary>What the page asks. A call says everything that its answer depends on, so any engine can answer it.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "call")]
[JsonDerivedType(typeof(HomeCall), "home")]
[JsonDerivedType(typeof(ChaptersCall), "chapters")]
[JsonDerivedType(typeof(HallCall), "hall")]
[JsonDerivedType(typeof(ShelfCall), "shelf")]
[JsonDerivedType(typeof(LobbyCall), "lobby")]
[JsonDerivedType(typeof(GameCall), "game")]
[JsonDerivedType(typeof(WarmUpRoundCall), "rehearsal")]
[JsonDerivedType(typeof(ReplaysCall), "replays")]
[JsonDerivedType(typeof(OtherwiseCall), "otherwise")]
[JsonDerivedType(typeof(VoteReasonsCall), "voters")]
[JsonDerivedType(typeof(DraftedScenarioCall), "draft")]
[JsonDerivedType(typeof(ReadCall), "read")]
[JsonDerivedType(typeof(FirstClausesCall), "firstClauses")]
[JsonDerivedType(typeof(CheckCall), "check")]
[JsonDerivedType(typeof(EditSavedAnswersCall), "answers")]
[JsonDerivedType(typeof(AskCall), "ask")]
[JsonDerivedType(typeof(MeetingCall), "meeting")]
[JsonDerivedType(typeof(AttendanceCall), "attendance")]
[JsonDerivedType(typeof(RemedyMotionsCall), "motions")]
[JsonDerivedType(typeof(WorksheetCall), "worksheet")]
[JsonDerivedType(typeof(ChangesCall), "changes")]
[JsonDerivedType(typeof(DownloadCall), "download")]
[JsonDerivedType(typeof(ExplanationCall), "explanation")]
[JsonDerivedType(typeof(PairCall), "pair")]
[JsonDerivedType(typeof(FatesCall), "fates")]
[JsonDerivedType(typeof(AskRecordCall), "askRecord")]
[JsonDerivedType(typeof(EssayCall), "essay")]
[JsonDerivedType(typeof(RecountCall), "recount")]
[JsonDerivedType(typeof(SeatsCall), "seats")]
[JsonDerivedType(typeof(FileKindCall), "fileKind")]
[JsonDerivedType(typeof(SeatsWithRulesCall), "seatsWithRules")]
internal closed record Call;

/// <summary>A call about the visitor's own by-laws.</summary>
/// <remarks>Those that are listed here need neither the game nor the simulation, which browsers download later: see page/build.mjs.</remarks>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "call")]
[JsonDerivedType(typeof(ReadCall), "read")]
[JsonDerivedType(typeof(FirstClausesCall), "firstClauses")]
[JsonDerivedType(typeof(CheckCall), "check")]
[JsonDerivedType(typeof(EditSavedAnswersCall), "answers")]
[JsonDerivedType(typeof(AskCall), "ask")]
[JsonDerivedType(typeof(MeetingCall), "meeting")]
[JsonDerivedType(typeof(RemedyMotionsCall), "motions")]
[JsonDerivedType(typeof(WorksheetCall), "worksheet")]
[JsonDerivedType(typeof(ChangesCall), "changes")]
[JsonDerivedType(typeof(DownloadCall), "download")]
internal abstract record DocumentCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today) : Call;

/// <summary>A call about a scenario that comes with Apparat, by its short name.</summary>
internal abstract record ScenarioCall(string Scenario) : Call
{
    /// <summary>The files of a scenario of the visitor's own. Its name is then an id of the page's choosing.</summary>
    public Dictionary<string, byte[]>? Files { get; init; }

    public abstract Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel);
}

/// <summary>Put a <see cref="ScenarioCall"/> to the scenario drafted from the document, with the motions being tried.</summary>
internal sealed record DraftedScenarioCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, Call Inner)
    : DocumentCall(Document, Choices, Today);

/// <summary>Only take the text out of the document, for the calls that follow. The reply is empty.</summary>
internal sealed record ReadCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today)
    : DocumentCall(Document, Choices, Today);

/// <summary>Find the clauses to show while the document is reviewed.</summary>
internal sealed record FirstClausesCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today)
    : DocumentCall(Document, Choices, Today);

/// <summary>Read the document and review it.</summary>
internal sealed record CheckCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today)
    : DocumentCall(Document, Choices, Today);

/// <summary>Give the file of answers after one change. The page keeps that file among its <see cref="VisitorImportChoices"/>.</summary>
internal sealed record EditSavedAnswersCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, AnswersChange Change)
    : DocumentCall(Document, Choices, Today);

/// <summary>Answer a question about the document: one in words, or else a form.</summary>
internal sealed record AskCall(
    SentDocument Document,
    VisitorImportChoices Choices,
    DateOnly Today,
    string? Question = null,
    AskForm? Form = null
) : DocumentCall(Document, Choices, Today);

/// <summary>Draft the motions against the finding with this key.</summary>
internal sealed record RemedyMotionsCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, string Finding)
    : DocumentCall(Document, Choices, Today);

/// <summary>Write a file as the command line does. Motions that are only being tried are left out.</summary>
internal sealed record DownloadCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, DownloadKind Kind)
    : DocumentCall(Document, Choices, Today);

internal enum DownloadKind
{
    Report,
    Scenario,
    Sarif,

    /// <summary>What to give a language model.</summary>
    Request,

    /// <summary>A Word file, in Base64.</summary>
    Motions,
}

/// <summary>A document under an id of the page's choosing. The page sends its bytes only when the engine asks for them.</summary>
/// <remarks>Other files of the same set of rules come with the bytes.</remarks>
internal sealed record SentDocument(string Id, string Name, byte[]? Bytes = null, SentDocument[]? Others = null)
{
    public DocumentSource[] Files() => [.. (Others ?? []).Prepend(this).Select(file => new DocumentSource(file.Name, file.Bytes ?? []))];
}

/// <summary>What the visitor has decided: see <see cref="ImportChoices"/>. The motions count as passed, in order.</summary>
/// <remarks>The answers are the text of their file.</remarks>
internal sealed record VisitorImportChoices(
    Dictionary<string, string[]> Readings,
    Dictionary<string, int> Sizes,
    MotionView[] Motions,
    string? Law = null,
    double? Turnout = null,
    string? Answers = null
);

/// <summary>The answer to a <see cref="DocumentCall"/>. Each such call loads all its types.</summary>
internal record DocumentCallReply
{
    public FirstClauses? FirstClauses { get; init; }

    public CheckView? Check { get; init; }

    public SavedAnswersFileView? Answers { get; init; }

    public AskView? Ask { get; init; }

    public MeetingReply? Meeting { get; init; }

    public WorksheetView? Worksheet { get; init; }

    public MotionsView? Motions { get; init; }

    public ComparisonView? Changes { get; init; }

    public string? Download { get; init; }

    /// <summary>Why there is no answer, in words for the visitor.</summary>
    public string? Problem { get; init; }

    /// <summary>The page must repeat the call with the bytes of the document.</summary>
    public bool? NeedsBytes { get; init; }
}

/// <summary>The answer to any call. Exactly one property is set.</summary>
internal sealed record Reply : DocumentCallReply
{
    public string[]? Home { get; init; }

    public ChaptersView? Chapters { get; init; }

    public HallScreen? Hall { get; init; }

    public ShelfItem[]? Shelf { get; init; }

    public LobbyView? Lobby { get; init; }

    public GameView? Game { get; init; }

    public GameView? Rehearsal { get; init; }

    public string? Otherwise { get; init; }

    public VoterView[]? Voters { get; init; }

    public ReplaysView? Replays { get; init; }

    public AttendanceView? Attendance { get; init; }

    public ExplanationView? Explanation { get; init; }

    public RunPair? Pair { get; init; }

    public string? Fates { get; init; }

    public RecordAnswer? AskRecord { get; init; }

    public EssayView? Essay { get; init; }

    public RecountView? Recount { get; init; }

    public SeatsView? Seats { get; init; }

    public FileKind? FileKind { get; init; }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(DocumentCall))]
[JsonSerializable(typeof(DocumentCallReply))]
internal sealed partial class DocumentJson : JsonSerializerContext;
