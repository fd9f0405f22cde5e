using System.Text.RegularExpressions;
using Apparat.Model;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>The seats of the board in words. What is shown can be typed back, and is what the file of answers holds.</summary>
internal static partial class SeatRowTextFormat
{
    public const string Example = "\"5 by the chair; 4 by the members\" or \"up to 2 by the board; the rest by the members\"";

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int MostLetters = 1000;

    // Between two groups: a semicolon, or a comma or "and" before the next "... by".
    [GeneratedRegex(@";|(,? and|,)(?= (?!(confirmed|removable) by)([\w-]+ ){1,5}(by|ex.officio)\b)", Options, Timeout.Infinite)]
    private static partial Regex Between { get; }

    [GeneratedRegex(
        @"^(?<amount>[^,]+?) (by (the )?(?<by>[^,(]+?)|ex.officio)([ ,]*(\(.*\)|ex.officio|confirmed by (the )?(?<consent>[^,]+?)|removable by [^,]+?))*\.?$",
        Options | RegexOptions.NonBacktracking,
        Timeout.Infinite
    )]
    private static partial Regex Group { get; }

    public static string Of(SeatRow row, RoleNames names) => string.Join("; ", row.Groups.Select(group => Of(group, names)));

    /// <summary>"the Chair".</summary>
    public static string NameOf(SeatChooser filler, RoleNames names) =>
        Organ.WithArticle(AnswerRoles.Named.Contains(filler.Role, StringComparer.Ordinal) ? names.Of(filler.Role) : filler.Name);

    /// <summary>Null if the words are no groups of seats.</summary>
    public static List<SeatGroup>? Read(string words, Func<string, SeatChooser> fillerOf)
    {
        if (words.Length > MostLetters)
            return null;
        var parts = Between.Split(words).Where(part => !string.IsNullOrWhiteSpace(part));
        var groups = parts.Select(part => ReadGroup(part.Trim(), fillerOf)).ToList();
        return groups is [] || groups.Contains(null) ? null : [.. groups.OfType<SeatGroup>()];
    }

    private static string Of(SeatGroup group, RoleNames names)
    {
        var amount = group.Amount switch
        {
            SeatCountQualifier.Exactly => $"{group.Seats}",
            SeatCountQualifier.AtMost => $"up to {group.Seats}",
            SeatCountQualifier.Rest => "the rest",
            _ => "some",
        };
        var by = group.By == SeatChooser.ByOffice ? group.By.Name : $"by {NameOf(group.By, names)}";
        return $"{amount} {by}{(group.Consent is { } consent ? $", confirmed by {NameOf(consent, names)}" : "")}";
    }

    private static SeatGroup? ReadGroup(string words, Func<string, SeatChooser> fillerOf)
    {
        if (Group.Match(words) is not { Success: true, Groups: var parts } || ReadAmount(parts["amount"].Value) is not var (amount, seats))
            return null;
        return new(parts["by"].Success ? fillerOf(parts["by"].Value) : SeatChooser.ByOffice, amount, seats)
        {
            Consent = parts["consent"].Success ? fillerOf(parts["consent"].Value) : null,
        };
    }

    private static (SeatCountQualifier, int)? ReadAmount(string words)
    {
        var text = ParsedText.Of(words.Replace("-", " to ", StringComparison.Ordinal));
        var numbers = text.Tokens.Where(token => token.Symbol == Token.Number).Select(token => token.Value).ToList();
        bool Says(params string[] any) => text.Words.Intersect(any, StringComparer.Ordinal).Any();
        var isLimit = Says("up", "most", "to", "no", "not") && !words.EndsWith('-');
        var isOpen = Says("least", "more") || words.EndsWith('-');
        return numbers switch
        {
            [.., > CanonicalAnswer.MostSeats or < 1] => null,
            [var most] when isLimit => (SeatCountQualifier.AtMost, most),
            [_] when isOpen => (SeatCountQualifier.Rest, 0),
            [var seats] => (SeatCountQualifier.Exactly, seats),
            [_, var most] => (SeatCountQualifier.AtMost, most),
            [] when Says("rest", "all", "others", "remainder") => (SeatCountQualifier.Rest, 0),
            [] when Says("some", "any") => (SeatCountQualifier.Some, 0),
            _ => null,
        };
    }
}
