using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>One vote of a typed line.</summary>
/// <param name="Text">Its result.</param>
/// <param name="IsFurther">Whether "then" stood before it.</param>
/// <param name="IsAmendment">Whether it begins with "amendment".</param>
internal sealed record TypedVote(string Text, bool IsFurther, bool IsAmendment);

/// <summary>Cuts a typed line into its votes, and a vote into the parts that <see cref="ResultReader"/> reads.</summary>
internal static class ResultLine
{
    private const string Motion = "(the )?(main )?motion ";

    /// <summary>The votes of a line. "Then" begins another only before figures or a result, and not in "referred to the board, then to us".</summary>
    public static List<TypedVote> Split(string line)
    {
        if (!line.Any(char.IsLetter))
            return line.Trim() is [_, ..] figures ? [new(figures, IsFurther: false, IsAmendment: false)] : [];
        var (parts, words) = SplitOffWords(line.Trim());
        var votes = new List<TypedVote>();
        // "The amendment was lost and the motion carried". The pattern of outcomes is long, and most lines have no use for it.
        var betweenOutcomes = ItemReader.Match(parts, $" (and|but) {Motion}").Success
            ? $@"|(?<={DeclaredWords.Outcome}|[0-9]),? (and|but) (?={Motion}(was )?{DeclaredWords.Outcome})"
            : "";
        var pieces = Regex.Split(
            parts,
            $@"(?<link>(^|[,;])\s*(and )?then\b[ :,]*|[,;]\s*(?={Motion}){betweenOutcomes})",
            RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
            Regex.InfiniteMatchTimeout
        );
        for (var at = 0; at < pieces.Length; at += 2)
        {
            var (link, text) = (at > 0 ? pieces[at - 1] : "", pieces[at]);
            var isAmendment = ItemReader.Match(text, @"^(the |an )?amendment\b").Success;
            var isResult = isAmendment || text.Any(char.IsAsciiDigit) || DeclaredWords.Of(text).Sense != DeclaredSense.Unknown;
            var isFurther = link.Contains("then", StringComparison.OrdinalIgnoreCase);
            if (votes is [.., var last] && !(isResult && (isFurther || last.IsAmendment)))
                votes[^1] = last with { Text = last.Text + link + text };
            else if (text.Length > 0)
                votes.Add(new(text, isFurther, isAmendment));
        }
        return words.Length > 0 ? [.. votes, new(words, IsFurther: false, IsAmendment: false)] : votes;
    }

    /// <summary>A note, a wording or a new title runs to the end of the line. "Motion tabled" is no title, but a result.</summary>
    public static (string Parts, string Words) SplitOffWords(string line)
    {
        var found = ItemReader.Match(line, @"(^|[,;])\s*(?<key>(note|wording)[: ]|motion:|motion (?=(?<first>[^,;]*)))");
        while (found.Success && found.Groups["first"] is { Success: true } first && IsResult(first.Value))
            found = found.NextMatch();
        return found.Success ? (line[..found.Index], line[found.Groups["key"].Index..]) : (line, "");

        static bool IsResult(string words) =>
            DeclaredWords.Of(words).Sense != DeclaredSense.Unknown || ItemReader.Match(words, "^(was |is |as amended|[0-9])").Success;
    }

    /// <summary>The comma in "25, 2, 3" and in "£1,200" starts no new part. Brackets and full stops do only between figures and an outcome.</summary>
    /// <remarks>What follows "result:" is one part.</remarks>
    public static IEnumerable<string> PartsOf(string line)
    {
        const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
        if (line.Contains(':') && ItemReader.Match(line, @"^((?<before>.*?)[,;])??\s*(?<result>result:.+)$") is { Success: true } exact)
            return PartsOf(exact.Groups["before"].Value).Append(exact.Groups["result"].Value);
        var plain = line.Contains('(')
            ? Regex.Replace(
                line,
                $@"(?<words>{DeclaredWords.Outcome}) \((?<figures>(for|yes|[0-9])[^()]*[0-9a-z])\)\.?",
                "${words}, ${figures}",
                Options,
                Regex.InfiniteMatchTimeout
            )
            : line;
        // The pattern of outcomes is long, and most lines have no use for it.
        var besideOutcome =
            plain.Contains(". ", StringComparison.Ordinal) || plain.Contains(" and ", StringComparison.OrdinalIgnoreCase)
                ? $@"|\. (?={DeclaredWords.Outcome})|(?<=^{DeclaredWords.Outcome})\. (?=[0-9]|for|moved)|(?<=seconded [^,;]*) and (?={DeclaredWords.Outcome})"
                : "";
        var breaks = ";|(?<![0-9]),|,(?![0-9]| *[0-9]+ *(,|$))" + besideOutcome;
        return Regex.Split(plain, breaks, Options, Regex.InfiniteMatchTimeout).Select(part => part.Trim()).Where(part => part.Length > 0);
    }
}
