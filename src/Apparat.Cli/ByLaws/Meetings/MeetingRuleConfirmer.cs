using Apparat.Agendas;
using Apparat.Cli.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;
using Apparat.Tallying;

namespace Apparat.Cli.Meetings;

/// <summary>Shows each rule that a count or a paper is about to use beside its sentence, and asks once whether it is right.</summary>
internal sealed class MeetingRuleConfirmer(Terminal terminal, MeetingForm form, CancellationToken cancel)
{
    private const int MostOthersShown = 2;

    private readonly RuleQuestionPrompt _prompt = new(terminal, cancel);

    /// <summary>Gives the meeting of the body that meets.</summary>
    public required Func<ByLawDocument, PreparedMeeting> Prepare { get; init; }

    /// <summary>Whether a notice or a calendar is written, so that every deadline is in use.</summary>
    public bool WritesDates { get; init; }

    /// <summary>The rules that the user has skipped. They come up again only where a result waits for them.</summary>
    public required HashSet<string> Skipped { get; init; }

    public bool HasRuleToSettle(PreparedMeeting prepared) =>
        prepared.Change is not null
        || (prepared.WorkOut(form) is var meeting && (ToSettle(meeting).Any() || RulesInUse.Ambiguous(meeting) is not null));

    /// <summary>Each answer is saved at once.</summary>
    public ByLawDocument Run(ByLawDocument byLaws)
    {
        var (asked, askedWhich) = (new HashSet<string>(), new HashSet<string>());
        var before = byLaws = _prompt.AskAboutChange(byLaws);
        while (true)
        {
            var meeting = Prepare(byLaws).WorkOut(form);
            if (RulesInUse.Ambiguous(meeting) is { IsConfirmed: true } open && askedWhich.Add(open.Id))
            {
                byLaws = ChooseReading(byLaws, open);
                continue;
            }
            if (ToSettle(meeting).FirstOrDefault(rule => asked.Add(rule.Id)) is not { } next)
                return byLaws == before ? byLaws : _prompt.AskWhetherTheyHold(byLaws, "Do all other saved rules still hold?");
            Show(next, DoubtIn(meeting) is { } doubt && doubt.Rule.Id == next.Id ? doubt.Sentence : null);
            byLaws = Settle(byLaws, next);
            terminal.Say("");
        }
    }

    /// <summary>The form with the user's answer to each exception that could change the count. Those hold for this vote alone.</summary>
    public MeetingForm AskForExceptions(PreparedMeeting prepared)
    {
        var (answered, asked) = (form, new HashSet<string>());
        while (ExceptionsOf(prepared.WorkOut(answered)).FirstOrDefault(one => one.Applies is null && asked.Add(one.Id)) is { } next)
        {
            terminal.Say(Terminal.Clean(next.Question));
            terminal.SayAll(next.Clauses.Select(clause => $"  {Quote(clause)}"));
            if (_prompt.ReadYesOrNo() is { } applies)
                answered = answered with { Exceptions = [.. answered.Exceptions ?? [], new(next.Id, applies)] };
        }
        return answered;

        static ExceptionView[] ExceptionsOf(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Exceptions ?? [];
    }

    private static RuleDoubt? DoubtIn(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Doubt;

    private IEnumerable<RuleView> ToSettle(MeetingView meeting) =>
        InUse(meeting)
            .Where(rule =>
                (!rule.IsConfirmed && (!Skipped.Contains(rule.Id) || meeting.Count?.Verdict == CountVerdict.Open))
                || rule.Id == DoubtIn(meeting)?.Rule.Id
            );

    private IEnumerable<RuleView> InUse(MeetingView meeting)
    {
        if (meeting is { Signatures: not null, Request: { } request })
            yield return request;
        foreach (var deadline in meeting.Deadlines.Where(deadline => WritesDates || (form.Sent is not null && deadline.IsNotice)))
            yield return deadline.Rule;
        foreach (var rule in RulesInUse.OfVote(meeting, form))
            yield return rule;
        if (WritesDates || form.Tally is { Present: not null } or { Weights.InPerson: not null })
            yield return meeting.Chosen?.Quorum ?? meeting.Quorum;
    }

    private void Show(RuleView rule, Excerpt? rival)
    {
        terminal.Say($"{rule.Title}: {rule.Words}.");
        terminal.SayAll(rule.Clauses.Select(clause => $"  {Quote(clause)}"));
        if (rule.Caution.Length > 0)
            terminal.Say($"  {rule.Caution}");
        if (rival is not null)
            terminal.Say($"  Another sentence would change the result. {Quote(rival)}");
        terminal.SayAll(
            rule.Others.Where(other => other != rival)
                .Take(MostOthersShown)
                .Select(other => $"  Or does this give the rule? {Quote(other)}")
        );
        if (rule.Readings.Length > 1)
            _prompt.List(rule.Readings);
    }

    private ByLawDocument ChooseReading(ByLawDocument byLaws, RuleView rule) =>
        _prompt.Choose(
            string.Join("\n  ", ["The result depends on how this is read. Which holds?", .. rule.Clauses.Select(Quote)]),
            rule.Readings,
            words => words
        )
            is { } reading
            ? Save(byLaws, new(rule.Id, reading))
            : byLaws;

    private ByLawDocument Save(ByLawDocument byLaws, ConfirmedAnswerArgument answer) =>
        new DocumentLoader(terminal).TrySave(_prompt.Confirm(byLaws, answer with { Body = Prepare(byLaws).BodyId }, form.Kind), cancel);

    private ByLawDocument Settle(ByLawDocument byLaws, RuleView rule)
    {
        while (Ask(byLaws, rule) is { } answer)
        {
            try
            {
                return Save(byLaws, answer);
            }
            catch (ByLawException refusal)
            {
                terminal.Say(refusal.Message);
            }
        }
        Skipped.Add(rule.Id);
        return byLaws;
    }

    // Null if the user skips the rule.
    private ConfirmedAnswerArgument? Ask(ByLawDocument byLaws, RuleView rule)
    {
        var agree = rule.Readings.Length switch
        {
            0 => "",
            1 => "y yes, ",
            var count => $"1-{count} choose, ",
        };
        while (_prompt.Read($"{agree}a another sentence, c change, Enter skip: ") is { } key)
        {
            var answer = key.ToLowerInvariant() switch
            {
                "y" or "yes" => new ConfirmedAnswerArgument(rule.Id),
                "a" => AskForSentence(rule) is { } clause ? AskForFigure(rule, clause, ReadingsIn(byLaws, rule, clause)) : null,
                "c" => AskForFigure(rule, clause: null, []),
                _ => RuleQuestionPrompt.Pick(rule.Readings, key) is { } reading ? new(rule.Id, reading) : null,
            };
            if (answer is not null)
                return answer;
        }
        return null;
    }

    private string? AskForSentence(RuleView rule)
    {
        _prompt.List(rule.Others.Select(Quote));
        var key = _prompt.Read(
            rule.Others is []
                ? "Type the number of its clause, or some of its words: "
                : "Choose one, or type \"clause 7\" or some of its words: "
        );
        return key is null
            ? null
            : RuleQuestionPrompt.Pick(rule.Others, key)?.Quote
                ?? (key.Split(' ') is ["clause" or "Clause", var number] ? number : key.TrimStart('@', ' '));
    }

    // What Apparat reads in another sentence. Nothing is saved before the user has seen that.
    private string[] ReadingsIn(ByLawDocument byLaws, RuleView rule, string clause)
    {
        try
        {
            var tried = byLaws.Confirm(
                new ConfirmedAnswerArgument(rule.Id, Clause: clause) { Body = Prepare(byLaws).BodyId },
                form.Kind,
                cancel
            );
            var read = InUse(Prepare(tried).WorkOut(form)).FirstOrDefault(one => one.Id == rule.Id);
            terminal.SayAll((read?.Clauses ?? []).Select(sentence => $"  {Quote(sentence)}"));
            return read?.Readings ?? [];
        }
        catch (ByLawException refusal)
        {
            terminal.Say(refusal.Message);
            return [];
        }
    }

    // The menu has letters, since a typed number is a figure.
    private ConfirmedAnswerArgument? AskForFigure(RuleView rule, string? clause, string[] read)
    {
        var menu = (read is [] ? rule.Figures : read)
            .Append("none")
            .Select((words, at) => (Key: $"{(char)('a' + at)}", Words: words))
            .ToList();
        terminal.SayAll(menu.Select(item => $"  {item.Key}) {item.Words}"));
        if (_prompt.Read("Choose a letter, or type the rule in your own words: ") is not { } typed)
            return null;
        var answer = ConfirmedAnswerArgument.Parse(
            $"{rule.Id}={menu.Find(item => item.Key.Equals(typed, StringComparison.OrdinalIgnoreCase)).Words ?? typed}"
        );
        return answer with { Clause = answer.Clause ?? clause };
    }

    private static string Quote(Excerpt clause) => $"{clause.Place}: “{clause.Quote}”";
}
