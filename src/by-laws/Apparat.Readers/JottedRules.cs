using System.Text;

namespace Apparat.Readers;

/// <summary>Rules that somebody gives in place of the name of a file: a sentence in quotes, or "chair -> board -> chair".</summary>
internal static class JottedRules
{
    public const string Example = "write who chooses whom, as in \"the chair appoints the board\" or \"chair -> board -> chair\"";

    private const int FewestWords = 3;
    private const int LongestEnding = 5;

    // Every argument of a command is tried, so only the start of a long one is parsed.
    private const int MostSentences = 20;
    private const int MostLetters = 600;

    // "When the founder dies, …" is a rule, and "when did he die" is none.
    private static readonly TokenPattern Question = LinkLexicon.Pattern("question", "^ ( why|how|what|who|do|be | when do|be )");

    /// <summary>A name with an ending such as ".docx" is that of a file, even if there is none. A question is no rule.</summary>
    public static bool Are(string words) =>
        !EndsLikeFile(words)
        && !Path.Exists(words)
        && (Arrows.AreIn(words) || (MayBeSentence(words) && !Asks(words) && SayWhoChooses(words)));

    public static bool MayBeSentence(string words) => words.Count(' ') >= FewestWords - 1 && !EndsLikeFile(words);

    public static DocumentSource AsDocument(string words) => new("Your rules.txt", Encoding.UTF8.GetBytes(words));

    private static bool EndsLikeFile(string words) =>
        words.LastIndexOf('.') is >= 0 and var stop
        && words[(stop + 1)..] is { Length: > 0 and <= LongestEnding } ending
        && ending.All(char.IsAsciiLetterOrDigit);

    private static bool Asks(string words) => words.EndsWith('?') || Question.IsIn(Parsed(words).Words);

    private static LinkSentence Parsed(string sentence) => new(0, sentence[..Math.Min(sentence.Length, MostLetters)]);

    // "The leader appointed the delegates" is a claim about the past.
    private static bool SayWhoChooses(string words) =>
        words
            .Split(". ")
            .Take(MostSentences)
            .SelectMany(sentence => Parsed(sentence).Statements)
            .Any(statement =>
                statement is { IsPower: true, Agents: [_, ..], Patients: [_, ..] }
                && (statement.IsPassive || statement.Sentence.Words.Has(statement.Verb!))
            );
}
