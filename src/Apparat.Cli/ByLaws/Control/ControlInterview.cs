using System.Globalization;
using System.Text;
using Apparat.Cli.Importing;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Rulebooks.Chains;
using Apparat.Rulebooks.Control;

namespace Apparat.Cli;

/// <summary>Puts the open questions of <c>control</c> to the user, and takes their answers from the keyboard or from options.</summary>
internal sealed class ControlInterview(Terminal terminal, CancellationToken cancel)
{
    private const int Width = 112;

    /// <summary>Asks until nothing is open or the user stops. Each answer is saved at once.</summary>
    public ByLawDocument Run(ByLawDocument byLaws)
    {
        var (told, answers) = ("", 0);
        while (byLaws.Chain(cancel) is var chain && (chain.Question is not null || !byLaws.Control(cancel).Questions.IsEmpty))
        {
            terminal.Say((answers++ > 0 ? "\n" : "") + ChainText.Of(chain with { Question = null }, terminal.Fit(Width)));
            if (chain.Question is null)
                break;
            if (Ask(byLaws, chain.Question) is not { } linked)
                return byLaws;
            byLaws = new DocumentLoader(terminal).TrySave(linked, cancel);
        }

        while (byLaws.Control(cancel) is { Questions: [var question, ..] } answer)
        {
            if (answer.Headline != told)
                terminal.Say(
                    told.Length == 0 ? answer.Headline : $"\nSo far: {answer.Headline} The other questions are for the other routes."
                );
            told = answer.Headline;
            if (Ask(byLaws, question) is not { } answered)
                break;
            byLaws = new DocumentLoader(terminal).TrySave(answered, cancel);
        }
        return byLaws;
    }

    public ByLawDocument Confirm(ByLawDocument byLaws, IEnumerable<string> rules) =>
        rules.Aggregate(byLaws, (sofar, rule) => sofar.Confirm(rule, cancel: cancel));

    /// <summary>Takes an answer such as "amend-by=1".</summary>
    public ByLawDocument Choose(ByLawDocument byLaws, string typed)
    {
        var parts = typed.Split('=', 2, StringSplitOptions.TrimEntries);
        var onChain = byLaws.Chain(cancel).Question;
        var open = onChain?.Id == parts[0] ? [onChain] : byLaws.Control(cancel).Questions;
        var question =
            open.FirstOrDefault(one => one.Id == parts[0])
            ?? throw new UsageException(
                $"\"{parts[0]}\" is no open question. {(open.IsEmpty ? "" : $"Answer {Writing.List(open.Select(one => $"\"{one.Id}\""), "or")}. ")}To correct an answer, use --confirm."
            );
        return
            int.TryParse(parts[^1], CultureInfo.InvariantCulture, out var number)
            && question.Choices.ElementAtOrDefault(number - 1) is { } choice
            ? Confirm(byLaws, choice.Rules)
            : throw new UsageException(
                $"Give \"{question.Id}\" a number from 1 to {question.Choices.Length}, as in --choose \"{question.Id}=1\"."
            );
    }

    /// <summary>A question with the options that answer it.</summary>
    public string WithOptions(ControlQuestion question) => $"{Menu(question)}  Answer: {OptionsFor(question)}\n";

    /// <summary>How to answer the question of a chain, or to correct it.</summary>
    public static string Hint(ChainAnswer chain, string documents) =>
        chain.Question is { } question
            ? $"To answer: apparat control {documents} {OptionsFor(question)}"
            : $"If a link is wrong or missing, say what is right: apparat control {documents} --confirm \"link=X appoints Y\"";

    private static string OptionsFor(ControlQuestion question) =>
        $"--choose \"{question.Id}=CHOICE\"{(question.Example.Length > 0 ? $", or in words: --confirm {ImportSummary.Typed($"{question.Id}={question.Example}")}" : "")}";

    private string Menu(ControlQuestion question)
    {
        var text = new StringBuilder("\n");
        Writing.Wrap(text, question.Text, terminal.Fit(Width), "", "");
        foreach (var clause in question.Clauses)
            Writing.Wrap(
                text,
                $"{Writing.Capital(clause.Citation)}{(clause.Id == question.Likely ? " (the likely sentence)" : "")}: “{clause.Quote}”",
                terminal.Fit(Width),
                "  > ",
                "    "
            );
        foreach (var (index, choice) in question.Choices.Index())
            Writing.Wrap(text, choice.Label, terminal.Fit(Width), $"  [{index + 1}] ", "      ");
        return text.ToString();
    }

    // Null if the user stops.
    private ByLawDocument? Ask(ByLawDocument byLaws, ControlQuestion question)
    {
        terminal.Say(Menu(question).TrimEnd());
        var canType = question.Example.Length > 0;
        while (
            Read($"Choose 1 to {question.Choices.Length}, {(canType ? "t to type another answer, " : "")}or q to stop: ")
                is { } key
                    and not ("q" or "Q")
        )
        {
            try
            {
                if (
                    int.TryParse(key, CultureInfo.InvariantCulture, out var number)
                    && question.Choices.ElementAtOrDefault(number - 1) is { } choice
                )
                {
                    terminal.Say($"You chose: {choice.Label}");
                    return Confirm(byLaws, choice.Rules);
                }
                if (key == "t" && canType && Read($"Your answer, such as \"{question.Example}\": ") is [_, ..] words)
                    return Confirm(byLaws, [$"{question.Id}={words}"]);
                terminal.Say("Type one of the numbers in brackets.");
            }
            catch (ByLawException refused)
            {
                terminal.Say(refused.Message);
            }
        }
        return null;
    }

    private string? Read(string prompt)
    {
        terminal.Error.Write(prompt);
        return Task.Run(terminal.Input.ReadLine, cancel).WaitAsync(cancel).GetAwaiter().GetResult()?.Trim();
    }
}
