using Apparat.Reviewing.Meetings;

namespace Apparat.Cli.Importing;

/// <summary>Confirms rules, and puts the questions that this raises to the person at the terminal.</summary>
internal sealed class RuleQuestionPrompt(Terminal terminal, CancellationToken cancel)
{
    /// <summary>If not, such a question is thrown with its choices.</summary>
    public bool CanAsk { get; init; } = true;

    /// <exception cref="ByLawException">The rule cannot be used, or none of the choices was taken.</exception>
    public ByLawDocument Confirm(ByLawDocument byLaws, ConfirmedAnswerArgument answer, MeetingKind? meeting = null)
    {
        try
        {
            var changed = byLaws.Confirm(answer, meeting, cancel);
            terminal.SayAll(changed.RulesAddedTo(byLaws).Select(name => Terminal.Clean($"Added a new rule: {name}.")));
            return changed;
        }
        catch (ByLawException question) when (CanAsk && question.Choices is not [])
        {
            var choice =
                Choose(question.Message, question.Choices, one => one.Label) ?? throw new ByLawException("That rule was not saved.");
            return Confirm(byLaws, ConfirmedAnswerArgument.Parse(choice.Rule) with { Body = answer.Body }, meeting);
        }
    }

    /// <summary>Shows what has changed in the document, if anything, and saves a yes.</summary>
    public ByLawDocument AskAboutChange(ByLawDocument byLaws)
    {
        if (byLaws.Change is not { } change)
            return byLaws;
        terminal.SayAll([DocumentChange.Mark, .. change.Lines.Select(line => $"  {line}")]);
        return AskWhetherTheyHold(byLaws, "Do the saved rules still hold?");
    }

    public ByLawDocument AskWhetherTheyHold(ByLawDocument byLaws, string question) =>
        byLaws.Change is not null && ReadYesOrNo(question) == true
            ? new DocumentLoader(terminal).TrySave(byLaws.Confirm(DocumentChange.Id, cancel: cancel), cancel)
            : byLaws;

    /// <summary>Null if the person takes none.</summary>
    public T? Choose<T>(string question, T[] choices, Func<T, string> label)
        where T : class
    {
        terminal.Say(question);
        List(choices.Select(label));
        while (Read($"{(choices.Length > 1 ? $"1-{choices.Length} choose" : "1 take it")}, Enter skip: ") is { } key)
        {
            if (Pick(choices, key) is { } choice)
                return choice;
        }
        return null;
    }

    public static T? Pick<T>(T[] choices, string key)
        where T : class => choices.Where((_, at) => key == $"{at + 1}").FirstOrDefault();

    public void List(IEnumerable<string> choices) => terminal.SayAll(choices.Select((choice, at) => $"  {at + 1}) {choice}"));

    /// <summary>Null if the person skips it.</summary>
    public bool? ReadYesOrNo(string question = "") =>
        Read($"{question} y yes, n no, Enter skip: ".TrimStart())?.ToLowerInvariant() is ("y" or "yes" or "n" or "no") and var key
            ? key[0] == 'y'
            : null;

    /// <summary>Null for an empty line. The wait for a line cannot be interrupted, so it is watched from outside.</summary>
    public string? Read(string prompt)
    {
        terminal.Error.Write(prompt);
        var line = Task.Run(terminal.Input.ReadLine, cancel).WaitAsync(cancel).GetAwaiter().GetResult();
        return string.IsNullOrWhiteSpace(line) ? null : line.Trim();
    }
}
