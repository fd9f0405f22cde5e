using System.Globalization;
using System.Text;

namespace Apparat.Model;

/// <summary>Names of people, bodies and clauses as parts of the names of columns.</summary>
internal static class Slug
{
    /// <summary>Lower case letters and digits of any script, everything else one underscore: "Möller, J." is <c>möller_j</c>.</summary>
    public static string Of(string text)
    {
        var slug = new StringBuilder(text.Length);
        foreach (var sign in text.EnumerateRunes())
        {
            if (Rune.IsLetterOrDigit(sign) || IsPartOfLetter(sign))
                slug.Append(Rune.ToLowerInvariant(sign));
            else if (slug.Length > 0 && slug[^1] != '_')
                slug.Append('_');
        }
        return slug.ToString().Trim('_');
    }

    // Vowel signs and accents that are signs of their own.
    private static bool IsPartOfLetter(Rune sign) =>
        Rune.GetUnicodeCategory(sign) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;
}
