using System.Text;

namespace Apparat.ByLaws;

/// <summary>A <see cref="ComparisonPage"/> as plain text, which survives being pasted into an email.</summary>
internal static class ComparisonText
{
    private const int Context = 6;
    private const int ShortContext = 2;
    private const int MostMinor = 3;

    private static readonly RedlineMarks Marks = new(text => text, ("[-", "-]"), ("{+", "+}"));

    public static string Of(ComparisonPage page, int width)
    {
        var text = new StringBuilder();
        foreach (var alert in page.Alerts)
        {
            Wrap(alert, "", "");
            text.Append('\n');
        }
        Wrap($"{page.Title}. {page.Summary}", "", "");
        foreach (var list in page.FirstLists)
            Section(list.Title, list.Items);
        var shown = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var group in page.Groups)
            Section(group.Title, Lines(group, passage => IsRepeated(passage, shown) ? ShortContext : Context));
        if (page.Minor is { } minor)
            Section(minor.TitleWithCount, Folded([.. Lines(minor, _ => ShortContext)]));
        if (page.Changes.Passages.Any(passage => passage.Redline.HasChanges))
            text.Append("\n[-struck-] {+inserted+}\n");
        foreach (var list in page.LastLists)
            Section(list.Title, list.Items);
        return text.ToString();

        void Section(string title, IEnumerable<string> items)
        {
            text.Append('\n').Append(title).Append('\n');
            foreach (var item in items)
                Wrap(item, "  ", "    ");
        }

        void Wrap(string words, string first, string further) => Writing.Wrap(text, words, width, first, further);
    }

    // A new name makes the same edit in many sentences.
    private static bool IsRepeated(PassageChange passage, HashSet<string> shown)
    {
        var known = shown.Count;
        shown.UnionWith(passage.Redline.Runs.Where(run => run.Kind != RunKind.Kept).Select(run => $"{run.Kind} {run.Text.Trim()}"));
        return passage.Redline.HasChanges && shown.Count == known;
    }

    private static IEnumerable<string> Lines(PageGroup group, Func<PassageChange, int> context) =>
        group.Clauses.Select(clause => $"{clause.Citation}: {Marks.Write(clause, context)}");

    private static IEnumerable<string> Folded(List<string> lines) =>
        lines.Count <= MostMinor + 1
            ? lines
            : lines.Take(MostMinor).Append($"{lines.Count - MostMinor} more clauses have minor edits. --markdown lists them all.");
}
