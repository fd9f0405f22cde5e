namespace Apparat.Cli;

/// <summary>The by-laws during one command. They are read only if the store lacks their rules, or a rule is to be confirmed.</summary>
internal sealed class MeetingByLaws(Terminal terminal, string[] files, MeetingKind kind, string? body, CancellationToken cancel)
{
    private readonly StoredMeeting? _stored = body is null ? new(terminal.StoreFolder, files, kind) : null;
    private readonly DocumentLoader _loader = new(terminal);
    private ByLawDocument? _opened;
    private ByLawDocument? _current;
    private PreparedMeeting? _rules;

    public required Func<ByLawDocument> Open { get; init; }

    public required Keyboard Keyboard { get; init; }

    public Interview Interview => field ??= new(terminal, Keyboard, cancel) { Meeting = kind, Body = Rules.BodyId };

    public PreparedMeeting Rules => _rules ??= Prepare(Document);

    private ByLawDocument Document
    {
        get => _current ??= _opened = Open();
        set => (_current, _rules) = (value, null);
    }

    /// <summary>Takes the rules of <c>--confirm</c>, and tells how the document was read.</summary>
    public void Start(string[] confirmed, string? decision, bool mustRead)
    {
        _rules = mustRead || confirmed is not [] ? null : _stored?.Find();
        _loader.SayUsing(_rules is { UsesImport: true } ? ImportFolder.FindFor(files[0]) : null);
        foreach (var rule in confirmed)
            Document = Interview.Confirm(Document, rule, decision);
        terminal.SayAll(Rules.Notices);
    }

    /// <summary>Asks about the rules and exceptions that a form uses, if somebody is there. Gives the form with their answers.</summary>
    /// <param name="form">What is worked out.</param>
    /// <param name="kept">The rules of its day.</param>
    /// <param name="datesFor">The meeting whose notice or calendar is written, if any.</param>
    public MeetingForm Settle(MeetingForm form, RulesOfTheDay kept, MeetingRecord? datesFor = null)
    {
        ConfirmRules(form, kept, datesFor);
        return Keyboard.CanAsk ? AskForExceptions(form, kept.Over(Rules)) : form;
    }

    /// <summary>The same without the exceptions, whose answers belong to one vote.</summary>
    public void ConfirmRules(MeetingForm form, RulesOfTheDay kept, MeetingRecord? datesFor = null)
    {
        if (Keyboard.CanAsk && (Rules.Change is not null || OpenIn(Rules).Questions.Any()))
            Document = Interview.Run(Document, byLaws => OpenIn(Prepare(byLaws)));

        OpenQuestions OpenIn(PreparedMeeting today) =>
            new([
                .. RulesInUse.Ask(AgendaDeadlines.Only(kept.Over(today), datesFor ?? new()), form, datesFor is not null, Interview.Skipped),
            ]);
    }

    public void Save()
    {
        if (_opened is null)
            return;
        var saved = _loader.SaveChanges(_opened, Document, cancel);
        _loader.SaySaved(_opened, saved);
        _stored?.Keep(saved);
    }

    private MeetingForm AskForExceptions(MeetingForm form, PreparedMeeting rules)
    {
        var asked = new HashSet<string>();
        while (Array.Find(ExceptionsIn(rules.WorkOut(form)), one => one.Applies is null && asked.Add(one.Id)) is { } next)
        {
            var question = string.Join("\n  ", [next.Question, .. next.Clauses.Select(clause => $"{clause.Place}: “{clause.Quote}”")]);
            if (Keyboard.ReadYesOrNo(form.Motion is [_, ..] motion ? $"On “{motion}”:\n{question}" : question) is { } applies)
                form = form with { Exceptions = [.. form.Exceptions ?? [], new(next.Id, applies)] };
        }
        return form;

        static ExceptionView[] ExceptionsIn(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Exceptions ?? [];
    }

    private PreparedMeeting Prepare(ByLawDocument byLaws) =>
        body is null ? byLaws.PrepareMeeting(kind) : byLaws.PrepareMeeting(body, cancel);
}
