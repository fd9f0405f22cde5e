namespace Apparat.Cli;

/// <summary>The form of one rule at the terminal. It is filled in, and a number changes one of its lines.</summary>
internal sealed class FormInterview(Terminal terminal, Keyboard keyboard, RuleForm form)
{
    public const string NoneOfThese = "n";

    private FormFigure _figure = form.Figures[0];
    private FormChoice? _whole;
    private FormChoice? _meetings;
    private FormChoice? _needs;

    private FormChoice Whole => _whole ?? _figure.Wholes[0];

    private FormChoice? Meetings => _meetings ?? _figure.Meetings.FirstOrDefault();

    private FormChoice? Needs => _needs ?? _figure.Needs.FirstOrDefault();

    /// <summary>What it saves, as <c>--confirm</c> takes it.</summary>
    public IEnumerable<string> Rules =>
        new[]
        {
            _figure.Command(form.Id, Whole.Words + Needs?.Words),
            Meetings is { Words: [_, ..] kinds } ? $"{form.Id}-at={kinds}" : null,
        }.OfType<string>();

    /// <summary>Shows it until a key does not change a line, and gives that key. Null at the end of the input.</summary>
    public string? Run()
    {
        while (true)
        {
            var lines = Lines().ToList();
            terminal.Say(QuestionText.Choices(terminal, lines.Select(line => line.Text)));
            var key = keyboard
                .Read($"y save, a number to change that line, {NoneOfThese} none of these clauses, Enter skip, q stop: ")
                ?.ToLowerInvariant();
            if (key is null || Keyboard.Pick(lines, key) is not { } chosen)
                return key;
            chosen.Change();
        }
    }

    private IEnumerable<Line> Lines()
    {
        yield return new($"The figure: {_figure.Label}", ChooseFigure);
        if (_figure.Wholes.Length > 1)
            yield return new($"A share of: {Whole.Label}", () => _whole = Choose("A share of what?", _figure.Wholes) ?? _whole);
        if (Meetings is { } meetings)
            yield return new($"At: {meetings.Label}", () => _meetings = Choose("At which meetings?", _figure.Meetings) ?? _meetings);
        if (Needs is { } needs)
            yield return new($"What else: {needs.Label}", () => _needs = Choose("What else is needed?", _figure.Needs) ?? _needs);
    }

    private void ChooseFigure()
    {
        if (keyboard.Choose("Which figure holds?", form.Figures, figure => figure.Label) is { } other && other != _figure)
            (_figure, _whole, _meetings, _needs) = (other, null, null, null);
    }

    private FormChoice? Choose(string question, FormChoice[] choices) => keyboard.Choose(question, choices, choice => choice.Label);

    private sealed record Line(string Text, Action Change);
}
