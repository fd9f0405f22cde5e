using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>Puts the months of Dutch, French, German, Italian, Portuguese and Spanish dates into English.</summary>
/// <remarks>The program runs without the culture data of .NET, which has these names.</remarks>
internal static partial class ForeignMonths
{
    private static readonly string[] Names =
    [
        "January januari janvier januar jänner gennaio janeiro enero",
        "February februari février februar febbraio fevereiro febrero",
        "March maart mars märz marzo março",
        "April avril aprile abril",
        "May mei mai maggio maio mayo",
        "June juni juin giugno junho junio",
        "July juli juillet luglio julho julio",
        "August augustus août agosto",
        "September septembre settembre setembro septiembre setiembre",
        "October oktober octobre ottobre outubro octubre",
        "November novembre novembro noviembre",
        "December décembre dezember dicembre dezembro diciembre",
    ];

    // The end of "1er", and the month with the small words around it, before a year.
    [GeneratedRegex(
        @"((?<=[0-9])(er|\.?[º°]|\.)? (de )?|\b)(?<month>\p{L}{3,10})\.? (del? )?(?=[0-9]{4})",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex BeforeAYear { get; }

    /// <summary>"3 May 2019" for "3 de maio de 2019". A month may be shortened.</summary>
    public static string InEnglish(string text) =>
        BeforeAYear.Replace(text, match => EnglishFor(match.Groups["month"].Value) is { } month ? $" {month} " : match.Value).TrimStart();

    private static string? EnglishFor(string word) =>
        Array.FindAll(Names, names => $" {names}".Contains($" {word}", StringComparison.OrdinalIgnoreCase)) is [var only]
            ? only[..3]
            : null;
}
