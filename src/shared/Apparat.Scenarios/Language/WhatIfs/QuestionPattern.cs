namespace Apparat.Scenarios;

/// <summary>
/// Words in order, <c>a|b</c> for either, and in brackets words that may be added anywhere. A question fits only if every word of it is
/// accounted for and it is negated alike, so that "died sooner" is never taken for "did not die".
/// </summary>
internal sealed class QuestionPattern
{
    /// <summary>Stands for the name of a person.</summary>
    public const string Person = "PERSON";

    private readonly string[][] _parts;
    private readonly string[] _optional;
    private readonly int _negations;

    public QuestionPattern(string pattern)
    {
        var pieces = pattern.Split('(', ')');
        var required = RequiredWords(pattern);
        _parts = [.. required.Split(' ', '-').Select(w => w == Person ? [Person] : QuestionGist.Of(w).Stems).Where(p => p.Length > 0)];
        _optional = [.. pieces.Where((_, i) => i % 2 == 1).SelectMany(p => QuestionGist.Of(p).Stems)];
        _negations = QuestionGist.Of(required).Negations;
    }

    public IEnumerable<string> Stems => _parts.SelectMany(p => p).Concat(_optional);

    /// <summary>A pattern without its brackets.</summary>
    public static string RequiredWords(string pattern) => string.Join(' ', pattern.Split('(', ')').Where((_, i) => i % 2 == 0));

    /// <summary>The people named in a question that fits, in order; null if it does not fit.</summary>
    public List<string>? Match(QuestionGist question, IReadOnlyList<(string Name, string[] Stems)> people)
    {
        var (named, part) = (new List<string>(), 0);
        for (var at = 0; at < question.Stems.Length; at++)
        {
            var wanted = part < _parts.Length ? _parts[part] : [];
            if (wanted is [Person] && people.FirstOrDefault(p => question.Stems.AsSpan(at).StartsWith(p.Stems)) is ({ } name, var stems))
            {
                named.Add(name);
                (at, part) = (at + stems.Length - 1, part + 1);
            }
            else if (wanted.Contains(question.Stems[at]))
                part++;
            else if (!_optional.Contains(question.Stems[at]))
                return null;
        }
        return part == _parts.Length && question.Negations == _negations ? named : null;
    }
}
