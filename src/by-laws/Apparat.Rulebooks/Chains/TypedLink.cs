using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Rulebooks;

/// <summary>A link as a person gives it: "Mayor > chooses 5 > Board". The names may be any text.</summary>
/// <param name="From">A name or an id.</param>
/// <param name="Kind">What it does.</param>
/// <param name="To">A name or an id.</param>
/// <param name="Seats">How many it chooses, if they are counted.</param>
internal sealed partial record TypedLink(string From, LinkKind Kind, string To, int? Seats = null)
{
    /// <summary>The id under which <c>--confirm</c> adds a link.</summary>
    public const string Add = "link";

    public const string Delete = "unlink";

    /// <summary>Which part of the seats it chooses; null for all.</summary>
    public SeatCountQualifier? Amount { get; init; } = Seats is null ? null : SeatCountQualifier.Exactly;

    [GeneratedRegex(
        @"^(?<from>.+?) > ((?<kind>chooses)( (?<seats>[1-9][0-9]{0,3})| (?<share>most|rest|some))?|(?<kind>nominates|vets|replaces|admits)) > (?<to>.+)$",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        Timeout.Infinite
    )]
    private static partial Regex Form { get; }

    /// <summary>Null for words in any other form.</summary>
    public static TypedLink? Parse(string words) =>
        Form.Match(words) is { Success: true, Groups: var parts }
            ? new TypedLink(
                parts["from"].Value.Trim(),
                Enum.Parse<LinkKind>(parts["kind"].Value, ignoreCase: true),
                parts["to"].Value.Trim(),
                parts["seats"].Success ? int.Parse(parts["seats"].Value, CultureInfo.InvariantCulture) : null
            ).WithShare(parts["share"].Value)
            : null;

    public override string ToString() => $"{From} > {Kind.ToString().ToLowerInvariant()}{Share} > {To}";

    private string Share => Seats is not null ? $" {Seats}" : $" {Amount}".TrimEnd().ToLowerInvariant();

    private TypedLink WithShare(string word) =>
        word is "" ? this : this with { Amount = Enum.Parse<SeatCountQualifier>(word, ignoreCase: true) };
}
