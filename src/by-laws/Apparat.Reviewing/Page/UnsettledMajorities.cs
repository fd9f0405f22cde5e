using Apparat.Model;
using Apparat.Reviewing.Asking;

namespace Apparat.Reviewing.Page;

/// <summary>What a row can leave open about a majority.</summary>
internal enum OpenPart
{
    /// <summary>It has none.</summary>
    Figure,

    /// <summary>It may count the absent too, or ask for a turnout.</summary>
    Base,

    /// <summary>Another figure may hold beside it.</summary>
    Rival,
}

/// <summary>A scenario has one majority for each power. What its row leaves open goes into the checks, so that no story has to search the text.</summary>
internal static class UnsettledMajorities
{
    public static string KeyOf(RuleQuestion question, OpenPart part) => $"{question.Id} {part.ToString().ToLowerInvariant()}";

    public static ImmutableDictionary<string, ImmutableArray<string>> In(Rulebook book) =>
        (
            from question in new[] { MembersAmend, BoardAmends, BoardRemoves }
            let key = AnswerRows.KeyOf(question)
            from power in book.Powers(key.Id).Where(way => way.Key == key).Take(1)
            from part in Enum.GetValues<OpenPart>()
            from clause in ClausesOn(part, power, book.Meeting(key.Body))
            group clause.Id by KeyOf(question, part)
        ).ToImmutableDictionary(open => open.Key, open => open.Distinct().ToImmutableArray());

    private static IEnumerable<Excerpt> ClausesOn(OpenPart part, PowerRow power, ResolvedMeetingRules meeting) =>
        (part, meeting.Find(power.Way)) switch
        {
            (OpenPart.Figure or OpenPart.Base, not { HasFigure: true }) => power.Sources,
            (OpenPart.Base, { } majority) when MayCountTheAbsent(majority) => majority.Sources,
            (OpenPart.Rival, { IsDraft: true, Readings: not [{ Tests: [{ Amount.MoreThan: false }] }, ..] } majority) => majority
                .Rivals.Concat(meeting.Unlisted.Where(other => IsBeside(other, power)))
                .Where(IsHigh)
                .SelectMany(rival => rival.Sources),
            _ => [],
        };

    private static bool IsBeside(RuleRow figure, PowerRow power) =>
        figure.Part == MeetingRuleKind.Majority && figure.Sources.Any(own => power.Sources.Any(cited => cited.Citation == own.Citation));

    private static IEnumerable<CountTest> TestsOf(RuleRow row) => row.Readings.SelectMany(reading => reading.Tests);

    private static bool MayCountTheAbsent(RuleRow row) =>
        (row.IsDraft && row.Unread.Any(proviso => proviso.CanSink))
        || (TestsOf(row).Any(test => test.Base > MajorityBase.Present) && TestsOf(row).Any(test => test.Base <= MajorityBase.Present));

    private static bool IsHigh(RuleRow row) => TestsOf(row).Any(test => test.Amount.IsShare && 2L * test.Amount.Number > test.Amount.OutOf);
}
