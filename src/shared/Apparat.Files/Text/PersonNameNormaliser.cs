using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace Apparat.Files;

/// <summary>A person's name as lists write it: in capitals, without accents, with a title, or with the surname first.</summary>
internal static class PersonNameNormaliser
{
    private static readonly string[] Titles = ["dr", "mr", "mrs", "ms", "prof", "professor", "sir", "rev"];

    /// <summary>What all these ways to write one name have in common.</summary>
    public static string Key(string name) => Parts(name).Key;

    /// <summary>The same, and the title that it leaves out; empty if there is none.</summary>
    public static (string Title, string Key) Parts(string name)
    {
        var spoken = name.Split(',', StringSplitOptions.TrimEntries) is [{ Length: > 0 } last, { Length: > 0 } first]
            ? $"{first} {last}"
            : name;
        var letters = new StringBuilder();
        // Loading the Unicode tables takes as long as all the rest of a small lint.
        foreach (var c in Ascii.IsValid(spoken) ? spoken : ENSNormalize.NF.NFD(spoken))
        {
            if (CharUnicodeInfo.GetUnicodeCategory(c) != UnicodeCategory.NonSpacingMark)
                letters.Append(char.ToLowerInvariant(PlainText.Typed(Narrow(c))));
        }
        var parts = letters.Replace(",", " , ").Replace(";", " ; ").ToString().Split();
        var words = parts.Select(part => part.TrimEnd('.')).Where(w => w.Length > 0).ToList();
        var title = words.Count > 1 && Titles.Contains(words[0]) ? words[0] : "";
        return (title, string.Join(' ', words.Skip(title.Length > 0 ? 1 : 0)));
    }

    // East Asian keyboards type Latin letters in full width.
    private static char Narrow(char c) => c is >= '！' and <= '～' ? (char)(c - '！' + '!') : c;
}
