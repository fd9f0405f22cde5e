using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>meeting</c> prints of a meeting that it keeps: the agenda with its results, and what to type next.</summary>
internal sealed class AgendaOutput
{
    private const string Indent = "     ";

    private readonly TopicText _topics;
    private readonly MeetingClerk _clerk;
    private readonly MeetingRecord _meeting;
    private readonly MeetingView _view;
    private readonly MeetingView _due;
    private readonly string? _problem;

    // For each vote of each item; null where nothing is to be decided.
    private readonly VoteCheck?[][] _checks;
    private readonly MarkTally _marks;

    public AgendaOutput(Terminal terminal, MeetingClerk clerk, MeetingRecord meeting)
    {
        _topics = new(terminal);
        (_clerk, _meeting, _problem) = (clerk, meeting, meeting.Form.Tally.FindContradiction());
        var (rules, form) = (clerk.RulesOf(meeting), _problem is null ? meeting.Form : meeting.Form with { Tally = new() });
        (_view, _due) = (rules.WorkOut(form), AgendaDeadlines.Only(rules, meeting).WorkOut(form));
        _checks =
        [
            .. meeting.Items.Select(item =>
                item.Votes.Select((vote, at) => item.NeedsNoResult && !vote.HasResult ? null : clerk.Check(meeting, item, at + 1)).ToArray()
            ),
        ];
        _marks = MarkTally.Of(_checks.SelectMany(checks => checks, (_, check) => check?.Mark));
    }

    private IEnumerable<VoteCheck> Checks => _checks.SelectMany(checks => checks).OfType<VoteCheck>();

    private IEnumerable<RuleView> RulesOfMarks =>
        Checks.SelectMany(check => check.CheckedBy).Where(rule => rule.Topic is null).DistinctBy(rule => rule.Id);

    public IEnumerable<string> Agenda(bool withOptions)
    {
        yield return $"{VoteWording.AsSentence(_meeting.Organisation ?? _view.Title)} {_clerk.Summary(_meeting)}.";
        var door = _problem is null ? _view.Door?.Text : $"These numbers do not fit: {_problem}.";
        foreach (
            var line in _meeting.Attendance.IsKnown
                ? [$"Present: {_meeting.Attendance.Words}. {door}", .. Topic(_view.Quorum, 2)]
                : Deadlines()
        )
            yield return line;
        yield return "";
        foreach (var number in _meeting.Numbers)
        {
            yield return $"{number, 3}. {_meeting[number].Heading}{PlacesOf(_meeting[number])}";
            foreach (var line in Enumerable.Range(1, _meeting[number].Votes.Count).SelectMany(vote => Lines(number, vote, withOptions)))
                yield return line;
        }
        if (_marks.Text is not { } tally)
            yield break;
        yield return $"\n{tally}";
        if (withOptions)
            yield return $"To count one by another rule, add --change \"N=decision KIND\", with {Writing.List(_view.Decisions.Select(one => RuleWording.TypedAs(one.Rule)), "or")}. "
                + "To correct a rule, add --confirm \"KIND=RULE\".";
    }

    public IEnumerable<string> NextSteps(string file, MeetingPaper[] saved)
    {
        if (HeadcountChange.Question(_meeting) is { } question)
            yield return $"\n{question} Add --head-count corrected or --head-count changed.";
        var unconfirmed = _view.Change is null ? Unconfirmed() : [];
        foreach (var line in ClausesOfMarks(unconfirmed).Concat(RuleWording.AskWhatElse(RulesOfMarks)).Concat(RulesToCheck(unconfirmed)))
            yield return line;
        if (_clerk.RulesOf(_meeting).ChangedSince is [_, ..] changed)
            yield return $"\n{string.Join('\n', changed)}\nIf today's rules held on its day too, add --recount.";
        var command = $"apparat meeting {ImportSummary.Typed(file)}";
        yield return $"\nThe meeting is kept in {file}, which you may edit.";
        if (_meeting.Items.IsEmpty)
            yield return $"The agenda:\n  {command} --add \"That the accounts be approved\" --add \"Elect a Treasurer: Ada, Bo\"";
        if (_meeting is { Attendance.IsKnown: false, NoticeSent: null } && !saved.Contains(MeetingPaper.Notice))
            yield return $"The notice:\n  {command}{Lacking("day", "time", "place", "secretary")} --notice notice.docx";
        if (_meeting.Items.FindIndex(item => !item.IsFinished && !item.Vote.HasResult) is >= 0 and var next)
            yield return $"The results, with --vote for each item:\n  {command}{Lacking("members", "present")} --vote \"{next + 1}=RESULT\"\n{ResultReader.Help}";
        if (
            _meeting.Attendance.IsKnown
            && Lacking("organisation", "day", "place", "chair") is var lacking
            && (!saved.Contains(MeetingPaper.Minutes) || lacking.Length > 0)
        )
            yield return $"The minutes:\n  {command}{lacking} --minutes minutes.docx";
    }

    /// <summary>The whole clauses that the marks rest on, without those of some rules that are quoted elsewhere.</summary>
    public IEnumerable<string> ClausesOfMarks(IEnumerable<RuleView> quotedElsewhere) =>
        RulesOfMarks.SelectMany(RuleWording.Quotations).Except(quotedElsewhere.SelectMany(RuleWording.Quotations)).ToList()
            is [_, ..] quotations
            ? ["\nThe marks rest on these clauses, which may ask for more:", .. quotations]
            : [];

    public JsonObject Json(string file)
    {
        var rules = _clerk.RulesOf(_meeting);
        var json = MeetingOutput.Json(rules.FileName, _view, _meeting.Form);
        json["file"] = file;
        json["agenda"] = JsonArrays.Of(_meeting.Items.Zip(_checks), one => Json(one.First, one.Second));
        json["objections"] = JsonArrays.Of(_meeting.OpenObjections, one => new JsonObject
        {
            ["item"] = one.Item,
            ["vote"] = one.Vote,
            ["text"] = one.Text,
        });
        json["checked"] = new JsonObject
        {
            [NameOf(MarkKind.Holds)] = _marks.Holds,
            [NameOf(MarkKind.Fails)] = _marks.Fails,
            [NameOf(MarkKind.NotChecked)] = _marks.NotChecked,
        };
        json["head_count_question"] = HeadcountChange.Question(_meeting);
        json["changed_rules"] = rules.ChangedSince is [] ? null : string.Join('\n', rules.ChangedSince);
        json["minutes"] = MinutesWriter.Write(_meeting).Text;
        return json;
    }

    private static string NameOf(MarkKind kind) => JsonNamingPolicy.SnakeCaseLower.ConvertName($"{kind}");

    // Until an election is recorded, what it needs says that.
    private static string PlacesOf(AgendaItem item) =>
        item is { IsElection: true, Vote.Recorded.Proposed: not null } ? $" ({Writing.Count(item.Votes[0].Places ?? 1, "place")})" : "";

    private JsonObject Json(AgendaItem item, VoteCheck?[] checks) =>
        new()
        {
            ["title"] = item.Heading,
            ["decision"] = item.Vote.Recorded is { } recorded ? recorded.Decision : checks[^1]?.Decision,
            ["present"] = _meeting.AttendanceAt(item.Vote).Present,
            ["result"] = VoteWording.ResultOf(item),
            ["rule"] = item.Vote.Recorded?.Rule,
            ["marks"] = item.Vote.Recorded is null ? null : VoteWording.Join([.. item.Votes.Select(vote => vote.Recorded?.AllMarks)]),
            ["question"] = checks.Select(ObstacleOf).FirstOrDefault(why => why is not null),
            ["votes"] = JsonArrays.Of(item.Votes.Zip(checks).Where(one => one.First.HasResult), one => Json(one.First, one.Second!)),
        };

    private static JsonObject Json(ItemVote vote, VoteCheck check) =>
        new()
        {
            ["amendment"] = vote.IsAmendment ? vote.Amendment ?? "" : null,
            ["declared"] = vote.IsDeclared ? VoteWording.Declaration(vote) : null,
            ["result"] = vote.Recorded?.Shown,
            ["objection"] = vote.Recorded?.Objection,
            ["remark"] = check.Remark,
            ["mark"] = check.Mark is { } mark ? NameOf(mark.Kind) : null,
            ["why_not_checked"] = check.Mark is { Reason: [_, ..] reason } ? reason : null,
            ["counted_by"] = check.Mark?.Rule,
        };

    private static string? ObstacleOf(VoteCheck? check) => check is { Vote: { HasResult: true, Recorded: null } } ? check.Obstacle : null;

    private IEnumerable<string> Deadlines() =>
        _due
            .Deadlines.Where(_ => _meeting.Day is not null)
            .SelectMany(one => one.Text.Length > 0 ? [$"  {one.Rule.Title}: {one.Text}{VoteCheck.MarkOf(one.Rule)}"] : Topic(one.Rule, 2))
            .Concat(_due.OnOtherDays.Where(_ => _meeting.Day is not null).Select(topic => _topics.Of(topic, indent: 2).TrimEnd()))
            .Concat(_view.OnDays.Select(note => $"  {note}"));

    private IEnumerable<string> Topic(RuleView? rule, int indent) =>
        rule?.Topic is { } topic ? [_topics.Of(topic, rule.Id, indent).TrimEnd()] : [];

    private IEnumerable<string> Lines(int number, int at, bool withOptions)
    {
        var (item, check) = (_meeting[number], _checks[number - 1][at - 1]);
        var vote = item[at];
        var mark = vote.Recorded is null ? null : check?.Mark;
        var address = item.Earlier.IsEmpty ? $"{number}" : $"{number}.{at}";
        var label = item.Earlier.IsEmpty ? "" : $"{address} {VoteWording.Label(item, at) ?? "Result"}:";
        string?[] lines =
        [
            VoteWording.Join(label, vote.Recorded?.Shown ?? check?.Needs, vote.Recorded?.AllMarks),
            mark?.Text,
            vote.Recorded?.Objection is { } objection ? $"{(vote.Stands ? "It stands in spite of this" : "Objection")}: {objection}" : null,
            mark?.Rule,
            ObstacleOf(check) is { } why ? $"Not recorded. {why}" : null,
        ];
        var options =
            withOptions && check is { Vote.HasResult: true } ? Options(check, vote.Recorded is null ? "--vote" : "--change", address) : [];
        var chosen = check is { Vote.HasFigures: true } ? check.View.Chosen : null;
        return lines
            .OfType<string>()
            .Where(line => line.Length > 0)
            .Concat(options)
            .Select(line => Indent + line)
            .Concat(Topic(chosen?.Rule, Indent.Length))
            .Concat(Topic(chosen?.Quorum, Indent.Length));
    }

    private static IEnumerable<string> Options(VoteCheck check, string option, string address)
    {
        var (vote, isObjectedTo) = (check.Vote, check.Vote is { Stands: false, Recorded.Objection: not null });
        if (isObjectedTo && check.Mark is not { Kind: MarkKind.NotChecked })
            yield return $"Correct it with {Typed("…")}. If that is what the chair declared, add {Typed("stands")}.";
        if (vote.Recorded is { IsOutdated: true })
            yield return "To count it again by today's rules, add --recount. To keep its result, add what the chair declared.";
        if (check.Mark is not { Kind: MarkKind.NotChecked } mark)
            yield break;
        if (check.RivalDecisions is [_, ..] rivals)
            yield return $"Add {Writing.List(rivals.Select(rule => rule.Id).Prepend(check.Decision).Select(id => Typed($"decision {id}")), "or")}.";
        var lacksPlaces = check.LacksPlaces || check.HasWinnersWithoutPlaces;
        foreach (var open in check.Exceptions.Where(one => one.Applies is null))
            yield return $"{(mark.Reason.Contains(open.Question, StringComparison.Ordinal) ? "" : $"{open.Question} ")}Add {Typed($"{open.Id}=yes")} or {Typed($"{open.Id}=no")}.";
        if (check.View.Count is null && !lacksPlaces)
            yield break;
        if (lacksPlaces)
            yield return $"Add {Typed("places N")}.";
        else if (!check.IsCountedElsewhere && MeetingOutput.HowToSettle(check.View) is { } settle)
            yield return settle;
        if (check.IsCountedElsewhere && vote.Recorded is null)
            yield return $"To name the winners, add {Typed("NAME elected, counted by ranked ballot")}.";
        if (check.LacksBallots)
            yield return $"Add {Typed("ballots N")}.";
        if (check.HasOpenTie)
            yield return $"Add {Writing.List([.. VoteInterview.EndsOfTie(check).Select(Typed), Typed("then FIGURES")], "or")}.";

        string Typed(string result) => $"{option} \"{address}={result}\"";
    }

    private List<RuleView> Unconfirmed()
    {
        var ofNotice = _due.Deadlines.Select(one => one.Rule);
        var ofVotes = Checks.SelectMany(check => check.Mark is { Kind: MarkKind.NotChecked } ? check.Unconfirmed : []);
        var inUse = _meeting is { Attendance.IsKnown: false, Day: not null } ? ofNotice : ofVotes;
        return [.. inUse.Where(rule => !rule.IsConfirmed).DistinctBy(rule => rule.Id)];
    }

    private IEnumerable<string> RulesToCheck(List<RuleView> rules)
    {
        if (_view.Change is { } change)
            return ["", change.Notice, .. change.InBrief(), $"If the saved rules still hold, add --confirm {DocumentChange.Id}."];
        var byModel = rules
            .Where(rule => rule.Topic is null)
            .SelectMany(rule => RuleWording.Quotations(rule).Prepend($"  {rule.Title}: {rule.Words}. {rule.Caution}".TrimEnd()));
        return rules is [] ? [] : ["", .. byModel, MeetingOutput.HowToConfirm([.. rules.Select(rule => rule.Id)])];
    }

    private string Lacking(params string[] keys) =>
        string.Concat(
            keys.Except(MeetingFields.Meeting.Of(_meeting).Keys)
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
