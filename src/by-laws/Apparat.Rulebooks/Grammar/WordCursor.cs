using System.Text.RegularExpressions;

namespace Apparat.Rulebooks;

/// <summary>A place among the words of a row. It moves only over words that a grammar names, so whatever is left was not understood.</summary>
internal sealed partial class WordCursor
{
    /// <summary>Of a longer text, nothing is read.</summary>
    private const int MostLetters = 2000;

    // No other word of a rule is one slip away from these.
    private static readonly string[] OftenMistyped = ["thirds", "quarters", "majority", "committee", "members"];

    private readonly string _text;
    private readonly (string Word, string Singular, int Start, int End)[] _words;

    public WordCursor(string text)
    {
        _text = text;
        _words =
            text.Length > MostLetters
                ? [("…", "…", 0, text.Length)]
                :
                [
                    .. from match in Scanner.Matches(text.TrimEnd('.', ' '))
                    where !match.Groups["silent"].Success
                    let word = Spell(match.Value)
                    select (word, Inflection.Singular(word), match.Index, match.Index + match.Length),
                ];
    }

    // Quotation marks, the ending 's and a hyphen within a word say nothing.
    [GeneratedRegex(
        @"(?<silent>(?<=\p{L})['’]s\b|['""‘’“”`]|(?<=\w)[-‐‑–_](?=\p{L}))|[0-9]+(,[0-9]{3}(?![0-9%]))*([./:][0-9]+)?|[\p{L}\p{M}]+(['’]t\b)?|\?\?|>=|\S",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Scanner { get; }

    /// <summary>The index of the next word. Set it to go back.</summary>
    public int At { get; set; }

    /// <summary>The next word in small letters; empty at the end.</summary>
    public string Next => At < _words.Length ? _words[At].Word : "";

    public bool IsAtCapital => At < _words.Length && char.IsUpper(_text[_words[At].Start]);

    /// <summary>All that has not been taken, as it was written.</summary>
    public string Rest => At < _words.Length ? _text[(At == 0 ? 0 : _words[At - 1].End)..].TrimStart(' ', ',', ';', ')').TrimEnd() : "";

    /// <summary>The words from an earlier place up to this one, as they were written.</summary>
    public string Since(int start) => start < At ? _text[_words[start].Start.._words[At - 1].End] : "";

    /// <summary>Moves over the first phrase that stands here. In "[the] vote cast|given", "the" may be missing, and "vote" may be plural.</summary>
    public bool Take(params ReadOnlySpan<string> phrases)
    {
        var start = At;
        foreach (var phrase in phrases)
        {
            if (TakeSteps(phrase) && At > start)
                return true;
            At = start;
        }
        return false;
    }

    /// <summary>Whether one of the phrases stands here.</summary>
    public bool Sees(params ReadOnlySpan<string> phrases)
    {
        var start = At;
        var isThere = Take(phrases);
        At = start;
        return isThere;
    }

    /// <summary>Moves over a name from a document, in the singular or the plural. No sign in it has a meaning.</summary>
    public bool TakeName(string name)
    {
        var own = new WordCursor(name)._words.Select(word => word.Singular).SkipWhile(word => word == "the").ToList();
        var isThere = own.Count > 0 && _words.Skip(At).Take(own.Count).Select(word => word.Singular).SequenceEqual(own);
        At += isThere ? own.Count : 0;
        return isThere;
    }

    /// <summary>Takes all that is left, as free text.</summary>
    public string TakeRest()
    {
        var rest = Rest;
        At = _words.Length;
        return rest;
    }

    /// <summary>Reads something, or stays in place and gives null or false.</summary>
    public T Try<T>(Func<T> read)
    {
        var start = At;
        var value = read();
        At = value is null or false ? start : At;
        return value;
    }

    /// <summary>The value if no word is left.</summary>
    public Parsed<T> Finish<T>(T? value)
        where T : class => Rest.Length == 0 && value is not null ? new(value) : new(null, Rest) { Beginning = value };

    private static string Spell(string word) =>
        word switch
        {
            "½" => "1/2",
            "⅓" => "1/3",
            "⅔" => "2/3",
            "¼" => "1/4",
            "¾" => "3/4",
            "–" or "—" or "‐" or "‑" => "-",
            "&" => "and",
            "+" => "plus",
            "≥" => ">=",
            _ => Mend(word.ToLowerInvariant().Replace('’', '\'')),
        };

    private static string Mend(string word) =>
        Array.Find(OftenMistyped, right => word[0] == right[0] && word[^1] == right[^1] && word != right && Nearest.Edits(word, right) == 1)
        ?? word;

    private bool TakeSteps(ReadOnlySpan<char> phrase)
    {
        foreach (var step in phrase.Split(' '))
        {
            if (!TakeOneOf(phrase[step].Trim("[]")) && phrase[step][0] != '[')
                return false;
        }
        return true;
    }

    private bool TakeOneOf(ReadOnlySpan<char> choices)
    {
        if (At >= _words.Length)
            return false;
        foreach (var choice in choices.Split('|'))
        {
            if (!choices[choice].SequenceEqual(_words[At].Word) && !choices[choice].SequenceEqual(_words[At].Singular))
                continue;
            At++;
            return true;
        }
        return false;
    }
}
