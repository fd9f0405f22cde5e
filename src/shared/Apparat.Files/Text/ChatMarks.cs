using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The marks by which chat sites point to their sources. Some stand in place of the numbers that the model wrote in brackets.</summary>
internal static partial class ChatMarks
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const string Numbers = "[0-9][0-9 ,;-]{0,99}";
    private const string Address = @"\((https?://|#)[^\s)]{0,1000}\)";
    private const string OwnMark = $@"(\[(cite:? ?|citation: ?|source: ?|\^)(?<numbers>{Numbers})\^?\]|【(?<numbers>{Numbers})】)";

    [GeneratedRegex(
        $@"\[cite_(start|end)\]|(&#8203;)?:?contentReference\[[^\]]{{0,40}}\](\{{[^}}]{{0,40}}\}})?| ?【[^】†]{{0,40}}†[^】]{{0,200}}】|\uE200[^\uE201]{{0,200}}\uE201"
            + $@"| ?\[(web|file|attached_file):[0-9]+\]| ?\(\[[^\]]{{1,200}}\]{Address}\)|(?<=[\].)]) ?\[(?!\[?{Numbers}\])[^\]]{{1,200}}\]{Address}|(?<=\]){Address}|\\(?=[\[\]_*.()=+#-])",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex WithoutNumbers { get; }

    [GeneratedRegex($@"( ?({OwnMark}|\[\[(?<plain>{Numbers})\]\]|\[(?<plain>{Numbers})\])){{1,20}}", Options, Timeout.Infinite)]
    private static partial Regex Citations { get; }

    /// <param name="line">A line of a reply.</param>
    /// <param name="keepsNumbers">Whether a mark that stands alone becomes a plain citation, as "[5]".</param>
    public static string RemoveFrom(string line, bool keepsNumbers) => Citations.Replace(WithoutNumbers.Replace(line, ""), run =>
        {
            var kept = run.Groups["plain"].Success || !keepsNumbers ? run.Groups["plain"] : run.Groups["numbers"];
            return (kept.Success && run.Value[0] == ' ' ? " " : "") + string.Concat(kept.Captures.Select(numbers => $"[{numbers.Value}]"));
        });
}
