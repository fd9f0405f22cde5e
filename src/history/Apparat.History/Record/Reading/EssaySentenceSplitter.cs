using System.Text.RegularExpressions;

namespace Apparat.History;

/// <summary>Cuts a paragraph into sentences, also where the writer uses no capitals.</summary>
internal static partial class EssaySentenceSplitter
{
    [GeneratedRegex(@"\[[0-9]{1,3}\]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Footnote { get; }

    // Copying from a web page loses the space between two sentences.
    [GeneratedRegex(@"(?<=(\p{Ll}{2}|[0-9]{4})[.?!][”""]?)(?=\p{Lu}\p{Ll})", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex LostSpace { get; }

    // "• b) ", "6.1 ", and the "6 " of "6 1928".
    [GeneratedRegex(
        @"^[•*–\- ]*(([0-9]{1,2}(\.[0-9]{1,2})+\.?|[0-9]{1,2}[.)]|[a-z]\))( (?!million|per|%)|$)|[0-9]{1,2} (?=[0-9]{4}$))?",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Label { get; }

    /// <summary>An item of a list without its bullet and number.</summary>
    public static string WithoutLabel(string item) => Label.Replace(item, "");

    public static string WithoutFootnotes(string text) => Footnote.Replace(text, "");

    /// <summary>A sentence in quotation marks, or its beginning if it has more words.</summary>
    public static string Quoted(string sentence, int mostWords)
    {
        var words = WithoutLabel(sentence).TrimEnd('.').Split(' ');
        return $"“{string.Join(' ', words.Take(mostWords)).TrimEnd(',')}{(words.Length > mostWords ? " …" : "")}”";
    }

    public static IEnumerable<string> Of(string paragraph)
    {
        paragraph = string.Join(' ', LostSpace.Replace(paragraph, " ").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        // A footnote's mark after a full stop belongs to the sentence, as a closing bracket does.
        var capitalised = Footnote.Replace(paragraph, mark => new(']', mark.Length)).ToCharArray();
        for (var at = 3; at < capitalised.Length; at++)
        {
            if (capitalised[at - 1] == ' ' && capitalised[at - 2] is '.' or '?' or '!' && capitalised[at - 3] is not ('.' or ' '))
                capitalised[at] = char.ToUpperInvariant(capitalised[at]);
        }
        var label = Label.Match(paragraph).Length;
        int[] starts = [0, .. SentenceSplitter.Starts(new(capitalised)).Where(start => start > label), paragraph.Length];
        return starts.Zip(starts.Skip(1), (from, to) => paragraph[from..to].Trim()).Where(sentence => sentence.Length > 0);
    }
}
