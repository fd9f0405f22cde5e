using System.Text.RegularExpressions;

namespace Apparat.Site;

/// <summary>A message says what is wrong, and may go on to say what to type at the terminal. The page has controls for that.</summary>
internal static partial class VisitorWording
{
    // An option, a command, or an answer as --confirm takes it. "apparat open" starts the site itself.
    private const string Typed = @"((?<![\w-])--[a-z]{2}|\bapparat (?!open\b)[a-z]|""[a-z][a-z -]*=)";

    [GeneratedRegex(Typed, RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex ForTheTerminal { get; }

    [GeneratedRegex(@" \((--|apparat )[a-z][^()]*\)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex InBrackets { get; }

    [GeneratedRegex(@"(?<=[.?])\s+(?=[\p{Lu}""-])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex SentenceEnd { get; }

    /// <summary>The message without that advice. Its first sentence always stays.</summary>
    public static string Of(string message)
    {
        if (!ForTheTerminal.IsMatch(message))
            return message;
        var sentences = SentenceEnd.Split(InBrackets.Replace(message, ""));
        return string.Join(' ', sentences.Where((sentence, at) => at == 0 || !ForTheTerminal.IsMatch(sentence)));
    }
}
