using System.Text;
using Apparat.English;

namespace Apparat.Showing;

/// <summary>A <see cref="ComparisonPage"/> as plain text, which survives being pasted into an email.</summary>
internal static class ComparisonText
{
    private const int Context = 10;
    private const int MinorContext = 2;
    private const int MostMinor = 10;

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
        foreach (var list in page.Lists)
            Section(list.Title, list.Items);
        foreach (var topic in page.Topics)
            Section(topic.Title, Lines(topic, Context));
        if (page.Minor is { } minor)
            Section(minor.TitleWithCount, Folded([.. Lines(minor, MinorContext)]));
        if (page.Changes.Passages.Any(passage => passage.Redline.HasChanges))
            text.Append("\n[-struck-] {+inserted+}\n");
        return text.ToString();

        void Section(string title, IEnumerable<string> items)
        {
            text.Append('\n').Append(title).Append('\n');
            foreach (var item in items)
                Wrap(item, "  ", "    ");
        }

        void Wrap(string words, string first, string further) => Writing.Wrap(text, words, width, first, further);
    }

    private static IEnumerable<string> Lines(PageTopic topic, int context) =>
        topic.Clauses.Select(clause => $"{clause.Citation}: {Marks.Write(clause, context)}");

    private static IEnumerable<string> Folded(List<string> lines) =>
        lines.Count <= MostMinor + 1
            ? lines
            : lines.Take(MostMinor).Append($"{lines.Count - MostMinor} more clauses have minor edits. --markdown lists them all.");
}
