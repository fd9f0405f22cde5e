using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Refuses the forms of a proposal that hold old and new text side by side. Read as rules, they would give changes that nobody proposed.</summary>
internal static class UnreadForms
{
    private const string Instead = "give the whole new text, a file with tracked changes, or a resolution that strikes and inserts";
    private const string Wording =
        "( (wording|text|language|version|bye?-?laws?|constitution|rules?|section|clause|article|provision|amendments?|changes?|revision))?";
    private const string Old = $"(current(ly)?|existing|present|old|original|before){Wording}( reads?)?";
    private const string New = $"(proposed|new|amended|revised|after)( new)?{Wording}";
    private const string Column = @"(\w+( \w+)?\W{1,3})?";
    private const int LongestHeader = 100;
    private const int LinesOfAnOpening = 60;

    private const string TitleOfNotice = "Notice of motions to amend";

    private static readonly string[] HeadingsOfNotice = ["The same as tracked changes", "Notes for the proposer"];

    private static readonly Regex Hunk = AmendingWords.Pattern(
        @"^(@@ -[0-9]+(,[0-9]+)? \+[0-9]+(,[0-9]+)? @@|diff --git |[0-9]+(,[0-9]+)?c[0-9]+(,[0-9]+)?$|\*\*\* [0-9]+,[0-9]+ \*\*\*\*)"
    );
    private static readonly Regex BothTitles = AmendingWords.Pattern($@"^\W*{Column}({Old}\W+{New}|{New}\W+{Old})(\W+\w+){{0,3}}\W*$");
    private static readonly Regex OldTitle = AmendingWords.Pattern($@"^\W*({Column}(?<=: ))?{Old}(:|$)");
    private static readonly Regex NewTitle = AmendingWords.Pattern($@"^\W*{New}(:|$)");

    /// <summary>Whether it is the notice of motions that Apparat writes. Its words on amending are proposed ones, and no current rule.</summary>
    public static bool IsNoticeOfMotions(Document document) =>
        document.Clauses is [var first, ..] && first.Headings.Append(first.Text).Contains(TitleOfNotice);

    /// <exception cref="DocumentException">The file is a patch, such a table, or the notice of motions that Apparat writes.</exception>
    public static void Refuse(ExtractedLineCollector file, HashSet<string> currentLines)
    {
        var lines = file.Lines.ConvertAll(line => line.Text);
        if (lines.Exists(Hunk.IsMatch))
            throw file.Refusal(DocumentProblem.OtherFormat, $"is a patch (a diff), which Apparat does not read as a proposal: {Instead}");
        // By itself it is read as any redline is, since its notes are the same in both versions.
        if (currentLines.Count > 0 && lines is [TitleOfNotice, ..] && lines.Intersect(HeadingsOfNotice).Any())
            throw file.Refusal(
                DocumentProblem.OtherFormat,
                "is a notice of motions, which has reasons and notes beside the changes: copy the words of a motion into a file of their own, and give that as the proposal"
            );
        // By-laws may have such a table of fees far from their start.
        var opening = lines.Take(LinesOfAnOpening).Where(line => !currentLines.Contains(line)).ToList();
        var hasTitles =
            opening.Exists(line => line.Length <= LongestHeader && BothTitles.IsMatch(line))
            || (
                (opening.Exists(OldTitle.IsMatch) || lines.Count(line => !currentLines.Contains(line) && OldTitle.IsMatch(line)) > 2)
                && (lines.Exists(NewTitle.IsMatch) || file.Lines.Exists(line => NewTitle.IsMatch(line.Margin)))
            );
        if (hasTitles)
            throw file.Refusal(
                DocumentProblem.OtherFormat,
                $"is a table or list of current and proposed wording, which Apparat does not read as a proposal: {Instead}"
            );
    }
}
