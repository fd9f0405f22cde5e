using System.Text.RegularExpressions;

namespace Apparat.History;

/// <summary>A question that grants one thing and asks another: "Why did Anna lose, although she was popular?"</summary>
internal sealed partial record Concession(string Asked, string Granted)
{
    /// <summary>By this word a cue says that its topic answers the two parts together.</summary>
    public const string Word = "despite";

    private const string Although = @"\b(despite|in spite of|although|(even )?though|even (if|after|with))\b";

    [GeneratedRegex(
        $@"^\W*({Although}|if\b)(?<granted>[^,]+),(?<asked>.+)"
            + $@"|^(?<asked>.+?){Although}(?<granted>.*\w.*)"
            + @"|^(?<granted>.+?)[,.;]? (so|but|yet) (?<asked>(why|how)\b.+)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant | RegexOptions.NonBacktracking
    )]
    private static partial Regex Parts { get; }

    /// <summary>The question in one form, however it was put.</summary>
    public string Whole => $"{Asked} {Word} {Granted}";

    /// <summary>Null if the question grants nothing.</summary>
    public static Concession? In(string question) =>
        Parts.Match(question) is { Success: true, Groups: var parts }
            ? new(parts["asked"].Value.Trim(' ', ',', '?'), parts["granted"].Value.Trim(' ', ',', '?'))
            : null;
}
