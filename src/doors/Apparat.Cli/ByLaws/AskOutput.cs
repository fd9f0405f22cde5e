using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>ask</c> prints.</summary>
internal static class AskOutput
{
    private const int Width = 112;

    public static string Text(Terminal terminal, RuleAnswer answer, string documents, bool withQuotes)
    {
        var (text, view) = (new StringBuilder(), AskView.Of(answer));
        if (view.Text.Length > 0)
            Wrap(view.Text, "", "");
        foreach (var (index, step) in view.Steps.Index())
        {
            Wrap(step.Text, step.IsReading ? "" : $"{index + 1, 2}. ", "    ");
            foreach (var clause in withQuotes ? step.Clauses : [])
                Wrap($"{clause.Citation}: {clause.Shown}", "    > ", "    > ");
        }
        foreach (var clause in view.Deciding)
            Wrap(Quoted(clause), "  ", "    ");
        var topics = new TopicText(terminal);
        foreach (var topic in view.Topics)
            text.Append(text.Length > 0 ? "\n" : "").Append(topics.Of(topic));
        Section(view.FurtherTitle, view.Further.Select(Quoted));
        Section("Choose one with --decision", view.Choices.Select(choice => $"{choice.Text} [{choice.Id}]"));
        Section("Understood as", view.Understood is "" ? [] : [view.Understood]);
        Section("Arithmetic", view.Arithmetic);
        Section("Where your rules are silent, the law says", answer.Law);
        if (answer.Form is { } form)
            text.Append($"\nTo confirm the rule and count by it\n  apparat meeting {documents} {MeetingOptions.Spell(form)}\n");
        text.Append('\n');
        Wrap(string.Join(' ', answer.Caveats.Add(ByLawReview.NoLegalAdvice)), "", "");
        return text.ToString();

        void Section(string title, IEnumerable<string> lines)
        {
            foreach (var (index, line) in lines.Index())
            {
                text.Append(index == 0 ? $"\n{title}\n" : "");
                Wrap(line, "  ", "    ");
            }
        }

        void Wrap(string words, string first, string further) => Writing.Wrap(text, words, terminal.Fit(Width), first, further);
    }

    public static JsonObject Json(string fileName, string question, RuleAnswer answer) =>
        new()
        {
            ["schema"] = "apparat/ask/1",
            ["document"] = fileName,
            ["question"] = question,
            ["verdict"] = Verdict(answer.Verdict),
            ["meets_rule"] =
                answer.MeetsRule ? true
                : answer.Verdict == "no" ? false
                : null,
            ["by_figures"] = Verdict(answer.ByFigures),
            ["answer"] = answer.Text,
            ["topics"] = JsonArrays.Of(answer.Topics, TopicText.Json),
            ["understood"] = answer.Understood,
            ["missing"] = answer.Missing?.ToString().ToLowerInvariant(),
            ["arithmetic"] = JsonArrays.Of(answer.Arithmetic, sum => sum),
            ["steps"] = JsonArrays.Of(AskView.StepsOf(answer), Step),
            ["clauses"] = JsonArrays.Of(answer.Clauses, clause => clause.Id),
            ["quotes"] = JsonArrays.Of(answer.Clauses, clause => clause.Quote),
            ["not_counted"] = JsonArrays.Of(answer.NotCounted, clause => clause.Quote),
            ["form"] = answer.Form is { } form ? MeetingOptions.Spell(form) : null,
            ["choices"] = JsonArrays.Of(AskView.ChoicesOf(answer), choice => new JsonObject { ["id"] = choice.Id, ["text"] = choice.Text }),
            ["law"] = JsonArrays.Of(answer.Law, section => section),
            ["confirmed"] = answer.IsConfirmed,
            ["caveats"] = JsonArrays.Of(answer.Caveats, caveat => caveat),
        };

    private static JsonNode? Verdict(string? verdict) =>
        int.TryParse(verdict, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? (JsonNode)number : verdict;

    private static JsonObject Step(StepView step) =>
        new()
        {
            ["text"] = step.Text,
            ["clauses"] = JsonArrays.Of(step.Clauses, clause => clause.Id),
            ["quotes"] = JsonArrays.Of(step.Clauses, clause => clause.Text),
        };

    private static string Quoted(QuotedClause clause) => $"{clause.Citation}: “{clause.Text}”";
}
