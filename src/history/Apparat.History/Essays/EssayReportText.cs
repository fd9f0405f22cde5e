using System.Text;
using static Apparat.History.ClaimsText;

namespace Apparat.History;

/// <summary>A marked essay for a terminal: the dates and numbers to check, the next steps, and the text with notes under each paragraph.</summary>
internal static class EssayReportText
{
    private const string BetterReading = "A language model can mark errors: add --request to ask one in a chat, or --llm provider/name.";

    public static string Of(MarkedEssay essay, ImmutableArray<Source> sources)
    {
        var text = new StringBuilder();
        foreach (var line in essay.Notices.Prepend(essay.Summary))
            Wrap(text, line, "", "");
        if (!essay.IsReadByModel)
            Wrap(text, BetterReading, "", "");
        if (essay.Differing.Any())
            Head(text.Append('\n'), MarkedEssay.DifferingHeading, '-');
        foreach (var sentence in essay.Differing)
        {
            Wrap(text, $"“{sentence.Text}”", "", "");
            Wrap(text, string.Join(' ', sentence.Remarks), "  ", "  ");
            foreach (var fact in sentence.Facts)
                Wrap(text, Writing.Capital(ClaimPhrases.Of(fact)), "  - ", "    ");
        }
        if (!essay.NextSteps.IsEmpty)
            Head(text.Append('\n'), "Next steps", '-');
        foreach (var (index, step) in essay.NextSteps.Index())
            Wrap(text, step, $"{index + 1}. ", "   ");
        Head(text.Append('\n'), "Your text", '-');
        var noted = new List<SentenceNote>();
        foreach (var (index, paragraph) in essay.Paragraphs.Index())
            Paragraph(index > 0 ? text.Append('\n') : text, paragraph, noted);
        foreach (var alike in essay.Causes.Where(c => c.Use != CauseUse.Omitted).OrderBy(c => c.Use).GroupBy(c => c.Status))
            Wrap(text.Append('\n'), $"Causes {alike.Key}: {string.Join("; ", alike.Select(c => c.Name))}.", "", "  ");
        Sources(text, noted.SelectMany(s => s.Facts).Where(f => f.Grounds.IsChecked).SelectMany(f => f.Grounds.Sources), sources);
        return text.ToString();
    }

    private static void Paragraph(StringBuilder text, ImmutableArray<MarkedSentence> sentences, List<SentenceNote> noted)
    {
        var (first, words) = (noted.Count, new List<string>());
        foreach (var sentence in sentences)
        {
            if (sentence.Note is not { } note)
            {
                words.Add(sentence.Text);
                continue;
            }
            noted.Add(note);
            words.Add($"{sentence.Text} [{note.Sign}{noted.Count}]");
        }
        Wrap(text, string.Join(' ', words), "", "");
        foreach (var (index, note) in noted.Index().Skip(first))
        {
            Wrap(text, note.Explanation, $"  {note.Sign}{index + 1} ", "     ");
            foreach (var fact in note.Facts)
                Wrap(text, Writing.Capital(ClaimPhrases.Of(fact)), "     - ", "       ");
        }
    }
}
