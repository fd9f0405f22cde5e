namespace Apparat.Reviewing;

/// <summary>How soon a change is listed.</summary>
internal enum ChangeRank
{
    /// <summary>It makes a circle, or changes a sentence that made one.</summary>
    OnCircle,
    OnChoosingOrAmending,
    Other,
}

/// <summary>Tells the changes to the clauses on choosing and amending from the others.</summary>
internal sealed class ChangeRanker(ImportedDocument before, ImportedDocument after, List<Revision> onCircle, CancellationToken cancel)
{
    private static readonly TopicPhrase[] Choosing =
    [
        TopicPhrase.Seating,
        TopicPhrase.Ballot,
        TopicPhrase.Nomination,
        TopicPhrase.MakeUp,
        TopicPhrase.Vacancy,
        TopicPhrase.Joining,
        TopicPhrase.TurningOut,
    ];

    private readonly HashSet<string> _choosingBefore = OnChoosing(before, cancel);
    private readonly HashSet<string> _choosingAfter = OnChoosing(after, cancel);

    public ChangeRank RankOf(Revision change)
    {
        if (onCircle.Contains(change))
            return ChangeRank.OnCircle;
        var isOnChoosing = _choosingBefore.Overlaps(change.Before.Select(Id)) || _choosingAfter.Overlaps(change.After.Select(Id));
        return isOnChoosing || change.Before.Concat(change.After).Any(IsOnAmending) ? ChangeRank.OnChoosingOrAmending : ChangeRank.Other;
    }

    private static string Id(ImportedSentence sentence) => sentence.Id;

    private static bool IsOnAmending(ImportedSentence sentence) =>
        !sentence.Clause.IsNote && (ByLawTopic.Amending.IsIn(sentence.Text) || ByLawTopic.Amendment.IsIn(sentence.Heading));

    private static HashSet<string> OnChoosing(ImportedDocument document, CancellationToken cancel)
    {
        var rules = document.Sentences.RemoveAll(sentence => sentence.Clause.IsNote);
        // The finder lets through almost any short sentence that names an office.
        var found = document.Links.FindClauses(cancel).Select(clause => rules[clause.Index]);
        return [.. found.Where(sentence => sentence.WithLeadIn.Find(PhraseList.Topics).Overlaps(Choosing)).Select(Id)];
    }
}
