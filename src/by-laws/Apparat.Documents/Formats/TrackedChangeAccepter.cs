using System.Text.RegularExpressions;

namespace Apparat.Documents.Formats;

/// <summary>Tracked changes in plain text and Markdown, as CriticMarkup, a diff by words and Pandoc write them, and the comments of site generators.</summary>
internal static partial class TrackedChangeAccepter
{
    private const string Words = ".{0,20000}?";

    [GeneratedRegex(
        $@"\{{--{Words}--\}}|\{{\+\+(?<kept>{Words})\+\+\}}|\{{~~{Words}~>(?<kept>{Words})~~\}}|(?<remark>\{{==(?<kept>{Words})==\}}|\{{>>{Words}<<\}}"
            + $@"|\{{%-? ?comment ?-?%\}}{Words}\{{%-? ?endcomment ?-?%\}}|\{{(\{{-? ?)?/\*{Words}\*/( ?-?\}})?\}}|\{{# {Words} #\}})"
            + @"|\[-(?![-0-9\]])[^\[\]]{1,2000}-\]|\{-[^{}]{1,2000}-\}|[{\[]\+(?<kept>[^{}\[\]]{1,2000})\+[}\]]"
            + @"|\[[^\[\]]{0,2000}\]\{\.(deletion|comment-start|comment-end)\b[^{}]{0,300}\}|\[(?<kept>[^\[\]]{0,2000})\]\{\.insertion\b[^{}]{0,300}\}",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Mark { get; }

    /// <summary>The text with every change accepted. What is taken out leaves its line ends, so that the lines after it keep their numbers.</summary>
    public static string Accept(string text, ExtractedLineCollector into) =>
        Mark.Replace(
            text,
            mark =>
            {
                into.Cancel.ThrowIfCancellationRequested();
                if (!mark.Groups["remark"].Success)
                    into.TellOfChanges();
                var kept = mark.Groups["kept"].Value;
                return new string('\n', mark.ValueSpan.Count('\n') - kept.AsSpan().Count('\n')) + kept;
            }
        );
}
