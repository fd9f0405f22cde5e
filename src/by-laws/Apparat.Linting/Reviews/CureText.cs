using System.Text;
using Apparat.English;

namespace Apparat.Linting.Reviews;

/// <summary>A draft against a circle as plain text: its resolution, and then the remarks on it.</summary>
internal static class CureText
{
    public static string Of(CureDraft draft, int width, string indent)
    {
        var text = new StringBuilder();
        Writing.Wrap(text, string.Join(' ', draft.Opening), width, indent, indent);
        Section($"The resolution (cure: {draft.Cure?.Title})", draft.Resolution.Split('\n'));
        foreach (var note in draft.Notes)
            Section(note.Title, note.Remarks.Select(remark => remark.Text));
        return text.ToString();

        void Section(string title, IEnumerable<string> paragraphs)
        {
            text.Append('\n').Append(indent).Append(title).Append('\n');
            foreach (var paragraph in paragraphs)
                Writing.Wrap(text, paragraph, width, $"{indent}  ", $"{indent}    ");
        }
    }
}
