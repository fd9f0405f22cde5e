using System.Text;

namespace Apparat.Cli;

internal static class RulesTextOutput
{
    private const int Width = 112;
    private const int Margin = 4;
    private const int MostToCheck = 3;

    public static string Of(Terminal terminal, RulesSheet sheet, bool withQuotes)
    {
        var text = new StringBuilder();
        var labels = sheet.Sections.SelectMany(section => section.Lines).Select(line => line.Label).Append(RulesSheet.PleaseCheck);
        var indent = new string(' ', Margin + labels.Max(label => label.Length));
        Wrap(terminal, text, sheet.Title, "", "");
        Line(sheet.WhoIsWho);
        foreach (var section in sheet.Found)
        {
            text.Append('\n').Append(section.Title).Append('\n');
            foreach (var line in section.Lines)
                Line(line);
        }
        if (sheet.NotFound.Length > 0)
            Wrap(terminal, text.Append('\n'), sheet.NotFound, "", "");
        Wrap(
            terminal,
            text.Append('\n'),
            "“Read” is Apparat's own reading, and “please check” its best guess. This is not legal advice.",
            "",
            ""
        );
        return text.ToString();

        void Line(SheetLine line)
        {
            Wrap(
                terminal,
                text,
                line.Citation.Length > 0 ? $"{line.Text} [{line.Citation}]" : line.Text,
                $"  {line.Label}".PadRight(indent.Length),
                indent
            );
            foreach (var quote in withQuotes && !line.IsOnlyQuoted ? line.Quotes : [])
                Wrap(terminal, text, $"“{quote}”", indent + "> ", indent + "> ");
        }
    }

    /// <summary>The first few questions, each with its clause. Empty if nothing is open.</summary>
    public static string ToCheck(Terminal terminal, List<ControlQuestion> questions, string documents)
    {
        if (questions.Count == 0)
            return "";
        var text = new StringBuilder("\nWorth checking\n");
        foreach (var (index, question) in questions.Take(MostToCheck).Index())
        {
            var clause = question.Clauses.FirstOrDefault(one => one.Id == question.Likely) ?? question.Clauses.FirstOrDefault();
            Wrap(
                terminal,
                text,
                $"{question.Text}{(clause is null ? "" : $" See {clause.Citation}.")} [{question.Id}]",
                $"  {index + 1}. ",
                "     "
            );
        }
        return text.Append($"To answer {Writing.Count(questions.Count, "question")}, run this in a terminal: apparat rules {documents}\n")
            .ToString();
    }

    private static void Wrap(Terminal terminal, StringBuilder text, string words, string first, string further) =>
        Writing.Wrap(text, words, terminal.Fit(Width), first, further);
}
