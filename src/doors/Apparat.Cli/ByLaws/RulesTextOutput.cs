using System.Text;

namespace Apparat.Cli;

/// <summary>What <c>rules</c> prints.</summary>
internal static class RulesTextOutput
{
    private const int Width = 112;

    public static string Of(Terminal terminal, RulesSheet sheet, bool withQuotes, string documents)
    {
        var (text, topics) = (new StringBuilder(), new TopicText(terminal));
        Wrap(sheet.Title, "");
        if (sheet.WhoIsWho.Certainty != RuleView.NotConfirmed)
            Given(sheet.WhoIsWho);
        foreach (var section in sheet.Sections)
        {
            text.Append('\n').Append(section.Title).Append('\n');
            foreach (var line in section.Lines)
            {
                if (line.Topic is { } topic)
                    text.Append(topics.Of(topic, line.Id, indent: 2));
                else
                    Given(line);
            }
        }
        text.Append('\n');
        if (sheet.Sections.Any(section => section.Lines.Any(line => line.Topic is not null)))
            text.Append($"To confirm rules, those of the next meeting first, run this in a terminal: apparat rules {documents}\n");
        Wrap(ByLawReview.NoLegalAdvice, "");
        return text.ToString();

        void Given(SheetLine line)
        {
            Wrap($"{line.Text} [{line.Certainty}{(line.Citation.Length > 0 ? $"; {line.Citation}" : "")}]", "  ");
            foreach (var quote in withQuotes ? line.Quotes : [])
                Wrap($"“{quote}”", "    > ");
        }

        void Wrap(string words, string indent) =>
            Writing.Wrap(text, words, terminal.Fit(Width), indent, indent.Length == 2 ? "    " : indent);
    }
}
