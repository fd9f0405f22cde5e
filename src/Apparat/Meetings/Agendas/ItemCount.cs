using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;
using Apparat.Tallying;
using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.Agendas;

/// <summary>An item as the planner counts it by the rules of today, and whether that can be recorded.</summary>
internal sealed class ItemCount
{
    private const string RankedCount = @"\b(rank|prefer|transfer|alternative|run-?off|round|stv|irv|rcv|condorcet|schulze|borda)";

    private readonly PreparedMeeting _rules;
    private readonly MeetingRecord _meeting;
    private readonly AgendaItem _item;
    private readonly string? _mistake;

    public ItemCount(PreparedMeeting rules, MeetingRecord meeting, AgendaItem item)
    {
        (_rules, _meeting, _item) = (rules, meeting, item);
        Decision = item.Decision ?? ItemReader.DecisionOf(item, rules.Rules);
        Form = new(meeting.Kind, new(), [], Decision: rules.Rules.FindDecision(Decision) is null ? RuleIds.Ordinary : Decision);
        try
        {
            var room = rules.WithSavedSize(meeting.Form with { Tally = meeting.AttendanceAt(item).Tally, OnTheList = null });
            var form = (item.IsWithoutVote ? new() : item).AddTo(room) with { Decision = Decision };
            (View, Form) = (rules.WorkOut(form), form);
        }
        catch (ByLawException refusal)
        {
            (View, _mistake) = (rules.WorkOut(Form), refusal.Message);
        }
    }

    public string Decision { get; }

    /// <summary>Without any numbers if those have a mistake.</summary>
    public MeetingForm Form { get; }

    public MeetingView View { get; }

    /// <summary>Whether a vote was entered that fits those who are there.</summary>
    public bool IsTaken => View.Count is not null && _meeting.AttendanceAt(_item).IsKnown;

    public bool LacksBallots => _item.IsElection && View.Count?.Missing == MeetingNumber.Cast;

    /// <summary>Whom or what a casting vote or a lot could choose; empty unless the vote is tied.</summary>
    public string[] Level =>
        _item.IsElection ? View.Count?.Level ?? []
        : View.Count?.Verdict == CountVerdict.Tied || _item is { CastingVote: not null } or { Outcome: ItemOutcome.Tied }
            ? ["for", "against"]
        : [];

    public bool HasOpenTie =>
        Level is not [] && View.Count?.Verdict is CountVerdict.Tied or CountVerdict.NobodyElected && _item.Outcome != ItemOutcome.Tied;

    /// <summary>"Ordinary motion: a majority of the votes cast (clause 3), so 16 if all vote."</summary>
    public string Needs =>
        View.Chosen is var (rule, _, needed)
            ? $"{(_item.IsElection ? "To be elected" : rule.Title)}: {rule.Words}{Excerpt.Cite(rule.Clauses)}{(needed is [>= '0' and <= '9', ..] and [.., >= '0' and <= '9'] ? $", so {needed} if all vote" : "")}.{MarkOf(rule)}"
            : "";

    /// <summary>Why it cannot be recorded; null if it can.</summary>
    public string? Obstacle =>
        View.Count switch
        {
            _ when _item.IsWithoutVote => null,
            null => _mistake ?? "Enter the result first.",
            _ when !_meeting.AttendanceAt(_item).IsKnown => "Give the number present.",
            { Verdict: CountVerdict.Open } open => open.Text,
            _ when View.Door is { Missing: MeetingNumber.Members or MeetingNumber.Seats } door => door.Text,
            _ when HasOpenTie => "The vote is tied. Say how that ended.",
            _ => Mistake,
        };

    /// <summary>What is wrong in what was entered; null if nothing.</summary>
    public string? Mistake =>
        View.Count is { } count && Contradicts(count) ? $"The figures give another result than the one entered. {count.Text}"
        : View.Count is not null && HasOutvotedWinner
            ? "Another candidate has more votes. Correct that, or say that it was counted by ranked ballot."
        : _mistake;

    // Only a ranked count can elect somebody who began with fewer votes.
    private bool HasOutvotedWinner =>
        _item.Candidates.ToLookup(one => _item.Winners.Contains(one.Name), one => one.Votes) is var votes
        && votes[true].Min() < votes[false].Max()
        && !ItemReader.Match(_item.CountedBy ?? "", RankedCount).Success;

    public static string MarkOf(RuleView rule) => rule.IsConfirmed ? "" : " [not confirmed]";

    /// <summary>The decisions that would turn the result of a motion whose kind was guessed from its words.</summary>
    public RuleView[] RivalDecisions() =>
        _item is { Decision: null, HasFigures: true, IsElection: false }
            ? [.. View.Decisions.Select(other => other.Rule).Where(IsRival)]
            : [];

    /// <exception cref="ByLawException">There is an <see cref="Obstacle"/>.</exception>
    public AgendaItem Record()
    {
        if (Obstacle is { } obstacle)
            throw new ByLawException(obstacle);
        if (_item.IsWithoutVote)
            return _item with { Recorded = new($"{_item.Outcome}", $"This item was {$"{_item.Outcome}".ToLowerInvariant()}.") };
        var count = _rules.WorkOut(Form with { IsForRecord = true }).Count!;
        var minutes = count.Minutes.Length > 0 ? count.Minutes[..^count.Marks.Length] : count.Text;
        var (majority, quorum) = (Form.UsesMajority ? View.Chosen!.Rule : null, View.Chosen!.Quorum ?? View.Quorum);
        var rule = $"{(majority is null ? "" : $"{majority.Words}; ")}quorum {quorum.Words}";
        var clauses = new[] { majority, quorum }
            .SelectMany(used => used is { IsCorrected: false } ? used.Clauses : [])
            .Select(clause => clause.Citation)
            .Distinct();
        return _item with
        {
            Decision = Decision,
            Attendance = Headcount.Of(Form.Tally),
            Recorded = new(InBrief(count), minutes, rule, count.Marks.Trim(), Writing.List(clauses)),
        };
    }

    private bool IsRival(RuleView rule)
    {
        var isLikely =
            Decision == RuleIds.Ordinary
                ? rule.Id == RuleIds.Amend || !RuleIds.KnownDecisions.Any(known => rule.Id.StartsWith(known, StringComparison.Ordinal))
                : rule.Id == RuleIds.Ordinary;
        return isLikely
            && (View.Count?.Verdict, _rules.WorkOut(Form with { Decision = rule.Id }).Count?.Verdict)
                is
                    (CountVerdict.Carried, CountVerdict.Lost)
                    or
                    (CountVerdict.Lost or CountVerdict.NoQuorum, CountVerdict.Carried);
    }

    private bool Contradicts(CountView count) =>
        (count.Verdict, _item.Outcome)
            is
                (CountVerdict.Lost, ItemOutcome.Carried or ItemOutcome.Agreed or ItemOutcome.Unopposed)
                or
                (CountVerdict.Carried, ItemOutcome.Lost)
        || (
            Form.Declared is null
            && count.Verdict is not (CountVerdict.NoQuorum or CountVerdict.Open)
            && _item.Winners.Except(count.Elected).Any()
        );

    private string InBrief(CountView count) =>
        count.Verdict switch
        {
            CountVerdict.NoQuorum => "No quorum",
            _ when count.Elected is not [] =>
                $"{Writing.List(count.Elected)} elected{(Form.Declared is { IsUnopposed: true } ? " unopposed" : "")}",
            CountVerdict.NobodyElected => "Nobody elected",
            CountVerdict.Carried when Form.Declared is { IsUnopposed: true } => "Agreed",
            var verdict => _item is { For: { } yes, Against: { } no } ? $"{verdict} {Figure(yes)}-{Figure(no)}" : $"{verdict}",
        };
}
