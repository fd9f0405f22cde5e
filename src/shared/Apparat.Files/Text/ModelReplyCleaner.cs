namespace Apparat.Files;

/// <summary>The reply of a language model cannot be used. Nothing of it was saved.</summary>
public sealed class ReplyException(string message) : Exception(message);

/// <summary>One line of a reply, with its number there.</summary>
internal readonly record struct ReplyLine(int Number, string Text);

/// <summary>Takes the reply of a language model as untrusted text, and removes what chat programs and copying add to it.</summary>
internal static class ModelReplyCleaner
{
    /// <summary>Ten times the longest reply of the trials.</summary>
    public const int MostCharacters = 200_000;

    /// <summary>The lines that are not empty, without thoughts, terminal codes, bullets, bold type, curly quotes and <see cref="ChatMarks"/>.</summary>
    /// <param name="reply">As it was handed over.</param>
    /// <param name="citesInBrackets">Whether its request asked for numbers in brackets.</param>
    /// <exception cref="ReplyException">It is empty or too long, or has only thoughts.</exception>
    public static List<ReplyLine> Lines(string reply, bool citesInBrackets = true)
    {
        if (reply.Length > MostCharacters)
            throw new ReplyException($"This reply has more than {MostCharacters:N0} characters. Copy only the model's last answer.");
        List<ReplyLine> lines =
        [
            .. ModelThoughts
                .RemoveFrom(PlainText.Of(reply))
                .Split('\n')
                .Select((text, index) => new ReplyLine(index + 1, Bare(text, citesInBrackets)))
                .Where(line => line.Text.Length > 0),
        ];
        return lines.Count > 0 ? lines : throw new ReplyException("This reply is empty. Copy the model's whole answer.");
    }

    /// <summary>The same for one line.</summary>
    public static string Bare(string line, bool citesInBrackets = true)
    {
        var typed = ChatMarks
            .RemoveFrom(string.Concat(line.Select(Typed)), citesInBrackets)
            .Replace("**", "", StringComparison.Ordinal)
            .Trim()
            .TrimStart('>', '#', ' ');
        return (typed is ['-' or '*' or '•', ' ', .. var item] ? item : typed).Trim('`', ' ');
    }

    private static char Typed(char c) =>
        c switch
        {
            '“' or '”' or '„' => '"',
            _ when char.IsControl(c) => ' ',
            _ => PlainText.Typed(c),
        };
}
