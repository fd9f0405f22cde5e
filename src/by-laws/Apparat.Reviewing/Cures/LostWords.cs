using System.Text.RegularExpressions;
using Apparat.Reviewing.Proofreading;

namespace Apparat.Reviewing.Cures;

/// <summary>The figures and names in struck words that the new text lacks.</summary>
internal static partial class LostWords
{
    [GeneratedRegex(
        @"\b((two|three)[- ](thirds?|fourths?|quarters?)|majority|unanimous|(\d+(/\d+|%)?|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(twenty|thirty|forty|fifty|sixty|ninety)([- ]five)?)(?!\))( \(\d+\))?([- ](?!(or|of|to|and|nor|but)\b)\p{L}+)?)(?!\w)",
        ProofreadDocument.Words,
        Timeout.Infinite
    )]
    private static partial Regex Figure { get; }

    [GeneratedRegex(@"(?<=[\p{Ll},] |\b(The|An?) )\p{Lu}\p{L}+( (of )?\p{Lu}\p{L}+)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Name { get; }

    public static IEnumerable<string> Figures(string struck, string after) =>
        Lacking(Figure, struck, after).Except(["one"], StringComparer.OrdinalIgnoreCase);

    public static IEnumerable<string> Names(string struck, string after) => Lacking(Name, struck, after);

    private static IEnumerable<string> Lacking(Regex kind, string struck, string after) =>
        kind.Matches(CitedNumber.Without(struck))
            .Select(found => found.Value)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Where(words => !after.Contains(words, StringComparison.OrdinalIgnoreCase));
}
