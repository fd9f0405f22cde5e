using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The tokens of a LaTeX file: commands with their backslash, words, and single signs. What a macro stands for is put back in front.</summary>
internal sealed partial class TexTokenStream(string text, ExtractedLineCollector into)
{
    public const string Paragraph = @"\par";

    // Macros can call themselves, so all that is put back or gathered counts against this.
    private const int MostTokens = 10_000_000;

    private readonly Stack<string> pending = [];
    private int at;
    private long spent;

    public int Line { get; private set; } = 1;

    /// <summary>How many tokens have been put back and not read again.</summary>
    public int Pending => pending.Count;

    // In an address and in \verb every sign stands for itself, also a "%".
    [GeneratedRegex(
        @"\\(url|nolinkurl|path|href) ?\{(?!(#[1-9]|\\[A-Za-z]+)\})[^{}\n]*\}|\\(verb\*?|lstinline)(?<sign>[^\w\s{[*]).{0,500}?\k<sign>|\\[A-Za-z@]+|\\.|%[^\n]*|\s+|\p{L}{1,40}|#[1-9#]|---?|``|''|\p{Cs}{2}|.",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Token { get; }

    public string? Next()
    {
        into.Cancel.ThrowIfCancellationRequested();
        if (pending.TryPop(out var known))
            return known;
        while (at < text.Length)
        {
            var token = Take();
            if (char.IsWhiteSpace(token[0]))
                return token.AsSpan().Count('\n') > 1 ? Paragraph : " ";
            if (token is ['\\', _, _, .., not ('@' or (>= 'A' and <= 'Z') or (>= 'a' and <= 'z'))])
                return Literal(token);
            // A comment and a command swallow the space after them, but not an empty line.
            if (
                token is ['%', ..] or ['\\', >= 'A' and <= 'Z' or >= 'a' and <= 'z' or '@', ..]
                && at < text.Length
                && char.IsWhiteSpace(text[at])
                && Take().AsSpan().Count('\n') > 1
            )
                pending.Push(Paragraph);
            if (token[0] != '%')
                return token;
            if (pending.TryPop(out known))
                return known;
        }
        return null;
    }

    public void PutBack(List<string> tokens)
    {
        Spend(tokens.Count + 1);
        for (var i = tokens.Count - 1; i >= 0; i--)
            pending.Push(tokens[i]);
    }

    public void PutBack(string source) => PutBack(Tokens(source));

    public List<string> Tokens(string source)
    {
        Spend(source.Length);
        var (input, tokens) = (new TexTokenStream(source, into), new List<string>());
        while (input.Next() is { } token)
            tokens.Add(token);
        return tokens;
    }

    public void Spend(int tokens)
    {
        if ((spent += tokens) > MostTokens)
            throw into.Refusal(
                DocumentProblem.TooLarge,
                $"has commands that expand further than Apparat follows (line {Line}): use the PDF made from it"
            );
    }

    public bool Skip(string expected)
    {
        var first = Next();
        var token = first is " " ? Next() : first;
        if (token == expected)
            return true;
        if (token is not null)
            pending.Push(token);
        if (first is " ")
            pending.Push(first);
        return false;
    }

    public List<string> Argument() =>
        Skip("{") ? Until("}")
        : Next() is var token && (token is " " ? Next() : token) is { } single ? [single]
        : [];

    public List<string>? Option() => Skip("[") ? Until("]") : null;

    public string Name() => string.Concat(Argument()).Trim();

    /// <summary>The tokens before the next such token outside braces.</summary>
    public List<string> Until(string end)
    {
        var (tokens, depth, line) = (new List<string>(), 0, Line);
        while ((Next() ?? throw Unclosed(end, line)) is var token && (depth > 0 || token != end))
        {
            Spend(1);
            depth +=
                token is "{" ? 1
                : token is "}" ? -1
                : 0;
            tokens.Add(token);
        }
        return tokens;
    }

    /// <summary>The source up to some words, such as the end of a comment.</summary>
    public string Verbatim(string end)
    {
        var found = text.IndexOf(end, at, StringComparison.Ordinal);
        var skipped = found < 0 ? throw Unclosed(end, Line) : text[at..found];
        Line += skipped.AsSpan().Count('\n');
        at = found + end.Length;
        return skipped;
    }

    public DocumentException Unclosed(string end, int line) =>
        into.Refusal(
            DocumentProblem.Broken,
            $"lacks the \"{ExtractedLineCollector.Folded(end)}\" for what begins in line {line}: add it, or use the PDF made from the file"
        );

    // One token that is no command, since it begins with a sign that has no width. A link prints only its second argument.
    private static string Literal(string token) =>
        "\u2060"
        + (
            token.StartsWith(@"\href", StringComparison.Ordinal)
                ? ""
                : token[(token.IndexOf(token[^1] == '}' ? '{' : token[^1]) + 1)..^1].Replace(@"\%", "%", StringComparison.Ordinal)
        );

    private string Take()
    {
        var matches = Token.EnumerateMatches(text, at);
        matches.MoveNext();
        var token = text.Substring(at, matches.Current.Length);
        at += token.Length;
        Line += token.AsSpan().Count('\n');
        return token;
    }
}
