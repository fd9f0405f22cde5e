using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>Finds the words of a typed rule that no count would heed, so that a rule is never confirmed in part.</summary>
internal static class TypedRuleChecker
{
    private const string Linking =
        "a an the of and or nor but is are be must shall it than not no at least most more less fewer minimum maximum";

    private const string OfPeriods = "notice written advance ahead before prior to meeting between within calendar earlier later in";

    private const string OfFigures =
        "whichever greater lesser larger smaller higher lower plus minus one rounded up down simple absolute half majority any anyone whoever";

    private const string OfVotes =
        "vote votes voting voted cast valid validly ballots affirmative in favour favor for against passes adopted carried unless "
        + "dissenting object objects reject rejects to abstention abstentions abstaining excluding including counting counted with without "
        + "signature signatures sign signed by from highest number plurality wins";

    private const string OfPeople =
        "all those who other others entire whole total full member members membership people persons present attending attend represented "
        + "person proxy proxies seats office serving sitting then vacancy vacancies eligible entitled good standing "
        + "director directors trustee trustees board committee council owner owners unit units lot lots shareholder shareholders shares "
        + "delegate delegates quorum meeting general motion rules by-laws";

    private static readonly HashSet<string> InDeadlines = StemsOf(Linking, OfPeriods);
    private static readonly HashSet<string> InCounts = StemsOf(Linking, OfFigures, OfVotes, OfPeople);

    /// <summary>Refuses a rule with such words.</summary>
    /// <param name="typed">The rule.</param>
    /// <param name="row">What was read from it.</param>
    /// <param name="names">What the document calls its board and its members.</param>
    /// <exception cref="ByLawException">The row would leave some of the words out.</exception>
    public static void EnsureAllHeeded(string typed, RuleRow row, RoleNames names)
    {
        if (
            row is not { HasFigure: true, Value: null }
            || FindUnheeded(RuleRowTextFormat.WithoutProviso(typed), row, names) is not { } word
        )
            return;
        var repair = row.Part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority
            ? " If it is a condition, add it at the end, as in \", provided the vote is secret\"."
            : "";
        throw new ByLawException(
            $"Apparat cannot count by \"{word}\". Without that, the rule is \"{(row with { Proviso = "" }).Words}\": type this if it is right.{repair}"
        );
    }

    private static string? FindUnheeded(string typed, RuleRow row, RoleNames names)
    {
        if (
            row.Part == MeetingRuleKind.Majority
            && SaysInPerson(typed)
            && !row.Readings.SelectMany(reading => reading.Tests).Any(IsInPerson)
        )
            return "in person";
        var known = row.Part == MeetingRuleKind.Deadline ? InDeadlines : InCounts;
        var own = StemsOf(names.Board, names.Members, row.Words, row.Key.Id);
        var words = ParsedText
            .Of(typed)
            .Tokens.Where(token => token is { Count: null, Period: null } && char.IsLetter(token.Text[0]))
            .ToList();
        // The first plural of a head count names the people, whatever they are called.
        var people = row.Part == MeetingRuleKind.Deadline ? null : words.Find(word => word.IsPlural);
        return words.Find(word => word != people && !ParsedText.Of(word.Text).Stems.All(IsKnown))?.Text;

        bool IsKnown(string stem) => known.Contains(stem) || own.Contains(stem) || !char.IsLetter(stem[0]);
    }

    private static bool SaysInPerson(string typed) =>
        typed.Contains("in person", StringComparison.OrdinalIgnoreCase) && !typed.Contains("prox", StringComparison.OrdinalIgnoreCase);

    private static bool IsInPerson(CountTest test) => test.Of == MeetingNumber.InPerson;

    private static HashSet<string> StemsOf(params string[] texts) => [.. texts.SelectMany(text => ParsedText.Of(text).Stems)];
}
