using System.Security.Cryptography;
using System.Text;
using Apparat.English;
using Apparat.Reviewing.Meetings;

namespace Apparat.Agendas;

/// <summary>The keys of a meeting. They are its file format, so none may change.</summary>
internal static class MeetingFields
{
    public static FieldTable<Headcount> Attendance { get; } =
        new([
            new("members", room => room.Members, (room, value) => room with { Members = value.People() }),
            new("vacancies", room => room.Vacancies, (room, value) => room with { Vacancies = value.People() }),
            new("present", room => room.Present, (room, value) => room with { Present = value.People() }),
            new("guests", room => room.Guests, (room, value) => room with { Guests = value.People() }),
            new("proxies", room => room.Proxies, (room, value) => room with { Proxies = value.People() }),
            new("all votes", room => room.AllVotes, (room, value) => room with { AllVotes = value.Votes() }),
            new("votes present", room => room.VotesPresent, (room, value) => room with { VotesPresent = value.Votes() }),
            new("votes by proxy", room => room.VotesByProxy, (room, value) => room with { VotesByProxy = value.Votes() }),
        ]);

    public static FieldTable<MeetingRecord> Meeting { get; } =
        new([
            new("rules", meeting => meeting.Rules, (meeting, value) => meeting with { Rules = value.Lines }),
            new("organisation", meeting => meeting.Organisation, (meeting, value) => meeting with { Organisation = value.Line }),
            new("kind", meeting => meeting.Kind, (meeting, value) => meeting with { Kind = value.Choice<MeetingKind>() ?? default }),
            new("body", meeting => meeting.Body, (meeting, value) => meeting with { Body = value.Line }),
            new("day", meeting => meeting.Day, (meeting, value) => meeting with { Day = value.Day() }),
            new("time", meeting => meeting.Time, (meeting, value) => meeting with { Time = value.Line }),
            new("place", meeting => meeting.Place, (meeting, value) => meeting with { Place = value.Line }),
            new("notice sent", meeting => meeting.NoticeSent, (meeting, value) => meeting with { NoticeSent = value.Day() }),
            new("holidays", meeting => meeting.Holidays.Select(DateText.Iso), (meeting, value) => meeting with { Holidays = value.Days() }),
            new("signatures", meeting => meeting.Signatures, (meeting, value) => meeting with { Signatures = value.Votes() }),
            new("chair", meeting => meeting.Chair, (meeting, value) => meeting with { Chair = value.Line }),
            new("secretary", meeting => meeting.Secretary, (meeting, value) => meeting with { Secretary = value.Line }),
            .. Attendance.Fields.Select(one =>
                one.Within<MeetingRecord>(meeting => meeting.Attendance, (meeting, room) => meeting with { Attendance = room })
            ),
            new("on the list", meeting => meeting.OnTheList, (meeting, value) => meeting with { OnTheList = value.Lines }),
            new("names", meeting => meeting.Names, (meeting, value) => meeting with { Names = value.Text }),
            new("apologies", meeting => meeting.Apologies, (meeting, value) => meeting with { Apologies = value.Text }),
            new("closed", meeting => meeting.Closed, (meeting, value) => meeting with { Closed = value.Line }),
        ]);

    /// <summary>All of an item on which its result depends, besides the attendance.</summary>
    public static FieldTable<AgendaItem> Vote { get; } =
        new([
            new("decision", item => item.Decision, (item, value) => item with { Decision = value.Line }),
            new("places", item => item.Places, (item, value) => item with { Places = value.People() }),
            new("candidates", item => item.Candidates.Select(Spell), (item, value) => item with { Candidates = value.Nominees() }),
            new("none of these", item => item.ForNobody, (item, value) => item with { ForNobody = value.Votes() }),
            new("for", item => item.For, (item, value) => item with { For = value.Votes() }),
            new("against", item => item.Against, (item, value) => item with { Against = value.Votes() }),
            new("abstain", item => item.Abstain, (item, value) => item with { Abstain = value.Votes() }),
            new("blank", item => item.Blank, (item, value) => item with { Blank = value.Votes() }),
            new("ballots", item => item.Ballots, (item, value) => item with { Ballots = value.Votes() }),
            new("postal", item => item.Postal, (item, value) => item with { Postal = value.FewVotes() }),
            new("result", item => item.Outcome, (item, value) => item with { Outcome = value.Choice<ItemOutcome>() }),
            new("elected", item => item.Elected, (item, value) => item with { Elected = value.Lines }),
            new("counted by", item => item.CountedBy, (item, value) => item with { CountedBy = value.Line }),
            new("by lot", item => item.ByLot, (item, value) => item with { ByLot = value.Lines }),
            new("casting vote", item => item.CastingVote, (item, value) => item with { CastingVote = value.Line }),
            new("exceptions", item => item.Exceptions.Select(Spell), (item, value) => item with { Exceptions = value.Answers() }),
        ]);

    public static FieldTable<AgendaItem> Item { get; } =
        new([
            new(
                "motion",
                item => item.IsElection ? null : item.Title,
                (item, value) => item with { Title = value.Line ?? "Motion", IsElection = false }
            ),
            new(
                "election",
                item => item.IsElection ? item.Title : null,
                (item, value) => item with { Title = value.Line ?? "an officer", IsElection = true }
            ),
            new("wording", item => item.Wording, (item, value) => item with { Wording = value.Text }),
            new("moved by", item => item.MovedBy, (item, value) => item with { MovedBy = value.Line }),
            new("seconded by", item => item.SecondedBy, (item, value) => item with { SecondedBy = value.Line }),
            new("note", item => item.Note, (item, value) => item with { Note = value.Text }),
            .. Vote.Fields,
            .. Attendance.Fields.Select(one =>
                one.Within<AgendaItem>(item => item.Attendance, (item, room) => item with { Attendance = room })
            ),
        ]);

    public static FieldTable<RecordedResult> Recorded { get; } =
        new([
            new("result", recorded => recorded.Result, (recorded, value) => recorded with { Result = value.Line ?? "" }),
            new("rule", recorded => recorded.Rule, (recorded, value) => recorded with { Rule = value.Line ?? "" }),
            new("clauses", recorded => recorded.Clauses, (recorded, value) => recorded with { Clauses = value.Line ?? "" }),
            new("minutes", recorded => recorded.Minutes, (recorded, value) => recorded with { Minutes = value.Line ?? "" }),
            new("marks", recorded => recorded.Marks, (recorded, value) => recorded with { Marks = value.Line ?? "" }),
        ]);

    /// <summary>A short code of all that was counted for an item, by which a change to that shows.</summary>
    public static string CheckOf(AgendaItem item)
    {
        var counted = Vote.Of(item).Concat(Attendance.Of(item.Attendance)).Select(one => $"{one.Key} {one.Value}");
        var text = string.Join('\n', counted.Order(StringComparer.Ordinal));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4);
    }

    private static string Spell(Nominee one) =>
        one is { Votes: null, EndsInNumber: false } && !one.Name.Contains('=') ? one.Name : Invariant($"{one.Name} = {one.Votes}");

    private static string Spell(ExceptionAnswer one) => $"{one.Id} = {(one.Applies ? "yes" : "no")}";
}
