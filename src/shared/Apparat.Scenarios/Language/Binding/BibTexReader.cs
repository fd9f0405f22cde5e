using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>
/// Reads BibTeX as Zotero, Mendeley, JabRef and people write it: values in braces or quotes, joined by #, and abbreviations from <c>@string</c>.
/// </summary>
internal sealed partial class BibTexReader
{
    // Fields whose dashes and tildes are no typography.
    private static readonly HashSet<string> Verbatim = new(StringComparer.OrdinalIgnoreCase)
    {
        "url",
        "doi",
        "eprint",
        "file",
        "pdf",
        "howpublished",
    };

    private readonly string _path;
    private readonly string _text;
    private readonly Diagnostics _diagnostics;
    private readonly Dictionary<string, string> _abbreviations = CultureInfo
        .InvariantCulture.DateTimeFormat.MonthNames[..12]
        .ToDictionary(m => m[..3], m => m, StringComparer.OrdinalIgnoreCase);

    private int _at;

    private BibTexReader(string path, string text, Diagnostics diagnostics) => (_path, _text, _diagnostics) = (path, text, diagnostics);

    /// <summary>The entries of a file; of several with one key the first.</summary>
    public static IEnumerable<Source> Read(string path, string text, Diagnostics diagnostics)
    {
        var file = new BibTexReader(path, text, diagnostics);
        var sources = file.Entries().ToList();
        foreach (var twice in sources.GroupBy(s => s.Source.Key).Where(g => g.Count() > 1).Take(Diagnostics.Most))
            diagnostics.Warning(
                "APP503",
                file.Place(twice.ElementAt(1).Start),
                $"The key \"{twice.Key}\" is here twice. Apparat uses the first one."
            );
        return sources.Select(s => s.Source).DistinctBy(s => s.Key);
    }

    // Whatever stands between entries is a remark.
    private IEnumerable<(Source Source, int Start)> Entries()
    {
        while (Opening().Match(_text, _at) is { Success: true } opening)
        {
            var kind = opening.Groups["kind"].Value.ToLowerInvariant();
            var open = opening.Index + opening.Length - 1;
            _at = open + 1;
            if (kind == "comment")
            {
                _at = Close(open) is var end and >= 0 ? end + 1 : _at;
                continue;
            }
            var keyAt = _at;
            var key = kind is "string" or "preamble" ? "" : Until(',', '}', ')');
            var tex = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            if (!Fields(kind, tex))
            {
                _diagnostics.Error("APP502", Place(opening.Index), "This entry has no closing brace.", repair: "Close it with }");
                yield break;
            }
            if (kind == "string")
            {
                foreach (var (name, value) in tex)
                    _abbreviations[name] = value;
            }
            else if (kind != "preamble")
                yield return (Source(key, kind, tex), keyAt + _text.AsSpan(keyAt).IndexOf(key, StringComparison.Ordinal));
        }
    }

    private static Source Source(string key, string kind, Dictionary<string, string> tex) =>
        new(key, kind, tex.ToImmutableDictionary(f => f.Key, f => Plain(f.Key, f.Value), StringComparer.OrdinalIgnoreCase))
        {
            Tex = tex.ToImmutableDictionary(StringComparer.OrdinalIgnoreCase),
            Surnames =
            [
                .. AuthorNames.Of(tex.GetValueOrDefault("author") ?? tex.GetValueOrDefault("editor") ?? "").Select(AuthorNames.Surname),
            ],
        };

    private static string Plain(string field, string value) =>
        Verbatim.Contains(field) ? TexToPlainText.Verbatim(value)
        : field.Equals("author", StringComparison.OrdinalIgnoreCase) || field.Equals("editor", StringComparison.OrdinalIgnoreCase)
            ? AuthorNames.Plain(value)
        : TexToPlainText.Plain(value);

    // The fields up to the end of the entry; false if it has none.
    private bool Fields(string kind, Dictionary<string, string> fields)
    {
        while (true)
        {
            while (_at < _text.Length && (char.IsWhiteSpace(_text[_at]) || _text[_at] == ','))
                _at++;
            if (_at == _text.Length)
                return false;
            if (_text[_at] is '}' or ')')
            {
                _at++;
                return true;
            }
            var start = _at;
            var name = kind == "preamble" ? "preamble" : Until('=', '}', ')', ',', '"', '{');
            if (kind != "preamble")
            {
                if (_at == _text.Length)
                    return false;
                if (_text[_at] != '=')
                {
                    _diagnostics.Warning(
                        "APP506",
                        Place(start),
                        name.Length > 0
                            ? $"\"{name}\" has no value, so Apparat ignores it."
                            : "This is not a field, so Apparat ignores it.",
                        "name = {value},"
                    );
                    _at +=
                        _text[_at] is '{' ? Math.Max(1, Close(_at) - _at + 1)
                        : _text[_at] is '"' ? 1
                        : 0;
                    continue;
                }
                _at++;
                // Words that were left behind another value belong to no field.
                if (name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [.., _, var last] words)
                {
                    _diagnostics.Warning(
                        "APP506",
                        Place(start),
                        $"\"{string.Join(' ', words[..^1])}\" belongs to no field, so Apparat ignores it.",
                        "name = {value},"
                    );
                    name = last;
                }
            }
            if (Value() is not { } value)
                return false;
            fields.TryAdd(name, value);
        }
    }

    // Pieces joined by #: in braces, in quotes, a number or an abbreviation.
    private string? Value()
    {
        var value = new StringBuilder();
        do
        {
            while (_at < _text.Length && (char.IsWhiteSpace(_text[_at]) || _text[_at] == '#'))
                _at++;
            if (_at == _text.Length)
                return null;
            var start = _at;
            if (_text[_at] is '{' or '"')
            {
                var end = _text[_at] == '{' ? Close(_at) : Quote(_at);
                if (end < 0)
                    return null;
                value.Append(_text, start + 1, end - start - 1);
                _at = end + 1;
            }
            else
            {
                var word = Until(',', '}', ')', '#', '\n');
                if (!_abbreviations.TryGetValue(word, out var whole) && word.Any(c => !char.IsAsciiDigit(c)))
                    _diagnostics.Warning(
                        "APP507",
                        Place(start),
                        $"No @string says what \"{word}\" means. Apparat uses the word itself.",
                        repair: "Put text in braces: {...}"
                    );
                value.Append(whole ?? word);
            }
            while (_at < _text.Length && char.IsWhiteSpace(_text[_at]))
                _at++;
        } while (_at < _text.Length && _text[_at] == '#');
        return string.Join(' ', value.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    private string Until(params ReadOnlySpan<char> ends)
    {
        var length = _text.AsSpan(_at).IndexOfAny(ends);
        var word = length < 0 ? _text[_at..] : _text.Substring(_at, length);
        _at += word.Length;
        return word.Trim();
    }

    private int Close(int open)
    {
        var depth = 0;
        for (var i = open; i < _text.Length; i++)
        {
            depth +=
                _text[i] is '{' || (i == open && _text[i] == '(') ? 1
                : _text[i] == '}' || (_text[open] == '(' && depth == 1 && _text[i] == ')') ? -1
                : 0;
            if (depth == 0)
                return i;
        }
        return -1;
    }

    // A quote inside braces does not end the text.
    private int Quote(int open)
    {
        var depth = 0;
        for (var i = open + 1; i < _text.Length; i++)
        {
            if (_text[i] == '"' && depth == 0)
                return i;
            depth +=
                _text[i] == '{' ? 1
                : _text[i] == '}' ? -1
                : 0;
        }
        return -1;
    }

    private SourceSpan Place(int at)
    {
        var before = _text.AsSpan(0, Math.Max(0, at));
        return new(_path, before.Count('\n') + 1, at - before.LastIndexOf('\n'), 1);
    }

    [GeneratedRegex(@"@\s*(?<kind>[A-Za-z]+)\s*[{(]", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Opening();
}
