using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>The topics of one screen. A clause is quoted only once.</summary>
internal sealed class TopicText(Terminal terminal)
{
    private const int Width = 112;

    private readonly HashSet<string> _shown = [];

    public static JsonObject? Json(OpenTopic? topic) =>
        topic is null ? null : new() { ["question"] = topic.Question, ["clauses"] = JsonArrays.Of(topic.Clauses, clause => new JsonObject
                {
                    ["clause"] = clause.Words.Id,
                    ["quote"] = clause.Words.Quote,
                    ["numbers"] = JsonArrays.Of(clause.Parts.Where((_, at) => at % 2 == 1)),
                    ["sums"] = JsonArrays.Of(clause.Sums, sum => sum.Text),
                }) };

    /// <param name="topic">The topic.</param>
    /// <param name="id">The name by which it is confirmed, if it has one.</param>
    /// <param name="indent">That of its question.</param>
    /// <returns>Lines, each with its end.</returns>
    public string Of(OpenTopic topic, string? id = null, int indent = 0)
    {
        var text = new StringBuilder();
        Add($"{topic.Question} [{(id is null ? "" : $"{id}, ")}{RuleView.NotConfirmed}]", indent);
        foreach (var line in topic.Lines(_shown))
            Add(line, indent + 2);
        return text.ToString();

        void Add(string line, int depth) =>
            Writing.Wrap(text, line.ReplaceLineEndings(" "), terminal.Fit(Width), new(' ', depth), new(' ', depth + 2));
    }
}
