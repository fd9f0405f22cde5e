using System.Text.RegularExpressions;
using Apparat.Language.Files;
using Apparat.Language.Sentences;
using Apparat.Model;

namespace Apparat.Recounting.Evidence;

/// <summary>What a motion needs: a number of votes, or a share of the votes cast, of those present or of all members.</summary>
internal sealed partial record MajorityRule(Quantity Least, MajorityBase Of = MajorityBase.Voting)
{
    public const string Examples = "half, two thirds, 60% of those present, more than 3/4 of all, unanimous, 5 votes";

    public static MajorityRule Simple { get; } = new(Quantity.Majority);

    /// <summary>As the simulation knows it, where a fixed number of votes counts as a simple majority.</summary>
    public Majority AsShare => Least.IsShare ? new(Least.Number, Least.OutOf, Least.MoreThan, Of) : Majority.Simple;

    /// <summary>A second condition, which must hold too.</summary>
    public MajorityRule? Also { get; init; }

    /// <summary>The group in which a second condition is counted; empty for the whole body.</summary>
    public string Group { get; init; } = "";

    [GeneratedRegex(
        @"\b([0-9]+ votes (required|needed)|(requires|needs) [0-9]+ votes|(2/3|3/4|3/5|4/5|two.thirds|three.(quarters|fourths|fifths)) (vote|majority|required)|(super.?|qualified |absolute )majority)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex InATitle { get; }

    /// <summary>The words of a vote's title that may name its majority; null if there are none.</summary>
    public static string? FindWords(string title) => InATitle.Match(title) is { Success: true } found ? found.Value : null;

    /// <summary>Null if the text is no rule. "Half" means more than half, unless it says "at least".</summary>
    public static MajorityRule? Read(string text)
    {
        var conditions = PlainText.Keyword(text).Replace("present and voting", "voting", StringComparison.Ordinal).Split(" and ", 2);
        if (Condition(conditions[0].TrimEnd(',')) is not { Group: "" } first)
            return null;
        return conditions.Length == 1 ? first
            : Condition(conditions[1]) is { } second ? first with { Also = second }
            : null;
    }

    /// <summary>Whether the group of this condition is the one that the list of members names.</summary>
    public bool IsOf(string group) => Group == Meaningful(ScenarioToken.Of(PlainText.Keyword(group)));

    /// <summary>Whether a seat counts for the second condition too.</summary>
    public bool CountsTwice(Membership seat) => Also is { Group: var group } && (group.Length == 0 || group == seat.Group);

    /// <summary>The same where one vote counts as several.</summary>
    public MajorityRule Times(int scale) =>
        scale == 1
            ? this
            : this with
            {
                Least = Least.IsShare ? Least : Least with { Number = Least.Number * scale },
                Also = Also?.Times(scale),
            };

    public override string ToString()
    {
        var least = Least == Quantity.Majority ? "more than half" : QuantitySyntax.Of(Least);
        var condition = Of switch
        {
            _ when !Least.IsShare => $"{least} of the votes",
            MajorityBase.Voting => $"{least} of the votes cast",
            MajorityBase.Present => $"{least} of those present",
            _ => $"{least} of all members",
        };
        return $"{condition}{(Group.Length > 0 ? $" in {Group}" : "")}{(Also is null ? "" : $" and {Also}")}";
    }

    private static MajorityRule? Condition(string said)
    {
        var atLeast = said.StartsWith("at least ", StringComparison.Ordinal);
        var words = ScenarioToken.Of(
            said switch
            {
                "simple" or "simple majority" => "half",
                "absolute" or "absolute majority" => "half of all",
                "unanimous" or "unanimity" => "1/1",
                _ => said,
            }
        );
        if (QuantitySyntax.ReadQuantity(words, atLeast ? 2 : 0) is not ({ Number: > 0 } least, var end))
            return null;
        if (2 * least.Number == least.OutOf && !atLeast)
            least = Quantity.Majority;
        var rest = Meaningful(words.Skip(end));
        var (of, group) = $" {rest}".Split(" in ", 2) is [var counted, var within] ? (counted.Trim(), within) : (rest, "");
        return of switch
        {
            "" or "vote" or "votes" or "votes cast" or "voting" => new(least) { Group = group },
            "present" or "members present" => new(least, MajorityBase.Present) { Group = group },
            "all" or "members" or "all members" => new(least, MajorityBase.Members) { Group = group },
            _ => new(least, MajorityBase.Members) { Group = rest },
        };
    }

    private static string Meaningful(IEnumerable<ScenarioToken> words) =>
        string.Join(' ', words.Select(w => w.Text).Where(w => w is not ("majority" or "of" or "the" or "those")));
}
