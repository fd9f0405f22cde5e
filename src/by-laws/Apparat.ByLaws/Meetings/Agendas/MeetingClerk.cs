using System.Globalization;
using System.Text;

namespace Apparat.ByLaws;

/// <summary>Makes every change to a meeting, for the terminal and the site.</summary>
/// <param name="rulesToday">Gives the rules for a meeting of this kind.</param>
internal sealed class MeetingClerk(Func<MeetingRecord, PreparedMeeting> rulesToday)
{
    private (PreparedMeeting Today, RulesOfTheDay Kept, PreparedMeeting Rules)? _last;

    public static string TooManyItems =>
        Invariant($"An agenda takes at most {MeetingRecord.MostItems} items. Keep the others as another meeting.");

    /// <summary>Those of its day.</summary>
    public PreparedMeeting RulesOf(MeetingRecord meeting)
    {
        var (today, kept) = (rulesToday(meeting), meeting.RulesOfTheDay);
        if (!ReferenceEquals(_last?.Today, today) || !ReferenceEquals(_last?.Kept, kept))
            _last = (today, kept, kept.Over(today));
        return _last!.Value.Rules;
    }

    /// <summary>A vote of an item by its number, or with 0 the last.</summary>
    public VoteCheck Check(MeetingRecord meeting, AgendaItem item, int vote = 0) => new(RulesOf(meeting), meeting, item, vote);

    /// <exception cref="ByLawException">An edit cannot be made. Then none is.</exception>
    public MeetingRecord Apply(MeetingRecord meeting, params IEnumerable<MeetingEdit> edits)
    {
        var before = meeting.Votes.Select(vote => vote.Recorded).ToHashSet(ReferenceEqualityComparer.Instance);
        var edited = edits.Aggregate(meeting, ApplyOne);
        var newVotes = edited
            .Votes.Where(vote => vote is { Recorded: not null, IsWithoutVote: false } && !before.Contains(vote.Recorded))
            .ToList();
        var mayRefresh = RulesOf(edited).TextCode == rulesToday(edited).TextCode || RulesOf(edited).ChangedSince is [];
        var refreshed = edited.WithEachVote(
            (item, number) =>
                mayRefresh && item[number].Recorded is { IsProvisional: true } kept && before.Contains(kept)
                    ? Refresh(edited, item, number)
                    : item[number]
        );
        var hasOtherRules =
            newVotes is not [] || edited.Votes.Zip(refreshed.Votes).Any(pair => StateOf(pair.First) != StateOf(pair.Second));
        var decisions = refreshed.Votes.Select(vote => vote.Recorded?.Decision).OfType<string>();
        return new HeadcountChange(refreshed, this).Follow(newVotes) with
        {
            Organisation = edited.Organisation ?? OrganisationName.In(RulesOf(edited).Rules.Title),
            RulesOfTheDay = hasOtherRules ? edited.RulesOfTheDay.After(RulesOf(edited), decisions) : edited.RulesOfTheDay,
        };

        static (string?, bool?) StateOf(ItemVote vote) => (vote.Recorded?.Rule, vote.Recorded?.IsProvisional);
    }

    /// <summary>A recorded vote with the marks and the objection that it has now. If its result would be another, it only gets a mark.</summary>
    public ItemVote Refresh(MeetingRecord meeting, AgendaItem item, int number)
    {
        var (vote, check) = (item[number], Check(meeting, item, number));
        var (kept, now) = (vote.Recorded!, check.Obstacle is null ? check.Record().Recorded : null);
        // Figures that waited for their rules have had no result to turn.
        if (kept.RestsOnGuess && !vote.IsDeclared && (now is not null || kept.Proposed is null))
            return vote with { Recorded = now };
        // Where the sentences of a record only say "No quorum", they lack what was declared.
        var hasTurned = vote.IsDeclared
            ? kept is { Sentences: not null, HadQuorum: false } && check.Quorum != CountVerdict.NoQuorum
            : now?.Result != kept.Result;
        if (now is null || hasTurned)
        {
            var mark = $"[Not settled: counted again, {(now is null ? "the result would be open" : $"it would be “{now.Result}”")}.]";
            return vote with { Recorded = kept with { Marks = mark, IsProvisional = true, IsOutdated = true } };
        }
        var isSameCount = now.Rule == kept.Rule && vote.Attendance.Members == meeting.CountedWith.Members;
        return vote with
        {
            Recorded =
                kept.Sentences is not null && (isSameCount || vote.IsDeclared)
                    ? now with
                    {
                        Result = kept.Result,
                        Sentences = kept.Sentences,
                        HadQuorum = now.HadQuorum ?? kept.HadQuorum,
                    }
                    : now,
            Stands = vote.Stands && now.Objection is not null,
        };
    }

    /// <summary>The text of its file.</summary>
    public string Write(MeetingRecord meeting) => MeetingFile.Write(meeting, Summary(meeting));

    /// <summary>"20 April 2027: send notice by 29 March".</summary>
    public string Summary(MeetingRecord meeting)
    {
        var rules = RulesOf(meeting);
        var view = rules.WorkOut(meeting.Form with { Tally = new() });
        var state = meeting switch
        {
            _ when meeting.OpenObjections.Count() is > 0 and var open => $"{Writing.Count(open, "objection")} to read",
            { IsFinished: true }
                when meeting.Votes.Any(vote => vote.Recorded is { AllMarks: not "" } || (vote.Recorded is null && vote.HasResult)) =>
                "the minutes have open questions",
            { IsFinished: true } => MarkTally.Of(rules, meeting).NotChecked is > 0 and var open
                ? $"{Writing.Count(open, "decision")} not checked"
                : "the minutes are ready",
            _ when meeting.Votes.Any(vote => vote.Recorded is not null) => Invariant(
                $"{meeting.Items.Count(item => item.IsFinished)} of {meeting.Items.Count} items recorded"
            ),
            { NoticeSent: null, Attendance.IsKnown: false }
                when AgendaDeadlines.OfNotice(meeting, view, rules.Rules)?.SafeDay is { } last => $"send notice by {Said(last)}",
            _ => $"{Writing.Count(meeting.Items.Count, "item")} on the agenda",
        };
        return $"{(meeting.Day is { } day ? DateText.Said(day) : view.Name)}: {state}";

        static string Said(DateOnly day) => day.ToString("d MMMM", CultureInfo.InvariantCulture);
    }

    private MeetingRecord ApplyOne(MeetingRecord meeting, MeetingEdit edit) =>
        edit.Action switch
        {
            MeetingAction.Set when edit.Item == 0 => SetDetails(meeting, edit.Fields),
            MeetingAction.TakeList => SetDetails(meeting, ListedAttendance.Replacing(meeting, edit.Fields ?? [])),
            MeetingAction.Set or MeetingAction.Change => SetItem(meeting, edit),
            MeetingAction.Add => Add(meeting, edit),
            MeetingAction.AddAmendment => meeting.With(edit.Item, meeting[edit.Item].WithEarlier(new() { IsAmendment = true })),
            MeetingAction.AddBallot => AddBallot(meeting, edit.Item),
            MeetingAction.ComeAndGo => ComeAndGo(meeting, edit.Fields),
            MeetingAction.CorrectHeadcount => CorrectHeadcount(meeting),
            MeetingAction.Record => Record(meeting, edit),
            MeetingAction.RecordAll => RecordAll(meeting),
            MeetingAction.Recount => Recount(meeting, edit),
            MeetingAction.Restore => meeting.With(
                edit.Item,
                MeetingFileReader.Read("", Encoding.UTF8.GetBytes(edit.Text ?? ""))[edit.Item]
            ),
            MeetingAction.MoveUp => meeting.With(edit.Item, meeting[edit.Item - 1]).With(edit.Item - 1, meeting[edit.Item]),
            _ => Remove(meeting, edit),
        };

    private static MeetingRecord SetDetails(MeetingRecord meeting, Dictionary<string, string>? fields)
    {
        var changed = MeetingFields.Meeting.Set(meeting, fields);
        if (!changed.IsOfSameBody(meeting))
            changed = changed with { RulesOfTheDay = RulesOfTheDay.None };
        return changed.WithEachVote((item, number) => HeadcountChange.FollowIfOpen(item[number], meeting.Attendance, changed.Attendance));
    }

    private MeetingRecord ComeAndGo(MeetingRecord meeting, Dictionary<string, string>? fields)
    {
        if (fields?.GetValueOrDefault(ListedAttendance.FromTheList) is { } listed)
            return ComeAndGo(
                MeetingFields.Meeting.Set(meeting, ListedAttendance.FromTheList, listed),
                fields.Where(field => field.Key != ListedAttendance.FromTheList).ToDictionary()
            );
        var room = MeetingFields.Attendance.Set(meeting.Attendance, fields);
        var hasSamePeople = room with { Members = meeting.Attendance.Members } == meeting.Attendance;
        return meeting.WithEachVote(KeepWhatWasTaken) with
        {
            Attendance = room,
            CountedWith = fields is null ? room : MeetingFields.Attendance.Set(meeting.CountedWith, fields),
        };

        ItemVote KeepWhatWasTaken(AgendaItem item, int number)
        {
            var (vote, then) = (item[number], meeting.AttendanceAt(item[number]));
            if (vote is { IsDeclared: true, Recorded: null, IsWithoutVote: false } && then.IsKnown)
                return vote with { Attendance = Headcount.Of(then.Tally) };
            return hasSamePeople ? vote : KeepAttendance(meeting, item, number);
        }
    }

    private MeetingRecord SetItem(MeetingRecord meeting, MeetingEdit edit)
    {
        var before = meeting[edit.Item];
        var item = VoteEditor.Set(before, edit, focused => MeetingFields.Item.Set(focused, edit.Fields));
        meeting = meeting.With(edit.Item, item);
        try
        {
            return ResultLine.Split(edit.Text ?? "").Aggregate(meeting, (sofar, typed) => Enter(sofar, edit, typed));
        }
        catch (ByLawException refusal)
        {
            throw new ByLawException(Invariant($"Nothing was changed. Item {edit.Item}: {refusal.Message}"));
        }
    }

    private MeetingRecord Enter(MeetingRecord meeting, MeetingEdit edit, TypedVote typed)
    {
        var item = meeting[edit.Item];
        if (typed.IsAmendment && edit.Vote == 0)
        {
            var amendment = ResultReader.Read(item with { Vote = new() { IsAmendment = true } }, typed.Text).Vote;
            var sole = item.Earlier.FindAll(one => one.IsAmendment) is [var only] ? only : null;
            var isCorrection =
                edit.Action == MeetingAction.Change
                && !typed.IsFurther
                && sole is not null
                && (amendment.Amendment ?? sole.Amendment) == sole.Amendment;
            // The same command may be given again, with one more option.
            var isRepeated = item.Vote.HasResult && item.Earlier.Exists(one => VoteEditor.IsSame(one, amendment));
            if (!isCorrection)
                return isRepeated ? meeting : meeting.With(edit.Item, item.WithEarlier(amendment));
            edit = edit with { Vote = item.Earlier.IndexOf(sole!) + 1 };
        }
        var mayBeFurther =
            edit.Action == MeetingAction.Set
            && ReferenceEquals(item[edit.Vote], item.Vote)
            && item.Vote.HasResult
            && ResultReader.IsAnotherResult(item, typed.Text);
        if (item.Vote.HasResult && ((typed.IsFurther && !typed.IsAmendment) || (mayBeFurther && Check(meeting, item).IsUndecided)))
            (meeting, edit) = (AddBallot(meeting, edit.Item), edit with { Vote = 0 });
        var before = meeting[edit.Item];
        var entered = VoteEditor.Set(before, edit, focused => ResultReader.Read(focused, typed.Text));
        var (vote, wasRecorded) = (entered[edit.Vote], before[edit.Vote].Recorded is not null);
        if (wasRecorded && vote is { Recorded: null, IsDeclared: false } && Check(meeting, entered, edit.Vote).Mistake is { } mistake)
            throw new ByLawException(mistake);
        var isNewAttendance = !wasRecorded && !before[edit.Vote].Attendance.IsKnown && vote.Attendance != new Headcount();
        return isNewAttendance
            ? FromNowOn(meeting, edit.Item, vote.Attendance).With(edit.Item, entered.With(edit.Vote, vote with { Attendance = new() }))
            : meeting.With(edit.Item, entered);
    }

    // "present 31" beside a new result holds from this vote on, and says nothing of an earlier one.
    private MeetingRecord FromNowOn(MeetingRecord meeting, int number, Headcount room)
    {
        var earlier = meeting.Items.FindIndex(0, number - 1, item =>
            item.Vote is { HasFigures: true, IsDeclared: false, Recorded: null } && !meeting.AttendanceAt(item.Vote).IsKnown
        );
        return room.IsKnown && earlier >= 0
            ? throw new ByLawException(Invariant($"Give the number present for item {earlier + 1} first, as in \"present 30\"."))
            : ComeAndGo(meeting, MeetingFields.Attendance.Of(room));
    }

    private MeetingRecord AddBallot(MeetingRecord meeting, int number)
    {
        var item = meeting[number];
        var check = Check(meeting, item);
        // Those whom the ballot elected do not stand again, also where it ended in a tie.
        var vote = item.Vote with
        {
            Recorded = item.Vote.Recorded ?? new() { Elected = check.Vote.IsDeclared ? check.Vote.Winners : check.Count?.Elected ?? [] },
            Attendance = check.IsTaken ? Headcount.Of(check.Form.Tally) : item.Vote.Attendance,
        };
        var further = item.With(0, vote).WithFurtherVote();
        return meeting.With(number, further.With(further.Earlier.Count, TryRecord(meeting, further, further.Earlier.Count)));
    }

    private static MeetingRecord Add(MeetingRecord meeting, MeetingEdit edit)
    {
        var added = edit.Text is null
            ? [new() { Title = "Motion" }]
            : Array.ConvertAll(new FieldValue("agenda", edit.Text).Lines, ItemReader.Read);
        return meeting.Items.Count + added.Length > MeetingRecord.MostItems
            ? throw new ByLawException(TooManyItems)
            : meeting with
            {
                Items = meeting.Items.AddRange(added.Select(item => MeetingFields.Item.Set(item, edit.Fields))),
            };
    }

    private static MeetingRecord Remove(MeetingRecord meeting, MeetingEdit edit)
    {
        var item = meeting[edit.Item];
        if (edit.Vote == 0)
            return item.Votes.Find(vote => vote.Recorded is not null) is { } recorded
                ? throw VoteEditor.Refusal(edit.Item, recorded)
                : meeting with
                {
                    Items = meeting.Items.RemoveAt(edit.Item - 1),
                };
        _ = item[edit.Vote];
        if (edit.Vote <= item.Earlier.Count)
            return meeting.With(edit.Item, item with { Earlier = item.Earlier.RemoveAt(edit.Vote - 1) });
        // The ballot before the last takes its place.
        var (movers, last) = (
            new ItemVote { MovedBy = item.Vote.MovedBy, SecondedBy = item.Vote.SecondedBy },
            item.Earlier.LastOrDefault()
        );
        return meeting.With(
            edit.Item,
            last is { IsAmendment: false }
                ? item with
                {
                    Earlier = item.Earlier.RemoveAt(item.Earlier.Count - 1),
                    Vote = last with { MovedBy = movers.MovedBy, SecondedBy = movers.SecondedBy, Recorded = null },
                }
                : item with
                {
                    Vote = movers with { Candidates = item.Vote.WithoutResult().Candidates, Places = item.Vote.Places },
                }
        );
    }

    private MeetingRecord Record(MeetingRecord meeting, MeetingEdit edit)
    {
        var item = meeting[edit.Item];
        return item[edit.Vote].Recorded is null
            ? meeting.With(edit.Item, item.With(edit.Vote, Check(meeting, item, edit.Vote).Record()))
            : meeting;
    }

    private MeetingRecord RecordAll(MeetingRecord meeting) => meeting.WithEachVote((item, number) => TryRecord(meeting, item, number));

    // A vote that was open stays open, since its figures may not all be in.
    private MeetingRecord CorrectHeadcount(MeetingRecord meeting)
    {
        var corrected = new HeadcountChange(meeting, this).AsCorrection();
        return corrected.WithEachVote((item, number) => WasOpen(item, number) ? item[number] : TryRecord(corrected, item, number));

        bool WasOpen(AgendaItem item, int number) =>
            meeting.Items[corrected.Items.FindIndex(one => ReferenceEquals(one, item))][number].Recorded is null;
    }

    private MeetingRecord Recount(MeetingRecord meeting, MeetingEdit edit)
    {
        var (meant, today) = (edit.Item == 0 ? null : meeting[edit.Item], meeting with { RulesOfTheDay = RulesOfTheDay.None });
        var counted = today.WithEachVote(
            (item, number) => meant is null || ReferenceEquals(item, meant) ? CountAgain(item, number) : item[number]
        );
        // The other items keep the rules of their day.
        return meant is null ? counted : counted with { RulesOfTheDay = meeting.RulesOfTheDay };

        ItemVote CountAgain(AgendaItem item, int number)
        {
            if (item[number] is not { Recorded: not null, IsWithoutVote: false } vote)
                return TryRecord(today, item, number);
            var room = MeetingFields.Attendance.Set(vote.Attendance, edit.Fields);
            return TryRecord(today, item.With(number, vote with { Recorded = null, Stands = false, Attendance = room }), number);
        }
    }

    private ItemVote TryRecord(MeetingRecord meeting, AgendaItem item, int number) =>
        item[number] is { Recorded: null, HasResult: true } && Check(meeting, item, number) is { Obstacle: null } check
            ? check.Record()
            : KeepAttendance(meeting, item, number);

    // A vote may have been announced before it is recorded, so a latecomer does not touch that one either.
    private ItemVote KeepAttendance(MeetingRecord meeting, AgendaItem item, int number) =>
        item[number] is { Recorded: null, HasResult: true, IsWithoutVote: false } vote && Check(meeting, item, number).IsTaken
            ? vote with
            {
                Attendance = Headcount.Of(meeting.AttendanceAt(vote).Tally),
            }
            : item[number];
}
