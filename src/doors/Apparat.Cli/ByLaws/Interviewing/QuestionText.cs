using System.Text;

namespace Apparat.Cli;

/// <summary>A question as the terminal shows it.</summary>
internal static class QuestionText
{
    private const int Width = 112;

    public static string Menu(Terminal terminal, ControlQuestion question)
    {
        var text = new StringBuilder();
        Writing.Wrap(text, question.Reading is "" ? question.Text : $"{question.Text} {question.Reading}.", terminal.Fit(Width), "", "");
        foreach (var (at, clause) in question.Clauses.Index())
        {
            var repeatsHeading = at > 0 && question.Clauses[at - 1].Heading == clause.Heading;
            var place = repeatsHeading ? Writing.Capital(clause.Citation) : clause.Place;
            var mark = clause.Id == question.Likely ? ", the likely sentence" : "";
            Writing.Wrap(text, $"{place}{mark}: “{clause.Quote}”", terminal.Fit(Width), "  > ", "    ");
        }
        return text + Choices(terminal, question.Choices.Select(choice => choice.IsLikely ? $"{choice.Label} (likely)" : choice.Label));
    }

    public static string Choices(Terminal terminal, IEnumerable<string> labels)
    {
        var text = new StringBuilder();
        foreach (var (at, label) in labels.Index())
            Writing.Wrap(text, label, terminal.Fit(Width), $"  [{at + 1}] ", "      ");
        return text.ToString().TrimEnd();
    }

    /// <summary>The menu for somebody who answers on the command line.</summary>
    public static string WithOptions(Terminal terminal, ControlQuestion question) =>
        $"\n{Menu(terminal, question)}\n  Answer: {OptionsFor(question)}\n";

    /// <summary>How to answer the question of a chain, or to correct it.</summary>
    public static string Hint(ChainAnswer chain, string documents) =>
        chain switch
        {
            { ToCheck: [_, ..], Likely: ChainEnd.Unknown } =>
                $"To answer: apparat control {documents}, at a terminal or with the options above.",
            { ToCheck: [_, ..] } =>
                $"To answer: apparat control {documents}, at a terminal or with the options above. If the likely answers are right, add --confirm {ChainAnswer.AllLikely}.",
            { Question: { } question } => $"To answer: apparat control {documents} {OptionsFor(question)}",
            _ => $"If a link is wrong or missing, say what is right: apparat control {documents} --confirm \"link=X appoints Y\"",
        };

    private static string OptionsFor(ControlQuestion question)
    {
        var byNumber = $"--choose \"{question.Id}=CHOICE\"";
        return question.Example.Length == 0
            ? byNumber
            : $"{byNumber}, or in words: --confirm {ImportSummary.Typed($"{question.Id}={question.Example}")}";
    }
}
