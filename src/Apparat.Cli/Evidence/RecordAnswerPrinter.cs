using System.Text;
using System.Text.Json.Nodes;
using Apparat.FactChecking.Asking;
using Apparat.Reporting;
using Apparat.Reporting.Cards;

namespace Apparat.Cli;

/// <summary><c>apparat ask</c> on a case: the rows of the record that bear on a question, with their sources.</summary>
internal sealed class RecordAnswerPrinter(Terminal terminal)
{
    public void Print(string scenario, string question, bool json)
    {
        var found = RecordLibrary.Of(scenario).Ask(question);
        if (json)
            terminal.Write(Json(question, found));
        else
            terminal.Prose(Text(found));
        if (found.Rows is [])
            terminal.Say("Try other words, or a name and a year. For your own rules, name their file: apparat ask by-laws.docx \"…\"");
    }

    private static string Text(FoundRows found)
    {
        var text = new StringBuilder();
        ClaimsText.Wrap(text, found.Lead, "", "");
        foreach (var row in found.Rows)
        {
            var cited = new FactCitationWording(row.Case, inFull: true).Of(row.Shown);
            ClaimsText.Wrap(text.Append('\n'), cited.Lead.Length > 0 ? $"{cited.Lead}: {cited.Text}" : cited.Text, "- ", "  ");
            if (cited.Source.Length > 0)
                ClaimsText.Wrap(text, $"[{cited.Source}]", "  ", "  ");
        }
        return text.ToString();
    }

    private static JsonObject Json(string question, FoundRows found) =>
        new()
        {
            ["schema"] = "apparat/facts/1",
            ["question"] = question,
            ["not_mentioned"] = Terminal.List(found.Lacks, word => word),
            ["facts"] = Terminal.List(found.Rows, Json),
        };

    private static JsonObject Json(FoundRow row)
    {
        var fact = ClaimsJson.Of(row.Shown);
        fact["id"] = row.Searched.Row.Id is [_, ..] id ? id : null;
        fact["case"] = row.Case.Name;
        return fact;
    }
}
