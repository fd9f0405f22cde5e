using System.Text;

namespace Apparat.Reviewing;

/// <summary>The page of a rule: what, why, an example before and after, the source, how to fix it. The page in docs is the only text there is.</summary>
/// <param name="Markdown">The whole page.</param>
internal sealed record RulePage(string Markdown)
{
    /// <summary>The page of a rule.</summary>
    public static RulePage Of(LintRule rule) => new(EmbeddedText.Of(typeof(RulePage), $"{rule.Id}.md"));

    /// <summary>Why it matters: the paragraph under that heading.</summary>
    public string Why => Section("Why");

    /// <summary>The page for a terminal: headings and code without marks.</summary>
    public string Text
    {
        get
        {
            var text = new StringBuilder();
            foreach (var line in Markdown.TrimEnd('\n').Split('\n'))
            {
                if (line.StartsWith("```", StringComparison.Ordinal))
                    continue;
                text.Append(line.TrimStart('#').TrimStart(' ') is var bare && line.StartsWith('#') ? bare : line.Replace("`", ""))
                    .Append('\n');
            }
            return text.ToString();
        }
    }

    /// <summary>The text under a heading, up to the next.</summary>
    public string Section(string heading)
    {
        var lines = Markdown.Split('\n');
        var start = Array.FindIndex(lines, l => l.TrimStart('#').Trim() == heading);
        return start < 0 ? "" : string.Join('\n', lines.Skip(start + 1).TakeWhile(l => !l.StartsWith('#'))).Trim();
    }

    /// <summary>The scenarios shown under a heading: its fenced blocks. One that shows only clauses gets the bodies from "Before".</summary>
    public IReadOnlyList<string> Examples(string heading)
    {
        const string clauses = "clauses:";
        var bodies = Blocks("Before") is [var before, ..] ? before.Split(clauses)[0] : "";
        return Blocks(heading).ConvertAll(block => block.StartsWith(clauses, StringComparison.Ordinal) ? bodies + block : block);
    }

    private List<string> Blocks(string heading)
    {
        var parts = Section(heading).Split("```");
        return [.. parts.Where((_, i) => i % 2 == 1).Select(p => p[(p.IndexOf('\n') + 1)..])];
    }
}
