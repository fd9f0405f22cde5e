namespace Apparat.ByLaws;

/// <summary>Guards the record of a vote while its item is edited. Only a change to its own result or figures opens it again.</summary>
internal static class VoteEditor
{
    /// <param name="item">As it was.</param>
    /// <param name="edit">Names the vote, and says whether its result may be corrected.</param>
    /// <param name="change">Edits the item as if that vote were its last.</param>
    /// <exception cref="ByLawException">It would change a recorded vote unasked.</exception>
    public static AgendaItem Set(AgendaItem item, MeetingEdit edit, Func<AgendaItem, AgendaItem> change)
    {
        var (before, edited) = (item[edit.Vote], change(item.At(edit.Vote)));
        var vote = edited.Vote;
        if (vote.IsAmendment != before.IsAmendment)
            throw new ByLawException("An amendment is a vote of its own. Begin its result with \"amendment\".");
        var renamed = Renamed(before, vote);
        var isSameKind = edited.IsElection == item.IsElection;
        if (isSameKind && renamed is not null)
            vote = WithNames(edited, vote, renamed);
        else if (!isSameKind || MeetingFields.CheckOf(vote) != MeetingFields.CheckOf(before))
            vote =
                before.Recorded is null || edit.Action == MeetingAction.Change
                    ? vote with
                    {
                        Recorded = null,
                        Stands = vote.Stands && !before.Stands,
                    }
                    : throw Refusal(edit.Item, before);
        return (edited with { Vote = item.Vote }).With(edit.Vote, vote);
    }

    public static ByLawException Refusal(int number, ItemVote recorded) =>
        new(
            Invariant($"Item {number} is recorded: {recorded.Recorded!.Shown}. Only \"change\" alters it. ")
                + "For a further vote, begin its result with \"then\"."
        );

    /// <summary>Whether two votes have the same words, mover and figures. Attendance is not compared.</summary>
    public static bool IsSame(ItemVote one, ItemVote other) =>
        (one.Amendment, one.MovedBy) == (other.Amendment, other.MovedBy)
        && MeetingFields.CheckOf(one with { Attendance = new() }) == MeetingFields.CheckOf(other with { Attendance = new() });

    // The new name of each candidate, if only names were mended. Two who change places, or "None of these", are no such thing.
    private static Dictionary<string, string>? Renamed(ItemVote before, ItemVote after)
    {
        var (old, now) = (Array.ConvertAll(before.Candidates, one => one.Name), Array.ConvertAll(after.Candidates, one => one.Name));
        var pairs = old.Zip(now).Where(pair => pair.First != pair.Second).ToList();
        var areNewNames = pairs is not [] && old.Length == now.Length && !pairs.Exists(pair => old.Contains(pair.Second));
        if (!areNewNames || before.People.Length != after.People.Length || now.Distinct().Count() + old.Distinct().Count() < 2 * old.Length)
            return null;
        var unnamed = after with { Candidates = [.. after.Candidates.Zip(old, (one, name) => one with { Name = name })] };
        return MeetingFields.CheckOf(unnamed) == MeetingFields.CheckOf(before) ? pairs.ToDictionary() : null;
    }

    private static ItemVote WithNames(AgendaItem item, ItemVote vote, Dictionary<string, string> renamed)
    {
        var old = new ItemVote { Candidates = [.. renamed.Keys.Select(name => new Nominee(name))] };
        vote = vote with
        {
            Elected = Array.ConvertAll(vote.Elected, NewName),
            ByLot = Array.ConvertAll(vote.ByLot, NewName),
            CastingVote = vote.CastingVote is { } favoured ? NewName(favoured) : null,
        };
        if (vote.Recorded is not { } recorded)
            return vote;
        if (recorded.Sentences is { } sentences)
            return vote with { Recorded = recorded with { Sentences = InText(sentences), Result = InText(recorded.Result) } };
        return VoteWording.WithResult(
            item,
            vote,
            recorded with
            {
                Elected = Array.ConvertAll(recorded.Elected, NewName),
                Tied = Array.ConvertAll(recorded.Tied, NewName),
                IsProvisional = recorded.IsProvisional || recorded.Objection is not null,
            }
        );

        string NewName(string name) =>
            vote.FindCandidate(name) is null && old.FindCandidate(name) is { } found
                ? renamed[found]
                : renamed.GetValueOrDefault(name, name);

        string InText(string text) => renamed.Aggregate(text, (sofar, name) => ItemReader.ReplaceWords(sofar, name.Key, name.Value));
    }
}
