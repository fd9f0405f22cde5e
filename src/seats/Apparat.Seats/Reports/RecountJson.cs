using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using static Apparat.Seats.RecountWording;

namespace Apparat.Seats;

/// <summary>A recount for programs: schema <c>apparat/recount/1</c>. It has every vote, so it is written piece by piece.</summary>
internal sealed class RecountJson(Utf8JsonWriter json, ArrayBufferWriter<byte> bytes, Action<string> print)
{
    private const int Piece = 1 << 15;

    public static void Print(RecountResults recount, OfficeHolderVotes? contest, IEnumerable<string> answer, Action<string> print)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(
            bytes,
            new()
            {
                Indented = true,
                NewLine = "\n",
                Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            }
        );
        new RecountJson(json, bytes, print).Write(recount, contest, answer);
        print("\n");
    }

    private void Write(RecountResults recount, OfficeHolderVotes? contest, IEnumerable<string> answer)
    {
        json.WriteStartObject();
        json.WriteString("schema", "apparat/recount/1");
        // The same ballots give the same answer in any layout. What the account says is among the notices.
        Texts("answer", answer.Where(line => line != recount.Record.Account));
        Texts("notices", recount.Record.Notices);
        json.WriteString(
            "since",
            recount.Newcomers is CameAfterCriterion after && after.Day != Vote.Undated ? DateText.Iso(after.Day) : null
        );
        json.WriteString("by", recount.Newcomers is AppointedByCriterion by ? string.Join("; ", by.Appointers.Concat(by.Groups)) : null);
        WriteTotals(recount);
        Write(recount.Following);
        Objects("appointers", recount.Appointers, Write);
        Objects("groups", recount.Groups, WriteGroup);
        Objects("votes", recount.Votes, Write);
        Objects("shown", recount.Shown, WriteNames);
        Objects(
            "cut_offs",
            recount.OtherCutOffs.SelectMany(c => c.Votes.CountBy(verdict => verdict).OrderBy(v => v.Key), (c, v) => (c, v)),
            cell => Write(cell.c, cell.v.Key, cell.v.Value)
        );
        Texts("withdrawn", recount.Record.Votes.Where(v => v.Status == VoteStatus.Withdrawn).Select(v => v.Title));
        if (contest is not null)
        {
            Objects("contrasts", OfficeHolderTables.Contrasts(contest), Write);
            Objects("needed_allies", contest.Votes.Where(contest.NeededAllies), v => Write(v.Vote));
        }
        else if (recount.Seats is not null)
            Objects("contrasts", OfficeHolderTables.Contrasts(recount.Seats, recount.SeatsBefore), Write);
        if ((contest?.Seats ?? recount.Seats, contest?.SeatsBefore ?? recount.SeatsBefore) is ({ } seats, { } before))
            Write("lost_seat_change", JsonRenderer.Of(Frequency.Difference(seats.Difference, before.Difference)));
        json.WriteEndObject();
        Flush();
    }

    private void WriteTotals(RecountResults recount)
    {
        var summary = new RecountSummary(recount);
        json.WriteStartObject("totals");
        json.WriteNumber("votes", recount.Votes.Length);
        json.WriteNumber("carried", recount.Votes.Count(v => (v.Vote.RecordedAsCarried ?? v.Carries) == true));
        json.WriteNumber("failed", recount.Votes.Count(v => (v.Vote.RecordedAsCarried ?? v.Carries) == false));
        json.WriteNumber("rule_disagrees", recount.Votes.Count(v => v.DisagreesWithRecord));
        json.WriteNumber("sat", summary.Sat);
        json.WriteNumber("contested", summary.Contested);
        json.WriteNumber("decided", summary.Decided);
        json.WriteNumber("made", summary.Count(RecountVerdict.MadeTheMajority));
        json.WriteNumber("blocked", summary.Count(RecountVerdict.Blocked));
        json.WriteNumber("nobody_to_compare", summary.Count(RecountVerdict.NobodyToCompare));
        json.WriteEndObject();
    }

    private void Write(AppointeeLoyalty? following)
    {
        if (following is null)
        {
            json.WriteNull("following");
            return;
        }
        json.WriteStartObject("following");
        Points("against_colleagues", following.AgainstColleagues);
        Points("against_themselves", following.AgainstThemselves);
        Points("within_person", following.WithinPerson);
        Points("allowing_for_party", following.Appointees.GapBeyondTheGroup);
        Rounded("jackknife_error", 100 * following.Appointees.JackknifeError);
        Write("appointees", following.Appointees, following.Plain);
        Write("new_members", following.NewMembers, following.NewAgainstOld);
        json.WriteNumber("wins", following.WinsThatNeedAppointees.OutOf);
        json.WriteNumber("wins_that_need_appointees", following.WinsThatNeedAppointees.Count);
        Rounded("wins_that_need_the_effect", following.WinsThatNeedTheEffect, 1);
        json.WriteEndObject();
    }

    private void Write(string name, HolderSupportComparison ballots, ShareGapEstimate? gap)
    {
        json.WriteStartObject(name);
        json.WriteNumber("votes", ballots.Votes);
        json.WriteNumber("people", ballots.People);
        json.WriteNumber("seen_both_ways", ballots.SeenBothWays);
        Range("theirs", ballots.Theirs.Count, ballots.Theirs.OutOf);
        Range("others", ballots.Others.Count, ballots.Others.OutOf);
        Points("difference", gap);
        json.WriteEndObject();
    }

    private void Points(string name, ShareGapEstimate? gap)
    {
        if (gap is null)
        {
            json.WriteNull(name);
            return;
        }
        json.WriteStartObject(name);
        Rounded("value", 100 * gap.Value);
        Rounded("low", 100 * gap.Low);
        Rounded("high", 100 * gap.High);
        Rounded("standard_error", 100 * gap.StandardError);
        Rounded("clustering_factor", gap.Factor);
        json.WriteEndObject();
    }

    // Adding 0 turns -0 into 0.
    private void Rounded(string name, double? number, int digits = 4) =>
        Write(name, number is { } some ? Math.Round(some, digits) + 0 : null);

    private void Write(string name, JsonNode? node)
    {
        json.WritePropertyName(name);
        if (node is null)
            json.WriteNullValue();
        else
            node.WriteTo(json);
    }

    private void Write(FrequencyContrast contrast)
    {
        json.WriteString("id", contrast.Id);
        json.WriteBoolean("checked", contrast.First.IsChecked && contrast.Second.IsChecked);
        Range("first", contrast.First.Count, contrast.First.OutOf);
        Range("second", contrast.Second.Count, contrast.Second.OutOf);
        Write("difference", JsonRenderer.Of(contrast.Difference));
    }

    private void Write(DecisiveVotesByAppointer count)
    {
        json.WriteString("appointed_by", count.Appointer);
        json.WriteNumber("votes", count.Votes);
        json.WriteNumber("made_the_majority", count.Made);
        json.WriteNumber("ties", count.Ties);
        json.WriteNumber("reversals", count.Reversals);
        json.WriteNumber("in_doubt", count.InDoubt);
        WriteDecided(count);
    }

    private void WriteGroup(DecisiveVotesByAppointer count)
    {
        json.WriteString("group", count.Appointer);
        WriteDecided(count);
    }

    private void WriteDecided(DecisiveVotesByAppointer count)
    {
        json.WriteNumber("sat", count.Sat);
        json.WriteNumber("contested", count.Contested);
        json.WriteNumber("decided", count.Decided);
        json.WriteNumber("made", count.Made);
        json.WriteNumber("blocked", count.Blocked);
        json.WriteNumber("nobody_to_compare", count.NobodyToCompare);
    }

    private void Write(RecountAtCutOff cutOff, RecountVerdict verdict, int votes)
    {
        json.WriteString("since", DateText.Iso(cutOff.Day));
        json.WriteString("body", cutOff.Body);
        json.WriteString("verdict", RecountWording.Of(verdict));
        json.WriteNumber("votes", votes);
    }

    private void Write(RecountedVote v)
    {
        Write(v.Vote);
        json.WriteString("status", Word(v.Vote.Status));
        json.WriteString("majority", v.Vote.Rule.ToString());
        json.WriteNumber("had_left", v.HadLeft);
        json.WriteString("description", v.Vote.Description);
        json.WriteString("recorded_result", v.Vote.RecordedAsCarried is null ? null : Result(v));
        json.WriteBoolean("contested", v.IsContested);
        json.WriteBoolean("decided", v.NewDecided);
        json.WriteBoolean("nobody_to_compare", v.Verdict == RecountVerdict.NobodyToCompare);
        WriteCounts(v);
        if (!v.Vote.HasPresumptions)
            return;
        json.WriteStartObject("without_presumption");
        WriteCounts(v.WithoutPresumptions());
        json.WriteEndObject();
    }

    private void Write(Vote vote)
    {
        json.WriteString("vote", vote.Title);
        json.WriteString("date", vote.IsDated ? DateText.Iso(vote.Date) : null);
        json.WriteString("body", vote.Roster.Body);
    }

    private void WriteCounts(RecountedVote v)
    {
        json.WriteString("verdict", RecountWording.Of(v.Verdict));
        Write("old", v.Old);
        Write("new", v.New);
        Write("all", v.All);
        Write("without_new", v.WithoutNew);
        Write("worst_case", v.WorstCase);
        if (v.All.BreakEven is var (least, most))
            Range("must_switch", least, most);
        else
            json.WriteNull("must_switch");
    }

    private void WriteNames(RecountedVote v)
    {
        Write(v.Vote);
        Texts("had_left", v.Newcomers.HadLeft(v.Vote).Select(m => m.Name).Order(StringComparer.Ordinal));
        Objects("members", v.Vote.Stances, stance =>
        {
            json.WriteString("name", stance.Seat.Member.Name);
            json.WriteBoolean("is_new", v.IsNew(stance));
            json.WriteString("side", Word(stance.Side));
            json.WriteString("basis", Word(stance.Basis));
            json.WriteString("source", stance.Source);
            json.WriteString("note", stance.Note);
        });
    }

    private void Write(string name, SideCount count)
    {
        json.WriteStartObject(name);
        json.WriteNumber("for", count.For);
        json.WriteNumber("against", count.Against);
        json.WriteNumber("abstain", count.Abstain);
        json.WriteNumber("absent", count.Absent);
        json.WriteNumber("unknown", count.Unknown);
        json.WriteEndObject();
    }

    private void Write(string name, VoteCountBounds bounds)
    {
        json.WriteStartObject(name);
        json.WriteString("result", Result(bounds));
        Range("for", bounds.Worst.For, bounds.Best.For);
        Range("against", bounds.Worst.Against, bounds.Best.Against);
        Range("needed", bounds.Needed.AtWorst, bounds.Needed.AtBest);
        json.WriteEndObject();
    }

    private void Range(string name, int a, int b)
    {
        json.WritePropertyName(name);
        json.WriteRawValue($"[{Math.Min(a, b)}, {Math.Max(a, b)}]", skipInputValidation: true);
    }

    private void Texts(string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
            json.WriteStringValue(text);
        json.WriteEndArray();
    }

    private void Objects<T>(string name, IEnumerable<T> items, Action<T> fields)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            fields(item);
            json.WriteEndObject();
            if (json.BytesPending + bytes.WrittenCount > Piece)
                Flush();
        }
        json.WriteEndArray();
    }

    private void Flush()
    {
        json.Flush();
        print(Encoding.UTF8.GetString(bytes.WrittenSpan));
        bytes.ResetWrittenCount();
    }
}
