namespace Apparat.Cli;

/// <summary>The questions that a command still has.</summary>
/// <param name="Questions">The most important first.</param>
/// <param name="SoFar">What it can say without their answers, in paragraphs.</param>
internal sealed record OpenQuestions(IEnumerable<ControlQuestion> Questions, params string[] SoFar)
{
    /// <summary>The chain of choosers as it stands. It is shown after every answer, even if that has changed nothing.</summary>
    public string Ring { get; init; } = "";
}

/// <summary>Asks for the rules that a command lacks, and saves each answer at once.</summary>
internal sealed class Interview(Terminal terminal, Keyboard keyboard, CancellationToken cancel)
{
    private const string Stop = "q";

    private bool _hasStopped;

    /// <summary>The meeting whose rules are meant, if any.</summary>
    public MeetingKind? Meeting { get; init; }

    /// <inheritdoc cref="ConfirmedAnswerArgument.Body"/>
    public string? Body { get; init; }

    /// <summary>The ids of the questions that the person has left open.</summary>
    public HashSet<string> Skipped { get; } = [];

    /// <summary>Lets it ask again what was skipped or stopped, as for the next item of a meeting.</summary>
    public void StartOver()
    {
        Skipped.Clear();
        _hasStopped = false;
    }

    /// <summary>Asks until nothing is open or the person stops.</summary>
    public ByLawDocument Run(ByLawDocument byLaws, Func<ByLawDocument, OpenQuestions> findOpen)
    {
        if (!keyboard.CanAsk || _hasStopped)
            return byLaws;
        if (byLaws.Change is { } change)
            terminal.SayAll([change.Notice, .. change.Lines.Select(line => $"  {line}")]);
        var before = AskAboutChange(byLaws, "Do the saved rules still hold?");
        var after = AskAll(before, findOpen);
        return after == before ? after : AskAboutChange(after, "Do all other saved rules still hold?");
    }

    /// <summary>Takes a rule as <c>--confirm</c> gives it, and asks back if its words leave something open.</summary>
    /// <exception cref="ByLawException">The rule cannot be used, or nobody has said what it means.</exception>
    public ByLawDocument Confirm(ByLawDocument byLaws, string rule, string? decision = null, MeetingKind? meeting = null)
    {
        try
        {
            var changed = byLaws.Confirm(
                ConfirmedAnswerArgument.Parse(rule) with
                {
                    Body = Body,
                    Decision = decision,
                },
                meeting ?? Meeting,
                cancel
            );
            terminal.SayAll(changed.RulesAddedTo(byLaws).Select(name => $"Added a new rule: {name}."));
            return changed;
        }
        catch (ByLawException question) when (keyboard.CanAsk && question.Choices is not [])
        {
            var meant = keyboard.Choose(question.Message, question.Choices, choice => choice.Label);
            return Confirm(byLaws, meant?.Rule ?? throw new ByLawException("That rule was not saved."), meeting: meeting);
        }
    }

    /// <inheritdoc cref="Confirm"/>
    public ByLawDocument ConfirmAll(ByLawDocument byLaws, IEnumerable<string> rules, MeetingKind? meeting = null) =>
        rules.Aggregate(byLaws, (sofar, rule) => Confirm(sofar, rule, meeting: meeting));

    private static string PromptFor(ControlQuestion question) =>
        $"Choose a number, {(question.Example.Length > 0 ? "t type another answer, " : "")}Enter skip, {Stop} stop: ";

    private string MenuOf(ControlQuestion question) => QuestionText.Menu(terminal, question);

    private string KeyOf(ControlQuestion question) => question.Topic is null ? MenuOf(question) : question.Id;

    // An answer can settle other questions or raise new ones, so the command names them again after each.
    private ByLawDocument AskAll(ByLawDocument byLaws, Func<ByLawDocument, OpenQuestions> findOpen)
    {
        var (asked, open) = (new HashSet<string>(), findOpen(byLaws));
        string[] told = [];
        var showsRing = true;
        while (open.Questions.ExceptBy(asked, KeyOf).ToList() is [var next, ..] left)
        {
            var news = open.SoFar.Except(told).Prepend(showsRing ? open.Ring : "").Where(paragraph => paragraph.Length > 0);
            terminal.SayAll(news.Select(paragraph => $"\n{paragraph.TrimEnd()}"));
            terminal.Say(
                $"\n{Writing.Count(left.Count, "question")} left.{(asked.Count == 0 ? " An answer may settle others, or raise more." : "")}"
            );
            told = open.SoFar;
            asked.Add(KeyOf(next));
            if (Ask(byLaws, next) is not { } answered)
            {
                _hasStopped = true;
                Skipped.UnionWith(left.Select(one => one.Id));
                break;
            }
            showsRing = answered != byLaws;
            if (showsRing)
                (byLaws, open) = (answered, findOpen(answered));
            else
                Skipped.Add(next.Id);
        }
        if (asked.Count > 0)
            terminal.Say("");
        return byLaws;
    }

    // The same document if the person skips the question, and null if they stop.
    private ByLawDocument? Ask(ByLawDocument byLaws, ControlQuestion question)
    {
        if (question.Topic is not { } topic)
            return AskByMenu(byLaws, question, MenuOf(question));
        terminal.Say(new TopicText(terminal).Of(topic).TrimEnd());
        if (question.Form is not { Figures: not [] } form)
            return AskByMenu(byLaws, question, ChoicesOf(question));
        var filled = new FormInterview(terminal, keyboard, form);
        while (filled.Run() is { } key and not Stop)
        {
            try
            {
                return key switch
                {
                    "" => byLaws,
                    "y" or "yes" => Save(ConfirmAll(byLaws, filled.Rules, form.Kind)),
                    FormInterview.NoneOfThese => AskByMenu(byLaws, question, ChoicesOf(question)),
                    _ => throw new ByLawException("Type one of these letters, or the number of a line."),
                };
            }
            catch (ByLawException refusal)
            {
                terminal.Say(refusal.Message);
            }
        }
        return null;
    }

    private string ChoicesOf(ControlQuestion question) => QuestionText.Choices(terminal, question.Choices.Select(choice => choice.Label));

    private ByLawDocument? AskByMenu(ByLawDocument byLaws, ControlQuestion question, string menu)
    {
        terminal.Say(menu);
        while (keyboard.Read(PromptFor(question))?.ToLowerInvariant() is { } key and not Stop)
        {
            try
            {
                return key.Length == 0 ? byLaws : Save(ConfirmAll(byLaws, RulesFor(question, key), question.Form?.Kind));
            }
            catch (ByLawException refusal)
            {
                terminal.Say(refusal.Message);
            }
        }
        return null;
    }

    private ImmutableArray<string> RulesFor(ControlQuestion question, string key)
    {
        var wantsToType = key == "t" && question.Example.Length > 0;
        if (wantsToType && keyboard.Read($"Your answer, such as \"{question.Example}\". Add @4.2 to cite clause 4.2: ") is [_, ..] words)
            return [words[0] == '@' ? question.Id + words : $"{question.Id}={words}"];

        var word = key switch
        {
            "y" or "yes" => "Yes",
            "n" or "no" => "No",
            _ => null,
        };
        var choice = Keyboard.Pick(question.Choices, key)
            ?? question.Choices.FirstOrDefault(one => one.Label.Split(':', ',')[0] == word)
            ?? throw new ByLawException("Type one of the numbers in brackets.");
        terminal.Say($"You chose: {choice.Label}");
        return choice.Rules;
    }

    private ByLawDocument AskAboutChange(ByLawDocument byLaws, string question) =>
        byLaws.Change is not null && keyboard.ReadYesOrNo(question) == true ? Save(Confirm(byLaws, DocumentChange.Id)) : byLaws;

    private ByLawDocument Save(ByLawDocument byLaws) => new DocumentLoader(terminal).TrySave(byLaws, cancel);
}
