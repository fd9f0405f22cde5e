using System.Text.Json.Nodes;
using Apparat.Agendas;
using Apparat.Cli.Importing;
using Apparat.Reviewing.Meetings;

namespace Apparat.Cli.Meetings;

/// <summary>What <c>meeting</c> prints of a meeting that it keeps: the agenda with its results, and what to type next.</summary>
internal sealed class AgendaOutput(MeetingClerk clerk, MeetingRecord meeting)
{
    private const string Indent = "     ";

    private readonly AgendaView _view = AgendaView.Of(clerk, meeting);

    public IEnumerable<string> Agenda(bool withOptions)
    {
        yield return $"{meeting.Organisation ?? _view.Meeting.Title}. {clerk.Summary(meeting)}.";
        foreach (
            var line in meeting.Attendance.IsKnown
                ? [$"Present: {meeting.Attendance.Words}. {_view.Problem ?? _view.Meeting.Door?.Text}"]
                : Deadlines()
        )
            yield return line;
        yield return "";
        foreach (var (number, item) in meeting.Numbers.Zip(_view.Items))
        {
            yield return $"{number, 3}. {item.Heading}";
            string?[] lines =
            [
                item.Result ?? item.Open?.Needs,
                item.Remark,
                item.Open?.Obstacle is { } why ? $"Not recorded. {why}" : null,
            ];
            foreach (var line in lines.OfType<string>().Concat(withOptions ? Questions(number) : []))
                yield return Indent + line;
        }
    }

    public IEnumerable<string> NextSteps(string file, MeetingPaper[] saved)
    {
        foreach (var line in RulesToCheck())
            yield return line;
        if (_view.Outdated is not [])
            yield return $"\nTo record the same results under the corrected rules, add {string.Join(' ', _view.Outdated.Select(number => $"--change {number}"))}.";
        var command = $"apparat meeting {ImportSummary.Typed(file)}";
        yield return $"\nThe meeting is kept in {file}, which you may edit.";
        if (meeting.Items.IsEmpty)
            yield return $"The agenda:\n  {command} --add \"That the accounts be approved\" --add \"Elect a Treasurer: Ada, Bo\"";
        if (meeting is { Attendance.IsKnown: false, NoticeSent: null } && !saved.Contains(MeetingPaper.Notice))
            yield return $"The notice:\n  {command}{Lacking("day", "time", "place", "secretary")} --notice notice.docx";
        if (meeting.Items.FindIndex(item => !item.HasResult) is >= 0 and var next)
            yield return $"The results, with --vote for each item:\n  {command}{Lacking("members", "present")} --vote \"{next + 1}=RESULT\"\n{ResultReader.Help}";
        if (
            meeting.Attendance.IsKnown
            && Lacking("organisation", "day", "place", "chair") is var lacking
            && (!saved.Contains(MeetingPaper.Minutes) || lacking.Length > 0)
        )
            yield return $"The minutes:\n  {command}{lacking} --minutes minutes.docx";
    }

    public JsonObject Json(string file)
    {
        var json = MeetingOutput.Json(clerk.RulesOf(meeting).FileName, _view.Meeting, meeting.Form);
        json["file"] = file;
        json["agenda"] = Terminal.List(
            meeting.Items.Zip(_view.Items),
            one => new JsonObject
            {
                ["title"] = one.First.Heading,
                ["decision"] = one.Second.Open?.Decision ?? one.First.Decision,
                ["present"] = meeting.AttendanceAt(one.First).Present,
                ["result"] = one.First.Recorded?.Result,
                ["rule"] = one.First.Recorded?.Rule,
                ["marks"] = one.First.Recorded?.Marks,
                ["question"] = one.Second.Open?.Obstacle,
            }
        );
        json["minutes"] = MinutesWriter.Write(meeting).Text;
        return json;
    }

    private IEnumerable<string> Deadlines() =>
        _view
            .Meeting.Deadlines.Where(one => one.Text.Length > 0)
            .Select(one => $"  {one.Rule.Title}: {one.Text}{ItemCount.MarkOf(one.Rule)}")
            .Concat(_view.Meeting.OnDays.Select(note => $"  {note}"));

    private IEnumerable<string> Questions(int number)
    {
        var item = meeting[number];
        if (!item.HasResult || item.Recorded is { Marks: "" })
            yield break;
        var (count, option) = (clerk.Count(meeting, item), item.Recorded is null ? "--vote" : "--change");
        foreach (var open in count.View.Count?.Exceptions.Where(one => one.Applies is null) ?? [])
            yield return $"{(item.Recorded is null ? "" : $"{open.Question} ")}Add {option} {number}={open.Id}=yes or {option} {number}={open.Id}=no.";
        if (MeetingOutput.HowToSettle(count.View) is { } settle)
            yield return settle;
        if (count.LacksBallots)
            yield return $"Add {option} \"{number}=ballots N\".";
        if (count.HasOpenTie)
            yield return $"Add {English.Writing.List(VoteInterview.EndsOfTie(item, count).Select(end => $"{option} \"{number}={end}\""), "or")}.";
    }

    private IEnumerable<string> RulesToCheck()
    {
        var ofNotice = _view.Meeting.Deadlines.Where(one => one.SafeDay is not null).Select(one => one.Rule).Append(_view.Meeting.Quorum);
        var inUse = meeting is { Attendance.IsKnown: false, Day: not null } ? ofNotice : _view.Unconfirmed;
        var rules = inUse.Where(rule => !rule.IsConfirmed).DistinctBy(rule => rule.Id).ToList();
        if (_view.Meeting.Change is { } change)
            return ["", change.Notice, .. change.InBrief(), $"If the saved rules still hold, add --confirm {DocumentChange.Id}."];
        var confirmations = rules.Select(rule => rule.Readings is [] ? $"--confirm \"{rule.Id}=RULE\"" : $"--confirm {rule.Id}");
        return rules is []
            ? []
            :
            [
                "\nCheck these rules against their clauses:",
                .. rules.SelectMany(rule =>
                    rule.Clauses.Select(clause => $"    > {clause.Place}: “{clause.Quote}”")
                        .Prepend($"  {rule.Title}: {rule.Words}. {rule.Caution}".TrimEnd())
                ),
                $"If they are right, add {string.Join(' ', confirmations)}. To correct one: --confirm \"{rules[0].Id}=RULE\" or --confirm {rules[0].Id}@CLAUSE.",
            ];
    }

    private string Lacking(params string[] keys) =>
        string.Concat(
            keys.Except(_view.Fields.Keys)
                .Select(key =>
                    key switch
                    {
                        "day" => " --on DAY",
                        "members" or "present" => $" --{key} N",
                        "time" or "place" => $" --{key} TEXT",
                        _ => $" --{key} NAME",
                    }
                )
        );
}
