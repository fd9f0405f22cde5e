using System.Text.RegularExpressions;

namespace Apparat.Cli;

/// <summary>Knows the files that this or an earlier release wrote, so that a search for by-laws passes over them.</summary>
internal static partial class OwnOutputDetector
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int LettersAtAnEnd = 20_000;

    // In Markdown the verdict or an error; in text a finding, an alert, the verdict, the summary, a chain, or the title of a review.
    [GeneratedRegex(
        @"\A(## Not read: |## .*\n\n(> .*\n\n)*.+: (no findings|[0-9]+ (error|warning|note))|[A-Z]{3}[0-9]{3} (error|warning|note|accepted)|! |Summary\n"
            + @"|(.+\n(! .*\n(  .*\n)*)*\n?)?((.+\n){1,4}\n  (┌─▶ |.+\n    ↓ |.+ ─▶ )|Who chooses .*\?|Is this right\? Apparat reads: )"
            + @"|.+: no findings; |Apparat could not judge: |(.{90,}\n)*.+\n(! .*\n(  .*\n)*)*(Apparat (found \w+|is not sure of any) weak point"
            + @"|(.+\n){0,3}.*(rules\s+(can\s+be\s+changed|are\s+voted\s+on)\s+by|[Ww]ho\s+(can\s+change\s+the\s+rules|chooses\s+the\s+governing\s+body)[.?]"
            + @"|\n(  .*\n)*Choose an answer:"
            + @"|can\s+(keep\s+control\s+by\s+themselves|take\s+control\s+(at|in|as|when)\s))))",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex FirstLinesOfReport { get; }

    [GeneratedRegex(
        @"([Nn]ot legal advice\.( Check the quoted .*)?(\n  Rules switched off: .*)?(\n    .*)*|\n- APP[0-9]{3}, line .*|\n[0-9]+ (scenarios|sets of rules): .*)\n+\z",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex LastLinesOfReport { get; }

    /// <summary>Whether Apparat wrote a page. One whose head names no generator is known by its last lines.</summary>
    public static bool IsPage(string file) =>
        TextOf(file) is var text
        && (
            text.Contains("<meta name=\"generator\" content=\"Apparat")
            || (text.Contains("<p>Apparat ") && text.Contains("; results version "))
        );

    /// <summary>Whether <c>lint --out</c> wrote a text. It must also end as a report does, since people paste reports into their own papers.</summary>
    public static bool IsReport(string file)
    {
        var text = OutputSeal.Before(TextOf(file)).ReplaceLineEndings("\n");
        var (start, end) = (text[..Math.Min(LettersAtAnEnd, text.Length)], text[Math.Max(0, text.Length - LettersAtAnEnd)..]);
        return FirstLinesOfReport.IsMatch(start) && LastLinesOfReport.IsMatch(end);
    }

    /// <summary>Empty for a huge file, and for a pipe, whose reading would wait for ever.</summary>
    public static string TextOf(string file) =>
        SafeFileSaver.Target(file).Length is > 0 and <= DocumentReader.MostBytes ? File.ReadAllText(file) : "";
}
