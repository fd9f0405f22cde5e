using System.Security.Cryptography;
using System.Text;

namespace Apparat.ByLaws;

/// <summary>The keys of a meeting. They are its file format, so none may change.</summary>
internal static class MeetingFields
{
    public const string Amendment = "amendment";

    /// <summary>Stands for the words of an amendment that nobody took down.</summary>
    private const string NoWords = "-";

    public static FieldTable<Headcount> Attendance { get; } =
        new([
            new("members", room => room.Members, (room, value) => room with { Members = value.People() }),
            new("delegates", room => room.Delegates, (room, value) => room with { Delegates = value.People() }),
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
            new("title", meeting => meeting.Title, (meeting, value) => meeting with { Title = value.Line }),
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
            new("from the list", meeting => meeting.FromTheList, (meeting, value) => meeting with { FromTheList = value.Lines }),
            new("names", meeting => meeting.Names, (meeting, value) => meeting with { Names = value.Text }),
            new("guest names", meeting => meeting.GuestNames, (meeting, value) => meeting with { GuestNames = value.Text }),
            new("apologies", meeting => meeting.Apologies, (meeting, value) => meeting with { Apologies = value.Text }),
            new("closed", meeting => meeting.Closed, (meeting, value) => meeting with { Closed = value.Line }),
        ]);

    /// <summary>All of a vote on which its result depends, besides the attendance.</summary>
    public static FieldTable<ItemVote> Counted { get; } =
        new([
            new("decision", vote => vote.Decision, (vote, value) => vote with { Decision = value.Line }),
            new("places", vote => vote.Places, (vote, value) => vote with { Places = value.People() }),
            new("candidates", vote => vote.Candidates.Select(Spell), (vote, value) => vote with { Candidates = value.Nominees() }),
            new("none of these", vote => vote.ForNobody, (vote, value) => vote with { ForNobody = value.Votes() }),
            new("for", vote => vote.For, (vote, value) => vote with { For = value.Votes() }),
            new("against", vote => vote.Against, (vote, value) => vote with { Against = value.Votes() }),
            new("abstain", vote => vote.Abstain, (vote, value) => vote with { Abstain = value.Votes() }),
            new("blank", vote => vote.Blank, (vote, value) => vote with { Blank = value.Votes() }),
            new("ballots", vote => vote.Ballots, (vote, value) => vote with { Ballots = value.Votes() }),
            new("postal", vote => vote.Postal, (vote, value) => vote with { Postal = value.FewVotes() }),
            new("result", vote => vote.Declared, (vote, value) => vote with { Declared = value.Line }),
            new("elected", vote => vote.Elected, (vote, value) => vote with { Elected = value.Lines }),
            new("counted by", vote => vote.CountedBy, (vote, value) => vote with { CountedBy = value.Line }),
            new("by lot", vote => vote.ByLot, (vote, value) => vote with { ByLot = value.Lines }),
            new("casting vote", vote => vote.CastingVote, (vote, value) => vote with { CastingVote = value.Line }),
            new("exceptions", vote => vote.Exceptions.Select(Spell), (vote, value) => vote with { Exceptions = value.Answers() }),
        ]);

    public static FieldTable<ItemVote> Vote { get; } =
        new([
            new(
                Amendment,
                vote => vote.IsAmendment ? vote.Amendment ?? NoWords : null,
                (vote, value) => vote with { IsAmendment = true, Amendment = value.Line == NoWords ? null : value.Line }
            ),
            new("moved by", vote => vote.MovedBy, (vote, value) => vote with { MovedBy = value.Line }),
            new("seconded by", vote => vote.SecondedBy, (vote, value) => vote with { SecondedBy = value.Line }),
            .. Counted.Fields,
            new("stands", vote => IfSo(vote.Stands), (vote, value) => vote with { Stands = value.YesOrNo() == true }),
            .. Attendance.Fields.Select(one =>
                one.Within<ItemVote>(vote => vote.Attendance, (vote, room) => vote with { Attendance = room })
            ),
        ]);

    /// <summary>The words of an item, with the fields of its last vote.</summary>
    public static FieldTable<AgendaItem> Item { get; } =
        new([
            Title("motion", ItemKind.Motion, "Motion"),
            Title("election", ItemKind.Election, "an officer"),
            Title("report", ItemKind.Report, "Report"),
            new("wording", item => item.Wording, (item, value) => item with { Wording = value.Text }),
            new("note", item => item.Note, (item, value) => item with { Note = value.Text }),
            .. Vote.Fields.Select(one => one.Within<AgendaItem>(item => item.Vote, (item, vote) => item with { Vote = vote })),
        ]);

    public static FieldTable<RecordedResult> Recorded { get; } =
        new([
            new("result", found => found.Result, (found, value) => found with { Result = value.Line ?? "" }),
            new("proposed", found => found.Proposed, (found, value) => found with { Proposed = value.Choice<CountVerdict>() }),
            new("elected", found => found.Elected, (found, value) => found with { Elected = value.Lines }),
            new("tied", found => found.Tied, (found, value) => found with { Tied = value.Lines }),
            new("decision", found => found.Decision, (found, value) => found with { Decision = value.Line }),
            new("rule", found => found.Rule, (found, value) => found with { Rule = value.Line ?? "" }),
            new("clauses", found => found.Clauses, (found, value) => found with { Clauses = value.Line ?? "" }),
            new("basis", found => found.Basis, (found, value) => found with { Basis = value.Line ?? "" }),
            new("quorum", found => found.HadQuorum, (found, value) => found with { HadQuorum = value.YesOrNo() }),
            new("minutes", found => found.Sentences, (found, value) => found with { Sentences = value.Line }),
            new("marks", found => found.Marks, (found, value) => found with { Marks = value.Line ?? "" }),
            new("objection", found => found.Objection, (found, value) => found with { Objection = value.Line }),
            new(
                "provisional",
                found => IfSo(found.IsProvisional),
                (found, value) => found with { IsProvisional = value.YesOrNo() == true }
            ),
            new("outdated", found => IfSo(found.IsOutdated), (found, value) => found with { IsOutdated = value.YesOrNo() == true }),
            new(
                "head count in doubt",
                found => IfSo(found.IsHeadcountInDoubt),
                (found, value) => found with { IsHeadcountInDoubt = value.YesOrNo() == true }
            ),
        ]);

    public static FieldTable<KeptRule> Rule { get; } =
        new([
            new("id", rule => rule.Id, (rule, value) => rule with { Id = value.Line ?? "" }),
            new("rule", rule => rule.Words, (rule, value) => rule with { Words = value.Line ?? "" }),
            new("clauses", rule => rule.Clauses, (rule, value) => rule with { Clauses = value.Line ?? "" }),
            new("not counted", rule => rule.NotCounted, (rule, value) => rule with { NotCounted = value.Line ?? "" }),
            new("confirmed", rule => IfSo(rule.IsConfirmed), (rule, value) => rule with { IsConfirmed = value.YesOrNo() == true }),
            new("used", rule => IfSo(rule.IsUsed), (rule, value) => rule with { IsUsed = value.YesOrNo() == true }),
        ]);

    /// <summary>The numbers and the names that a list gives. Names that are too many for the minutes are left to the list.</summary>
    public static Dictionary<string, string> Of(CountedList list)
    {
        var listed = new MeetingRecord
        {
            Attendance = Headcount.Of(list.Tally),
            OnTheList = list.Notes,
            Names = Lines(list.Present),
            GuestNames = Lines(list.Guests),
            Apologies = Lines(list.Apologies),
        };
        return Meeting.Of(listed).Where(field => field.Key != "kind").ToDictionary();

        static string Lines(string[] names) =>
            string.Join('\n', names) is { Length: <= FieldValue.MostLetters } all
                ? all
                : Invariant($"{names.Length:N0} people, as on the list");
    }

    /// <summary>A short code of all that was counted for a vote, by which a change to that shows.</summary>
    public static string CheckOf(ItemVote vote)
    {
        var counted = Counted.Of(vote).Concat(Attendance.Of(vote.Attendance)).Select(one => $"{one.Key} {one.Value}");
        return CodeOf(string.Join('\n', counted.Order(StringComparer.Ordinal)));
    }

    public static string CodeOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4);

    private static Field<AgendaItem> Title(string key, ItemKind kind, string ifEmpty) =>
        new(key, item => item.Kind == kind ? item.Title : null, (item, value) => item with { Title = value.Line ?? ifEmpty, Kind = kind });

    private static bool? IfSo(bool isSo) => isSo ? true : null;

    private static string Spell(Nominee one) =>
        one is { Votes: null, EndsInNumber: false } && !one.Name.Contains('=') ? one.Name : Invariant($"{one.Name} = {one.Votes}");

    private static string Spell(ExceptionAnswer one) => $"{one.Id} = {(one.Applies ? "yes" : "no")}";
}
