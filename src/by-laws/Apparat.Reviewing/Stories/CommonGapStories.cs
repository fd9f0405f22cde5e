using Apparat.Linting;
using Apparat.Model;

namespace Apparat.Reviewing.Stories;

/// <summary>Gaps that most by-laws have. Each gets one sentence of the closing paragraph.</summary>
internal static class CommonGapStories
{
    public static Concern? Arrears(ReviewContext rules, Finding finding) =>
        Gap(rules, finding, _ => "a member who is late with dues can lose their vote at once", ByLawTopic.Joining);

    public static Concern? Affiliation(ReviewContext rules, Finding finding) =>
        Gap(rules, finding, the => $"people from one family or employer could hold every seat on {the}", ByLawTopic.Affiliation);

    public static Concern? EmptySeats(ReviewContext rules, Finding finding) =>
        rules.Bodies(finding).SelectMany(rules.Elections).Any(e => e.From == e.To || rules.Charter.SizeOf(e.Held) == 1)
            ? null
            : Gap(rules, finding, the => $"nothing says who fills a vacancy on {the} between elections", ByLawTopic.Vacancy);

    public static Concern? Ties(ReviewContext rules, Finding finding) =>
        rules.Bodies(finding).TrueForAll(b => rules.Charter.SizeOf(b) == 2 || HasRowOnTies(rules, b))
            ? null
            : Gap(rules, finding, the => $"nothing says how a tied vote of {the} is settled", ByLawTopic.Ties);

    public static Concern? FailedMeeting(ReviewContext rules, Finding finding) =>
        Gap(rules, finding, the => $"nothing says what happens when a meeting of {the} lacks a quorum", ByLawTopic.FailedMeeting);

    public static Concern? NoDeadline(ReviewContext rules, Finding finding) =>
        Gap(rules, finding, the => $"{the} can hold up an appointment by never answering", ByLawTopic.Answering);

    public static Concern? NobodyChooses(ReviewContext rules, Finding finding) =>
        Gap(rules, finding, the => $"Apparat found no clause on who chooses {the}", ByLawTopic.Election);

    private static Concern? Gap(ReviewContext rules, Finding finding, Func<string, string> title, ByLawTopic topic) =>
        rules
            .Bodies(finding)
            .Where(rules.HasPower)
            .Select(body => Concern.Common(body, title(rules.The(body)), topic) with { RestsOn = QuotationPurpose.Silence })
            .FirstOrDefault();

    // A scenario has no words for a tie that is lost or drawn by lot.
    private static bool HasRowOnTies(ReviewContext rules, OrganId body) =>
        rules.Source.Sentences.Any(s =>
            s.Describes.Contains(rules[body].Name)
            && s.LeftOut.Any(row => row.StartsWith(RuleIds.TitleOf(RuleIds.Tie), StringComparison.Ordinal))
        );
}
