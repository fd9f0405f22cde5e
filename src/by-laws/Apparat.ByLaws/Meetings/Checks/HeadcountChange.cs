namespace Apparat.ByLaws;

/// <summary>
/// A head count that was changed after votes were recorded: it is a correction, or people came and went, and a person is asked which.
/// Where that decides a result, the vote is marked until then. Where it decides none, another number of members is taken for a
/// correction, and so is another number of guests among as many people.
/// </summary>
internal sealed class HeadcountChange(MeetingRecord meeting, MeetingClerk clerk)
{
    /// <summary>"The head count has changed from 15 of 18 members to 15 of 180 members, …".</summary>
    public static string? Question(MeetingRecord meeting)
    {
        var change = $"The head count has changed from {meeting.CountedWith.Words} to {meeting.Attendance.Words}";
        if (ItemsInDoubt(meeting) is { } turned)
            return $"{change}, which would turn {turned}. Is that a correction, or did people come and go?";
        if (!meeting.CountedWith.IsKnown || !meeting.Attendance.IsKnown || meeting.Attendance.Tally.FindContradiction() is not null)
            return null;
        var items = MinutesWriter.ForItems(meeting, item =>
            item.Votes.Exists(vote => Corrected(meeting, vote, meeting.Attendance) is not null)
        );
        return items is null ? null : $"{change}. Is that a correction of {items}, or did people come and go?";
    }

    /// <summary>A vote that is not recorded gives up those of its numbers that the meeting had too and has now corrected.</summary>
    public static ItemVote FollowIfOpen(ItemVote vote, Headcount before, Headcount now)
    {
        if (vote.Recorded is not null || before == now)
            return vote;
        // Without a number of members, the vote had the one that is saved with the rules.
        var old = NumbersIn(before with { Members = before.Members ?? (now.Members is null ? null : vote.Attendance.Members) });
        var corrected = NumbersIn(vote.Attendance).Intersect(old.Except(NumbersIn(now))).ToDictionary(field => field.Key, _ => "");
        return vote with { Attendance = MeetingFields.Attendance.Set(vote.Attendance, corrected) };
    }

    /// <summary>The meeting with its marks.</summary>
    /// <param name="newVotes">Those that were just recorded. One that has the new numbers shows that they are meant.</param>
    public MeetingRecord Follow(List<ItemVote> newVotes)
    {
        var marked = meeting.WithEachVote(
            (item, number) =>
                item[number] is { Recorded: { } recorded } vote
                    ? vote with
                    {
                        Recorded = recorded with { IsHeadcountInDoubt = WouldTurn(item, number) },
                    }
                    : item[number]
        );
        if (ItemsInDoubt(marked) is not null || meeting.Attendance.Tally.FindContradiction() is not null)
            return marked;
        var (now, before) = (meeting.Attendance, meeting.CountedWith);
        var guests = now.Guests != before.Guests && now.Present == before.Present && FitsEveryVote(now) ? now.Guests : before.Guests;
        var sure = before.IsKnown
            ? before with
            {
                Members = now.Members,
                Vacancies = now.Vacancies,
                AllVotes = now.AllVotes,
                Guests = guests,
            }
            : now;
        var corrected = marked.WithEachVote(
            (item, number) =>
                Corrected(meeting, item[number], sure) is { } vote ? clerk.Refresh(marked, item.With(number, vote), number) : item[number]
        );
        var hasVotes = meeting.Votes.Any(vote => vote is { Recorded: not null, IsWithoutVote: false });
        var areMeant = newVotes.Exists(vote => !NumbersIn(now).Except(NumbersIn(vote.Attendance)).Any());
        return corrected with { CountedWith = areMeant || !hasVotes ? now : sure.Or(before) with { Guests = sure.Guests } };
    }

    /// <summary>The meeting with the new numbers at each vote that had the old ones. Those votes must be recorded again.</summary>
    public MeetingRecord AsCorrection() =>
        meeting.WithEachVote(
            (item, number) =>
                Corrected(meeting, item[number], meeting.Attendance) is { } vote
                    ? vote with
                    {
                        Recorded = null,
                        Stands = false,
                    }
                    : item[number]
        ) with
        {
            CountedWith = meeting.Attendance,
        };

    private static string? ItemsInDoubt(MeetingRecord meeting) =>
        MinutesWriter.ForItems(meeting, item => item.Votes.Exists(vote => vote.Recorded is { IsHeadcountInDoubt: true }));

    // Without guests and proxies there are none, but other numbers that are left out are not known.
    private static Dictionary<string, string> NumbersIn(Headcount room) => MeetingFields.Attendance.Of(Headcount.Of(room.Tally));

    private bool FitsEveryVote(Headcount room) =>
        meeting.Items.TrueForAll(item =>
            Enumerable
                .Range(1, item.Votes.Count)
                .All(number =>
                    Corrected(meeting, item[number], room) is not { } vote
                    || clerk.Check(meeting, item.With(number, vote), number).Mistake is null
                )
        );

    // Null if it stays as it is.
    private static ItemVote? Corrected(MeetingRecord meeting, ItemVote vote, Headcount room)
    {
        if (room == meeting.CountedWith || vote.Recorded is null || vote.IsWithoutVote)
            return null;
        var (own, before) = (NumbersIn(vote.Attendance), NumbersIn(meeting.CountedWith));
        var changed = NumbersIn(room)
            .Except(before)
            .Except(own)
            .Where(field => !before.TryGetValue(field.Key, out var old) || own.GetValueOrDefault(field.Key, old) == old)
            .ToDictionary();
        return changed.Count == 0 ? null : vote with { Attendance = MeetingFields.Attendance.Set(vote.Attendance, changed) };
    }

    // Numbers that do not fit the votes cannot be a correction. A declared result without numbers is only checked for the first time.
    private bool WouldTurn(AgendaItem item, int number)
    {
        if (Corrected(meeting, item[number], meeting.Attendance) is not { } vote || !item[number].Attendance.IsKnown)
            return false;
        var (then, now) = (clerk.Check(meeting, item, number), clerk.Check(meeting, item.With(number, vote), number));
        return now.Mistake is null && OutcomeOf(now) != OutcomeOf(then);

        static (CountVerdict?, int?, bool) OutcomeOf(VoteCheck check) =>
            (check.View.Count?.Verdict, check.View.Count?.Elected.Length, check.Quorum == CountVerdict.NoQuorum);
    }
}
