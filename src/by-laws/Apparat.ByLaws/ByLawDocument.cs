using System.Text;

namespace Apparat;

/// <summary>
/// By-laws with all that their user has confirmed. The commands and the site work through it, so a program gets the same results.
/// It never changes: each answer gives a new one.
/// </summary>
public sealed class ByLawDocument
{
    private readonly string _file;
    private readonly SavedAnswers _lastSaved;
    private readonly Lock _drafting = new();
    private ScenarioDraft? _draft;
    private Answerer? _answerer;

    private ByLawDocument(DocumentRules reading, string file, SavedAnswers lastSaved)
    {
        (Reading, _file, _lastSaved) = (reading, file, lastSaved);
        // A law that Apparat does not ship is refused in drafting, and that must not wait for the first use.
        if (reading.Choices.Law is { } law && !ByLawOptions.LawIds.Contains(law))
            DraftOnce(CancellationToken.None);
    }

    /// <summary>The scenario that follows from the rules. It is drafted on first use.</summary>
    internal ScenarioDraft Draft => DraftOnce(CancellationToken.None);

    /// <summary>The rules on one page.</summary>
    public RulesSheet Rules => field ??= new SheetWriter(Index(CancellationToken.None)).Write();

    /// <summary>What to tell the user: pages that were not read, the <see cref="Change"/>, and saved answers that cannot be used.</summary>
    public ImmutableArray<string> Notices => Draft.Notices;

    /// <summary>How it differs from the version for which its rules were saved; null if it does not. Confirm "changes" if they still hold.</summary>
    public DocumentChange? Change => Reading.Page.Saved.Versions.Change;

    /// <summary>The text of its file of answers, with those that are not saved yet.</summary>
    public string Answers => AnswersFile.Write(Reading.Choices.Answers);

    /// <summary>Where <see cref="Save"/> puts that text; null if the document has no file.</summary>
    public string? AnswersPath => _file == AnswersFileStore.NoFile ? null : AnswersFile.PathFor(_file);

    /// <summary>What to give a language model so that it reads the document. It holds the document's whole text.</summary>
    public string Request => RulebookRequest.For(Source);

    /// <summary>The model that has read this very version: empty if its reply was pasted, and null if none has.</summary>
    public string? ReadBy => Reading.Page.Reply is { IsOfThisVersion: true } reading ? reading.Saved.Model : null;

    /// <summary>What the readers have made of it.</summary>
    internal DocumentRules Reading { get; }

    internal ImportedDocument Source => Reading.Source;

    /// <summary>The <see cref="Notices"/> without those on the scenario, which is not drafted for them.</summary>
    internal ImmutableArray<string> NoticesOnReading => Reading.Notices;

    /// <summary>The questions of the page as a form, which <see cref="WithReply"/> takes too.</summary>
    internal static string Questionnaire => ModelQuestionnaire.Text;

    private bool HasAnswers => Reading.Choices.Answers.Root is not null || HasUnsavedAnswers;

    /// <summary>Whether the file of answers lacks some of them.</summary>
    internal bool HasUnsavedAnswers => Reading.Choices.Answers != _lastSaved;

    /// <summary>Opens files as one set of rules, with the answers beside the first and the choices of its import.</summary>
    /// <exception cref="DocumentException">A file holds no by-laws that Apparat can read.</exception>
    /// <exception cref="AnswersException">The file of answers has a mistake.</exception>
    /// <exception cref="ByLawException">An option does not fit the document.</exception>
    public static ByLawDocument Open(IReadOnlyList<string> files, ByLawOptions? options = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentOutOfRangeException.ThrowIfZero(files.Count);
        var sources = files.Select(file => new DocumentSource(Path.GetFileName(file), ReadFile(file)));
        var document = HasSavedReply(files[0])
            ? Import.ReadSentences([.. sources], null, null, cancel)
            : Import.ReadAll([.. sources], cancel: cancel);
        var import = ImportFolder.FindFor(files[0]);
        return Open(document, files[0], import?.IsVersionOf(document) == true ? import : null, options ?? new(), cancel);
    }

    /// <summary>Opens rules without files, from what <see cref="Import.Read"/> gave and the text of <see cref="Answers"/>.</summary>
    /// <exception cref="AnswersException">That text has a mistake.</exception>
    internal static ByLawDocument Of(
        ImportedDocument document,
        ImportChoices choices,
        string answers = "",
        CancellationToken cancel = default
    )
    {
        var saved = ReadAnswers(answers);
        return new(DocumentRules.Read(document, choices with { Answers = saved }, cancel), AnswersFileStore.NoFile, saved);
    }

    /// <summary>Who chooses whom, and where that chain ends. Correct it by confirming "link=…" or "unlink=…".</summary>
    public ChainAnswer Chain(CancellationToken cancel = default) =>
        DocumentChain.Of(Reading, [], stop => DocumentControl.TryStudy(Reading, stop), cancel);

    /// <summary>Who is in control, and the weak points.</summary>
    public ByLawReview Review(CancellationToken cancel = default) =>
        ByLaws.Review.Of(DraftOnce(cancel).Scenario, Draft.ReviewSource, cancel);

    /// <summary>The review, with a drafted <see cref="WeakPoint.Motion"/> for its first weak points.</summary>
    public ByLawReview ReviewWithMotions(CancellationToken cancel = default) =>
        ByLaws.Review.WithMotions(DraftOnce(cancel).Scenario, Draft.ReviewSource, Review(cancel), cancel);

    /// <summary>Who can take or keep control of the board, by which steps, and how soon. Answer its questions with <see cref="Confirm(string, MeetingKind?, CancellationToken)"/>.</summary>
    /// <exception cref="ByLawException">There are more members, bodies or seats than the search takes.</exception>
    public ControlAnswer Control(CancellationToken cancel = default) =>
        DocumentControl.Answer(Reading, DocumentControl.Study(Reading, cancel));

    /// <summary>Answers a question in words. Deadlines are counted back from the day of the meeting.</summary>
    /// <exception cref="ByLawException">The question is empty or too long.</exception>
    public RuleAnswer Ask(string question, DateOnly? meetingDay = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(question);
        var inquiry = MemberQuestions.Problem(question) is { } problem
            ? throw new ByLawException(problem)
            : MemberQuestions.Read(Reading, question);
        return TakeoverAnswers.To(question, Reading, cancel) ?? Ask(inquiry with { MeetingDay = meetingDay ?? inquiry.MeetingDay }, cancel);
    }

    /// <summary>The deadlines, the quorum and the count, as far as the form is filled in.</summary>
    /// <exception cref="ByLawException">The day, the decision or the numbers cannot be right.</exception>
    public MeetingView Meeting(MeetingForm form, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(form);
        cancel.ThrowIfCancellationRequested();
        return PrepareMeeting(form.Kind).WorkOut(form);
    }

    /// <summary>The same document with one rule confirmed or corrected.</summary>
    /// <param name="rule">As <c>--confirm</c> takes it: "quorum", "amend=two thirds of those present", "seats=5 by the chair; 4 by the members".</param>
    /// <param name="meeting">The meeting whose rule it is, if any.</param>
    /// <param name="cancel">Stops the work.</param>
    /// <exception cref="ByLawException">There is no such rule or clause, or the words give no figure.</exception>
    public ByLawDocument Confirm(string rule, MeetingKind? meeting = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(rule);
        return Confirm(ConfirmedAnswerArgument.Parse(rule), meeting, cancel);
    }

    /// <summary>The same document with a language model's reply to <see cref="Request"/>. That replaces no answer of a person.</summary>
    /// <param name="reply">The reply, with or without remarks around it.</param>
    /// <param name="model">The name of the model, if it is known.</param>
    /// <param name="tell">Is told of the lines that were left out.</param>
    /// <param name="cancel">Stops the work.</param>
    /// <exception cref="ReplyException">It is cut off, a refusal, or for another document.</exception>
    public ByLawDocument WithReply(string reply, string? model = null, Action<string>? tell = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(reply);
        return With(ModelReplyImporter.Take(Source, Reading.Choices.Answers, reply, model ?? "", cancel), tell, cancel);
    }

    /// <summary>Who gains or loses which power since an older version. A version without saved answers takes those of the other.</summary>
    public VersionChanges CompareWith(ByLawDocument older, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(older);
        // An answer on the proposal that cites no clause may be about the very change.
        var cited = Reading.Choices.Answers.Map(saved => saved.Quotes.IsEmpty ? null : saved);
        var before = older.ToCompareWith(HasAnswers ? cited : null, cancel);
        var after = ToCompareWith(older.HasAnswers ? older.Reading.Choices.Answers : null, cancel);
        return VersionChanges.Between(before.Reading, after.Reading, cancel).WithRoutes(older.Reading, Reading, cancel);
    }

    /// <summary>The whole sentences that some words are from; null if the rules do not have these words. "…" marks a gap.</summary>
    public CheckedQuotation? CheckQuotation(string words, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(words);
        return new QuotableDocument("", _file, this, cancel).Find(words) is { } found
            ? new(found.Sentences[0].Passage.Citation, found.Text, found.Doubt ?? found.CutShort)
            : null;
    }

    /// <summary>Saves the new answers, if it has a file. All else in that file stays, also what others have saved meanwhile.</summary>
    /// <param name="tell">Is told of each such answer that is replaced.</param>
    /// <param name="cancel">Stops the work.</param>
    /// <returns>The document with all answers that the file then has.</returns>
    /// <exception cref="IOException">The file could not be written, and is as it was.</exception>
    public ByLawDocument Save(Action<string>? tell = null, CancellationToken cancel = default)
    {
        if (AnswersPath is null || !HasUnsavedAnswers)
            return this;
        var all = AnswersFileStore.Save(_file, _lastSaved, Reading.Choices.Answers, tell);
        return new(With(all, cancel).Reading, _file, all);
    }

    internal static ByLawDocument Open(
        ImportedDocument document,
        string file,
        ImportFolder? import,
        ByLawOptions options,
        CancellationToken cancel
    ) => Read(document, file, import?.Choices(options.Today).Choices ?? SavedCopy.ChoicesFor(file, options.Today), options, cancel);

    /// <summary>Reads a document with the answers beside a file, on top of the choices of an earlier import.</summary>
    internal static ByLawDocument Read(
        ImportedDocument document,
        string file,
        ImportChoices earlier,
        ByLawOptions options,
        CancellationToken cancel
    )
    {
        var choices = options.AddTo(earlier with { Answers = AnswersFileStore.Read(file) }, document, cancel);
        return new(DocumentRules.Read(document, choices, cancel), file, choices.Answers);
    }

    /// <summary>A document in which no reader need find any rule. Of the answers beside a file, it has only a model's reply.</summary>
    internal static ByLawDocument OfAnyText(ImportedDocument document, string? file, CancellationToken cancel)
    {
        var reply = SavedAnswers.None with { Reading = file is null ? null : AnswersFileStore.Read(file).Reading };
        return new(DocumentRules.Read(document, new(new ByLawOptions().Today) { Answers = reply }, cancel), AnswersFileStore.NoFile, reply);
    }

    /// <summary>Whether it is in English, and the text of its answers holds no reply of a model.</summary>
    internal static bool NeedsBuiltInReader(ImportedDocument document, string answers) =>
        document.Document.LanguageProblem is null && ReadAnswers(answers).Reading is null;

    /// <exception cref="AnswersException">The file of answers has a mistake.</exception>
    internal static bool HasSavedReply(string file) => AnswersFileStore.Read(file).Reading is not null;

    internal static string AnswersPathFor(string file) => AnswersFile.PathFor(file);

    internal static byte[] ReadFile(string file) => InputFile.ReadShared(file, DocumentReader.MostBytes);

    internal ByLawDocument Confirm(ConfirmedAnswerArgument answer, MeetingKind? meeting, CancellationToken cancel) =>
        With(answer.AddTo(this, meeting, cancel), cancel);

    /// <summary>The same document with a filled-in <see cref="Questionnaire"/>.</summary>
    internal ByLawDocument WithForm(string file, byte[] form, Action<string> tell, CancellationToken cancel) =>
        With(ModelQuestionnaire.Take(Source, Reading.Choices.Answers, file, form), tell, cancel);

    internal ByLawDocument With(SavedAnswers answers, CancellationToken cancel) => new(Reading.With(answers, cancel), _file, _lastSaved);

    internal RuleAnswer Ask(Inquiry inquiry, CancellationToken cancel) => Prepare(cancel).Answer(inquiry);

    /// <summary>The names of the decisions and deadlines of a person's own that an earlier state had no place for.</summary>
    internal IEnumerable<string> RulesAddedTo(ByLawDocument earlier) =>
        from key in Reading
            .Choices.Answers.Rules.Keys.Except(earlier.Reading.Choices.Answers.Rules.Keys)
            .Select(RuleKey.Parse)
            .OfType<RuleKey>()
        where RowKind.Of(key) is null && !RuleIds.IsOfMeeting(key.Id) && earlier.Book.Meeting(key.Body, key.Case).Find(key.Id) is null
        select key.Id;

    internal Rulebook Book => Reading.Book;

    /// <summary>The page as it is printed, with a card for each decision.</summary>
    internal RulesSheet RulesWithCards => DecisionSheet.AddCards(Rules, Book);

    /// <summary>Answers a question about the decision with this id.</summary>
    /// <exception cref="ByLawException">There is no such decision.</exception>
    internal RuleAnswer AskAbout(string decision, string question, DateOnly? meetingDay, CancellationToken cancel)
    {
        var inquiry = MemberQuestions.Read(Reading, question);
        return Prepare(cancel).Answer(inquiry with { MeetingDay = meetingDay ?? inquiry.MeetingDay }, decision);
    }

    /// <summary>What to give a language model so that it reads a question. It holds the document's whole text.</summary>
    internal string RequestFor(string question, CancellationToken cancel) => Prepare(cancel).RequestFor(question).Text;

    /// <summary>Answers a question by a language model's reply to <see cref="RequestFor"/>.</summary>
    /// <exception cref="ReplyException">That cannot be used.</exception>
    internal RuleAnswer AskByReply(string question, string reply, DateOnly? meetingDay, CancellationToken cancel) =>
        Prepare(cancel).AnswerByReply(question, reply, meetingDay);

    internal RuleIndex Index(CancellationToken cancel) => Prepare(cancel).Rules;

    internal PreparedMeeting PrepareMeeting(MeetingKind kind)
    {
        var body = Reading.Bodies.FirstOrDefault(one => kind == MeetingKind.Board ? one.Governs : one.Kind == BodyKind.Membership);
        return PrepareMeeting(Book.Meeting(kind == MeetingKind.Board ? BodyIds.Board : BodyIds.Members, kind), CancellationToken.None) with
        {
            UsesImport = !Reading.Choices.Earlier.IsEmpty,
            SavedSize = body is not null && Reading.Choices.Sizes.TryGetValue(body.Name, out var size) ? size : null,
        };
    }

    /// <summary>The bodies that can meet, besides the members and the board.</summary>
    internal List<(string Id, string Name)> OtherBodies() =>
        [
            .. from one in Book.Bodies
            where
                one.Id is not (BodyIds.Members or BodyIds.Board or BodyIds.Chair)
                && (!one.IsDraft || one.Role == BodyIds.Committee || one.Id == one.Name)
                && !Book.IsOtherNameOfABody(one)
            select (one.Id, one.Name),
        ];

    /// <summary>The meeting of a body by its name or its id, or by the end of its name if no other body has that.</summary>
    /// <exception cref="ByLawException">The rulebook has no such body.</exception>
    internal PreparedMeeting PrepareMeeting(string body, CancellationToken cancel)
    {
        var (others, typed) = (OtherBodies(), body.Trim());
        var all = others.Concat(new[] { BodyIds.Board, BodyIds.Members }.Select(id => (Id: id, Name: Book.NameOf(id)))).ToList();
        var named = all.FindAll(one => new[] { one.Id, one.Name, $"the {one.Name}" }.Contains(typed, StringComparer.OrdinalIgnoreCase));
        var ending = all.FindAll(one => one.Name.EndsWith($" {typed}", StringComparison.OrdinalIgnoreCase));
        if ((named is [var first, ..] ? [first] : ending) is [var found])
            return PrepareMeeting(Book.Meeting(found.Id), cancel) with { BodyName = found.Name };
        var repair = others is []
            ? "Apparat found no other body in these rules."
            : $"Choose {Writing.List(others.Select(one => $"\"{one.Name}\""), "or")}.";
        throw new ByLawException($"There is no body \"{body}\" besides the members and the board. {repair}");
    }

    private PreparedMeeting PrepareMeeting(ResolvedMeetingRules rules, CancellationToken cancel) =>
        new PreparedMeeting(
            Source.Document.FileName,
            [.. Reading.Notices],
            UsesImport: false,
            SavedSize: null,
            new MeetingQuoter(Index(cancel), rules).Quote().WithEach(new ReservationFinder(Index(cancel), rules).AddTo)
        )
            .Under(Source.Document)
            .After(Reading.Page.Saved.Versions);

    private ScenarioDraft DraftOnce(CancellationToken cancel)
    {
        lock (_drafting)
            return _draft ??= Drafter.Draft(Reading, cancel);
    }

    private static SavedAnswers ReadAnswers(string text) => AnswersFile.Read("The saved answers", Encoding.UTF8.GetBytes(text));

    private ByLawDocument With((SavedAnswers Answers, ImmutableArray<string> Remarks) taken, Action<string>? tell, CancellationToken cancel)
    {
        foreach (var remark in taken.Remarks)
            tell?.Invoke(remark);
        return With(taken.Answers, cancel);
    }

    private ByLawDocument ToCompareWith(SavedAnswers? ofOther, CancellationToken cancel)
    {
        var borrowed = HasAnswers ? null : ofOther;
        return borrowed is null && Change is null
            ? this
            : With(new SavedVersions(Source, borrowed ?? Reading.Choices.Answers, new(Source)).WithoutOutdated(), cancel);
    }

    private Answerer Prepare(CancellationToken cancel) => _answerer ??= new(Reading, () => Draft.Scenario, cancel);
}

/// <summary>A quotation that the rules have.</summary>
/// <param name="Citation">Its clause.</param>
/// <param name="Sentences">The whole sentences that it is from.</param>
/// <param name="Doubt">How a cut may have turned their meaning; null if none did.</param>
public sealed record CheckedQuotation(string Citation, string Sentences, string? Doubt);
