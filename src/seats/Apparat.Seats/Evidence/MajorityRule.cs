using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>What a motion needs: a number of votes, or a share of the votes cast, of those present or of all members.</summary>
internal sealed partial record MajorityRule(RequiredCount Least, MajorityBase Of = MajorityBase.Voting)
{
    public const string Examples = "half, two thirds, 60% of those present, more than 3/4 of all, unanimous, 5 votes";

    public static RequiredCount Half { get; } = new(new Quantity(1, 2));

    public static RequiredCount OverHalf { get; } = new(Quantity.Majority);

    public static MajorityRule Simple { get; } = new(OverHalf);

    /// <summary>As the simulation knows it, where a fixed number of votes counts as a simple majority.</summary>
    public Majority AsShare =>
        Least.Amount is { IsShare: true } share ? new(share.Number, share.OutOf, share.MoreThan || Least.Plus > 0, Of) : Majority.Simple;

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
        if (CountGrammar.ReadLeading(text) is not { } first)
            return null;
        if (Meaningful(first.Unread).Length == 0)
            return From(first);
        return
            PlainText.Keyword(first.Unread).TrimStart(',', ' ').Split(' ', 2) is ["and", var rest]
            && CountGrammar.ReadLeading(rest) is { } second
            ? From(first) with
            {
                Also = InItsGroup(second),
            }
            : null;
    }

    /// <summary>For a text that is no rule: a sentence on the words that were left over, or else nothing.</summary>
    public static string OnUnread(string text) =>
        CountGrammar.ReadLeading(text) is { Unread: [_, ..] words } ? $" It cannot use \"{words}\"." : "";

    public static string InWords(RequiredCount count) =>
        count is { IsPlain: true, Base: null } ? QuantitySyntax.Of(count.Amount) : count.InWords;

    /// <summary>Whether the group of this condition is the one that the list of members names.</summary>
    public bool IsOf(string group) => Group == Meaningful(group);

    /// <summary>Whether a seat counts for the second condition too.</summary>
    public bool CountsTwice(Membership seat) => Also is { Group: var group } && (group.Length == 0 || group == seat.Group);

    /// <summary>The same where one vote counts as several.</summary>
    public MajorityRule Times(int scale) => scale == 1 ? this : this with { Least = Least.Times(scale), Also = Also?.Times(scale) };

    public override string ToString()
    {
        var least = Least == OverHalf ? "more than half" : InWords(Least);
        var condition = Of switch
        {
            _ when !Least.Amount.IsShare => $"{least} of the votes",
            MajorityBase.Voting => $"{least} of the votes cast",
            MajorityBase.Present => $"{least} of those present",
            _ => $"{least} of all members",
        };
        return $"{condition}{(Group.Length > 0 ? $" in {Group}" : "")}{(Also is null ? "" : $" and {Also}")}";
    }

    private static MajorityRule From(LeadingCount said)
    {
        var least = said.Count with { Base = null };
        var isBareHalf = 2 * least.Amount.Number == least.Amount.OutOf && least.WithoutChoice().IsPlain && !said.SaysAtLeast;
        return new(isBareHalf ? least with { Amount = Quantity.Majority } : least, said.Count.Base ?? MajorityBase.Voting);
    }

    // "Half of those present in Senate", or "5 of the owners". Without by-laws, only "members" means everybody.
    private static MajorityRule InItsGroup(LeadingCount said)
    {
        var (unread, people) = (Meaningful(said.Unread), Meaningful(said.AfterAmount));
        if (unread.Split(' ', 2) is ["in", var group])
            return From(said) with { Group = group };
        var isOfAll =
            unread.Length == 0
            && (
                said.Count.Base != MajorityBase.Members
                || people is "" or "all"
                || people.Split(' ') is ["members", ..] or ["all", "members", ..]
            );
        return isOfAll ? From(said) : From(said) with { Of = MajorityBase.Members, Group = people };
    }

    private static string Meaningful(string words) =>
        string.Join(
            ' ',
            ScenarioToken.Of(PlainText.Keyword(words)).Select(w => w.Text).Where(w => w is not ("majority" or "of" or "the" or "those"))
        );
}
