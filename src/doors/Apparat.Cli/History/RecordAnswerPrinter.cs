using System.Text;
using System.Text.Json.Nodes;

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
        ClaimsText.Wrap(text, string.Join(' ', found.Pronouns.Add(found.Lead)), "", "");
        foreach (var (index, answer) in found.Answers.Index())
        {
            if (!answer.IsCause)
            {
                Cite(text.Append('\n'), answer, "", "");
                continue;
            }
            ClaimsText.Wrap(text.Append('\n'), answer.Fact.Text, $"{index + 1}. ", "   ");
            foreach (var row in answer.Evidence)
                Cite(text, row, "   - ", "     ");
        }
        if (found is { Answers: [_, ..], Closest: [_, ..] })
            ClaimsText.Wrap(text.Append('\n'), FoundRows.Further, "", "");
        foreach (var row in found.Closest)
            Cite(text.Append('\n'), row, "- ", "  ");
        return text.ToString();
    }

    private static void Cite(StringBuilder text, FoundRow row, string first, string indent)
    {
        var cited = new FactCitationWording(row.Case.Sources, inFull: true).Of(row.Shown);
        ClaimsText.Wrap(text, cited.Lead.Length > 0 ? $"{cited.Lead}: {cited.Text}" : cited.Text, first, indent);
        if (cited.Source.Length > 0)
            ClaimsText.Wrap(text, $"[{cited.Source}]", indent, indent);
    }

    private static JsonObject Json(string question, FoundRows found) =>
        new()
        {
            ["schema"] = "apparat/facts/1",
            ["question"] = question,
            ["not_mentioned"] = JsonArrays.Of(found.Lacks, word => word),
            ["read_as"] = found.Topic?.Fit.Topic.Question,
            ["facts"] = JsonArrays.Of(found.Rows, WithEvidence),
        };

    private static JsonObject WithEvidence(FoundRow row)
    {
        var fact = Json(row);
        fact["evidence"] = JsonArrays.Of(row.Evidence, Json);
        return fact;
    }

    private static JsonObject Json(FoundRow row)
    {
        var fact = ClaimsJson.Of(row.Shown);
        fact["id"] = row.Searched.Row.Id is [_, ..] id ? id : null;
        fact["case"] = row.Case.Name;
        return fact;
    }
}
