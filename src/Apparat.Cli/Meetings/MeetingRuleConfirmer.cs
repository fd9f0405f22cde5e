using Apparat.Cli.Importing;
using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;

namespace Apparat.Cli.Meetings;

/// <summary>Shows each rule that a count or a paper is about to use beside its sentence, and asks once whether it is right.</summary>
internal sealed class MeetingRuleConfirmer(Terminal terminal, MeetingForm form, CancellationToken cancel)
{
    /// <summary>Whether a notice or a calendar is written, so that every deadline is in use.</summary>
    public bool WritesDates { get; init; }

    public bool HasRuleToSettle(PreparedMeeting prepared) => ToSettle(prepared.WorkOut(form)).Any();

    /// <summary>Each answer is saved at once.</summary>
    public ByLawDocument Run(ByLawDocument byLaws)
    {
        var asked = new HashSet<string>();
        while (true)
        {
            var meeting = byLaws.Meeting(form, cancel);
            if (ToSettle(meeting).FirstOrDefault(rule => asked.Add(rule.Id)) is not { } next)
                return byLaws;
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
            if (Read("y yes, n no, Enter skip: ")?.ToLowerInvariant() is ("y" or "yes" or "n" or "no") and var key)
                answered = answered with { Exceptions = [.. answered.Exceptions ?? [], new(next.Id, key[0] == 'y')] };
        }
        return answered;

        static ExceptionView[] ExceptionsOf(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Exceptions ?? [];
    }

    private static RuleDoubt? DoubtIn(MeetingView meeting) => (meeting.Count ?? meeting.Door)?.Doubt;

    private IEnumerable<RuleView> ToSettle(MeetingView meeting) =>
        InUse(meeting).Where(rule => !rule.IsConfirmed || rule.Id == DoubtIn(meeting)?.Rule.Id);

    private IEnumerable<RuleView> InUse(MeetingView meeting)
    {
        if (meeting is { Signatures: not null, Request: { } request })
            yield return request;
        foreach (var deadline in meeting.Deadlines.Where(deadline => WritesDates || (form.Sent is not null && deadline.IsNotice)))
            yield return deadline.Rule;
        if (meeting is { Count: not null, Chosen: { } decision })
            yield return decision.Rule;
        if (WritesDates || meeting.Count is not null || form.Tally is { Present: not null } or { Weights.InPerson: not null })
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
        if (rule.Readings.Length > 1)
            List(rule.Readings);
    }

    private ByLawDocument Settle(ByLawDocument byLaws, RuleView rule)
    {
        while (Ask(rule) is { } answer)
        {
            try
            {
                return new DocumentLoader(terminal).TrySave(byLaws.Confirm(answer, form.Kind, cancel), cancel);
            }
            catch (ByLawException refusal)
            {
                terminal.Say(refusal.Message);
            }
        }
        return byLaws;
    }

    // Null if the user skips the rule.
    private ConfirmedAnswerArgument? Ask(RuleView rule)
    {
        var agree = rule.Readings.Length switch
        {
            0 => "",
            1 => "y yes, ",
            var count => $"1-{count} choose, ",
        };
        while (Read($"{agree}a another sentence, c change, Enter skip: ") is { } key)
        {
            var answer = key.ToLowerInvariant() switch
            {
                "y" or "yes" => new ConfirmedAnswerArgument(rule.Id),
                "a" => AskForSentence(rule),
                "c" => Read($"Type the rule, such as {rule.Examples}. If there is none, type \"none\": ") is { } words
                    ? ConfirmedAnswerArgument.Parse($"{rule.Id}={words}")
                    : null,
                _ => Pick(rule.Readings, key) is { } reading ? new(rule.Id, reading) : null,
            };
            if (answer is not null)
                return answer;
        }
        return null;
    }

    private ConfirmedAnswerArgument? AskForSentence(RuleView rule)
    {
        List(rule.Others.Select(Quote));
        return Read($"{(rule.Others is [] ? "Type" : "Choose one, or type")} @ and the number of a clause or some of its words: ") switch
        {
            ['@', .. var place] => new(rule.Id, Clause: place.Trim()),
            { } key when Pick(rule.Others, key) is { } sentence => new(rule.Id, Clause: sentence.Quote),
            _ => null,
        };
    }

    private void List(IEnumerable<string> choices) => terminal.SayAll(choices.Select((choice, at) => $"  {at + 1}) {choice}"));

    // The wait for a line cannot be interrupted, so it is watched from outside.
    private string? Read(string prompt)
    {
        terminal.Error.Write(prompt);
        var line = Task.Run(terminal.Input.ReadLine, cancel).WaitAsync(cancel).GetAwaiter().GetResult();
        return string.IsNullOrWhiteSpace(line) ? null : line.Trim();
    }

    private static T? Pick<T>(T[] choices, string key)
        where T : class => key is [>= '1' and <= '9'] ? choices.ElementAtOrDefault(key[0] - '1') : null;

    private static string Quote(Excerpt clause) => $"{Writing.Capital(clause.Citation)}: “{clause.Quote}”";
}
