namespace Apparat.Scenarios;

/// <summary>Names of authors as BibTeX has them: "van der Berg, Jan and {World Bank} and others".</summary>
internal static class AuthorNames
{
    private const string Others = "others";

    /// <summary>The names of a list, in TeX. What stands in braces is one name, whatever words it has.</summary>
    public static ImmutableArray<string> Of(string list)
    {
        var names = ImmutableArray.CreateBuilder<string>();
        var name = new List<string>();
        foreach (var word in Words(list).Append("and"))
        {
            if (!word.Equals("and", StringComparison.OrdinalIgnoreCase))
                name.Add(word);
            else if (name.Count > 0)
            {
                names.Add(string.Join(' ', name));
                name.Clear();
            }
        }
        return names.ToImmutable();
    }

    /// <summary>The list for readers.</summary>
    public static string Plain(string list)
    {
        var names = Of(list);
        return names is [.. var known, Others]
            ? $"{string.Join(" and ", known.Select(TexToPlainText.Plain))} et al."
            : string.Join(" and ", names.Select(TexToPlainText.Plain));
    }

    /// <summary>The surname with its particles: "van der Berg" of "Jan van der Berg", the whole of a body's name.</summary>
    public static string Surname(string name)
    {
        var comma = Depths(name).Where(s => s.Sign == ',' && s.Depth == 0).Select(s => s.At).DefaultIfEmpty(-1).First();
        if (comma >= 0)
            return TexToPlainText.Plain(name[..comma]);
        string[] words = [.. Words(name)];
        var particle = Array.FindIndex(words, w => char.IsLower(TexToPlainText.Plain(w).FirstOrDefault()));
        return TexToPlainText.Plain(
            string.Join(' ', words[(particle >= 0 && particle < words.Length - 1 ? particle : words.Length - 1)..])
        );
    }

    // Words with the braces in them whole.
    private static IEnumerable<string> Words(string text)
    {
        var start = 0;
        foreach (var (sign, at, depth) in Depths(text + " "))
        {
            if (depth > 0 || !char.IsWhiteSpace(sign))
                continue;
            if (at > start)
                yield return text[start..at];
            start = at + 1;
        }
    }

    private static IEnumerable<(char Sign, int At, int Depth)> Depths(string text)
    {
        var depth = 0;
        for (var i = 0; i < text.Length; i++)
        {
            depth -= text[i] == '}' ? 1 : 0;
            yield return (text[i], i, depth);
            depth += text[i] == '{' ? 1 : 0;
        }
    }
}
