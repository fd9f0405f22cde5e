using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Tracked changes in plain text and Markdown, as CriticMarkup, a diff by words and Pandoc write them, and the comments of site generators.</summary>
internal static partial class TypedChangeResolver
{
    private const string Words = ".{0,20000}?";

    [GeneratedRegex(
        $@"\{{--(?<old>{Words})--\}}|\{{\+\+(?<kept>{Words})\+\+\}}|\{{~~(?<old>{Words})~>(?<kept>{Words})~~\}}|(?<remark>\{{==(?<old>(?<kept>{Words}))==\}}|\{{>>{Words}<<\}}"
            + $@"|\{{%-? ?comment ?-?%\}}{Words}\{{%-? ?endcomment ?-?%\}}|\{{(\{{-? ?)?/\*{Words}\*/( ?-?\}})?\}}|\{{# {Words} #\}})"
            + @"|\[-(?![-0-9\]])(?<old>[^\[\]]{1,2000})-\]|\{-(?<old>[^{}]{1,2000})-\}|[{\[]\+(?<kept>[^{}\[\]]{1,2000})\+[}\]]"
            + @"|\[(?<old>[^\[\]]{0,2000})\]\{\.deletion\b[^{}]{0,300}\}|\[[^\[\]]{0,2000}\]\{\.comment-(start|end)\b[^{}]{0,300}\}"
            + @"|\[(?<kept>[^\[\]]{0,2000})\]\{\.insertion\b[^{}]{0,300}\}",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Mark { get; }

    /// <summary>The text with every change accepted, or with every one rejected. What is taken out leaves its line ends, so that the lines after it keep their numbers.</summary>
    public static string Resolve(string text, ExtractedLineCollector into) => Mark.Replace(text, mark =>
        {
            into.Cancel.ThrowIfCancellationRequested();
            if (!mark.Groups["remark"].Success)
                into.TellOfChanges(ChangeMarks.Tracked);
            var kept = mark.Groups[into.View == MarkedVersion.Accepted ? "kept" : "old"].Value;
            return new string('\n', mark.ValueSpan.Count('\n') - kept.AsSpan().Count('\n')) + kept;
        });
}
