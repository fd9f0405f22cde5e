using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>Refuses "the officers": no scenario says which offices those are, so each must be named.</summary>
internal sealed partial class OfficerIdiom : Idiom
{
    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        string[] offices = [.. names.Organs.Where(o => o is { Seats: 1, Count: null, Joins.IsEmpty: true }).Select(o => o.Name)];
        return offices.Length > 0 && Word().IsMatch(text) ? [Word().Replace(text, string.Join(", ", offices))] : [];
    }

    public override IdiomRefusal? Refuse(string text, IReadOnlyCollection<Word> meanings, DeclaredNames names) =>
        new(
            "Apparat does not know who the officers are.",
            InOtherWords(text, names, new ParseProgress()).First(),
            "Write the names of the offices you mean."
        );

    [GeneratedRegex(
        @"\b(any |the |all |each |an )?officers?\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Word();
}
