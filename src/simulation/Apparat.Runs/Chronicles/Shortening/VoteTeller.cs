namespace Apparat.Runs;

/// <summary>Tells a vote in one line of a shortened chronicle, with all that it brings about.</summary>
internal sealed class VoteTeller(Trace trace, ChronicleFocus focus, TraceEntryWording phrases, LeaderRelations relations)
{
    private readonly Scenario _scenario = trace.Scenario;

    // Backers are named once for a removal with the holder's help, and once for one without.
    private readonly HashSet<bool> _namedBackers = [];

    public ChronicleLine Tell(MonthOfTrace month, int at, ChronicleLine line)
    {
        var vote = month.Entries[at];
        var sequel = month
            .Entries.Skip(at + 1)
            .TakeWhile(e => e.Kind is TraceKind.Vetoed or TraceKind.Referendum or TraceKind.Left or TraceKind.Stood)
            .ToList();
        var effects = sequel.FindAll(e => e.Kind is TraceKind.Left or TraceKind.Stood && vote.Move.Struck.Contains(e.Person));
        var repeals = sequel.FindAll(e => e is { Kind: TraceKind.Referendum, Value: 0 });
        var lost = effects.FindAll(e => e.Kind == TraceKind.Left);
        line = line with
        {
            Seats = [.. lost.Select(e => e.Organ)],
            ChangesStanding = effects.Exists(e => e.Kind == TraceKind.Stood),
            IsOverturned = repeals.Count > 0,
        };
        if (!focus.IsBrief)
            return line.Saying(line.Text + phrases.Camps(vote));
        var text = InBrief(vote, lost);
        NoteComrades(vote);
        if (vote.Value > 0 && KeptBack(vote) is var (_, unaware))
            text += $" {phrases.The(unaware)} will not hear it.";
        text += Backers(vote, line);
        text += string.Concat(PostsLost(month, at, sequel.Count).Select(post => $" {post}"));
        text += string.Concat(repeals.Select(phrases.Overturns));
        return (HarmsAll(vote) ? line with { Reason = "it criticises them all" } : line).Saying(text);
    }

    private string InBrief(TraceEntry vote, List<TraceEntry> seatsLost)
    {
        // The mover matters only in a trial of strength, and a pension is one.
        var isTrial = vote.Move.Kind != MoveKind.Other || vote.Why?.Causes.Any(cause => cause.Kind == CauseKind.Age) == true;
        var text = phrases.InBrief(isTrial ? vote : vote with { By = PersonId.None });
        if (vote.Value == 0 && KeptBack(vote) is var (document, widest))
            text = text.Replace(
                phrases.Asks(vote),
                $"to keep {document.Name} from {phrases.The(widest, start: false)}",
                StringComparison.Ordinal
            );
        if (
            seatsLost is [var post, ..]
            && vote.Second.IsNone
            && post.Organ.Index == vote.Move.Object
            && focus.BranchOf([post]) is { } branch
        )
            text = text.Replace($"from {phrases.The(post.Organ, start: false)}", $"as boss of {branch}", StringComparison.Ordinal);
        if (DroppedAllies(vote) is [_, ..] allies)
            text = text.Insert(phrases.Name(vote.By).Length, $" breaks with {phrases.Names(allies)}, and");
        return text;
    }

    // The posts that go with the seats which a vote has taken. They now count as told.
    private IEnumerable<string> PostsLost(MonthOfTrace month, int vote, int effects)
    {
        var entries = month.Entries;
        var lost = month.Take(vote, at =>
            at <= vote + effects
            && entries[vote].Value > 0
            && entries[vote].Move.Struck.Contains(entries[at].Person)
            && entries[at].Kind == TraceKind.Left
            && (phrases.IsPost(entries[at].Organ) || _scenario.Charter[entries[at].Organ].LeadsBranches)
        );
        return lost.GroupBy(
            e => e.Person,
            (person, posts) => phrases.Leaves(phrases.Name(person), [.. posts.Select(e => e.Organ)], focus.BranchOf(posts))
        );
    }

    // The document that a motion would have read to a few, and the body that would then not hear it.
    private (HarmfulPaper Document, OrganId Widest)? KeptBack(TraceEntry vote)
    {
        if (Asked<DocumentId>(vote) is not [var id] || Asked<OrganId>(vote) is not [var audience])
            return null;
        var document = _scenario.Documents[id.Index];
        return audience == document.Audiences[^1] ? null : (document, document.Audiences[^1]);
    }

    private static List<T> Asked<T>(TraceEntry vote) => [.. (vote.Asks?.Parts ?? []).Select(part => part.What).OfType<T>()];

    // The mover's allies whom a motion strikes, if this is their first quarrel.
    private List<PersonId> DroppedAllies(TraceEntry vote) =>
        vote.Move.Kind == MoveKind.Removal && focus.HasTiers
            ? [.. vote.Move.Struck.Where(victim => relations.WereAllies(vote.By, victim) && !HaveQuarrelled(vote.By, victim, vote))]
            : [];

    private bool HaveQuarrelled(PersonId one, PersonId other, TraceEntry before) =>
        relations.WereEnemies(one, other)
        || trace
            .Entries.TakeWhile(e => e != before)
            .Any(e => ReasonWording.IsAttack(e, one, other) || ReasonWording.IsAttack(e, other, one));

    // Leaders who have unseated somebody together count as allies.
    private void NoteComrades(TraceEntry vote)
    {
        if (vote is { Move.Kind: MoveKind.Removal, Value: > 0, By.IsNone: false })
            relations.AddAllies([vote.By, .. phrases.Leaders(vote, votedYes: true)]);
    }

    // Why enemies vote together to keep a document back.
    private bool HarmsAll(TraceEntry vote) =>
        vote.Value > 0
        && Asked<DocumentId>(vote)
            .Exists(id => !_scenario.Cast.Contenders.Except(_scenario.Documents[id.Index].Harms.Select(harm => harm.Person)).Any());

    // Who stands by the holder when a document is at issue, and who helps a mover to unseat a leader.
    private string Backers(TraceEntry vote, ChronicleLine line)
    {
        var (yes, no) = (phrases.Leaders(vote, votedYes: true), phrases.Leaders(vote, votedYes: false));
        if (HarmsAll(vote))
            return no.Count == 0 ? " All the leaders agree." : $" All the leaders agree but {phrases.Names(no)}.";
        if (vote is { Move.Kind: MoveKind.Removal, By.IsNone: true })
            return no.Count == 0 ? "" : $" {phrases.Names(no)} {(no.Count == 1 ? "stands" : "stand")} by {line.Person}.";
        var isAtTheTop = focus.HasTiers && line.Seats.Any(seat => seat == focus.Prize || seat == _scenario.Question!.Office);
        if (vote.Move.Kind != MoveKind.Removal || !isAtTheTop || yes.Count == 0)
            return "";
        var isWithHolder = vote.By == _scenario.Question!.Holder || yes.Contains(_scenario.Question.Holder);
        if (!_namedBackers.Add(isWithHolder))
            return "";
        return $" {phrases.Names(yes)} {(yes.Count == 1 ? "votes" : "vote")} {(phrases.IsNamed(vote.By) ? $"with {line.By}" : "for it")}.";
    }
}
