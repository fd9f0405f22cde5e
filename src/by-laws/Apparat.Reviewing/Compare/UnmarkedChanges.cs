namespace Apparat.Reviewing;

/// <summary>Finds the changes that a redline makes without a mark. They are still there once all marked ones are rejected.</summary>
internal static class UnmarkedChanges
{
    public static ImmutableArray<PassageChange> In(
        RedlineBase redline,
        ImportedDocument current,
        ImportedDocument proposed,
        CancellationToken cancel
    )
    {
        var rejected = ImportedDocument.Of(redline.Rules);
        var changed = Revision.Between(current, proposed, cancel).Where(one => !one.IsMinor).SelectMany(one => one.OldTexts).ToHashSet();
        var struck = Revision.Between(rejected, proposed, cancel).Where(one => one.Kind == RevisionKind.Removed);
        var struckTexts = struck.SelectMany(one => one.OldTexts).ToHashSet();
        var unmarked = Revision
            .Between(current, rejected, cancel)
            .FindAll(one => !one.IsMinor && ReachesProposal(one) && (redline.MarksNewWords || DropsWords(one.Redline)));
        return PassageOrder.Of(unmarked, causes: [], rankOf: _ => ChangeRank.Other);

        // A redline of an older draft may undo the very words in which that differs.
        bool ReachesProposal(Revision one) =>
            one.Kind == RevisionKind.Added ? !struckTexts.Overlaps(one.NewTexts) : changed.Overlaps(one.OldTexts);
    }

    // Old and new words may touch, so an old word is looked for among the new letters.
    private static bool DropsWords(Redline redline)
    {
        var inserted = PassageWords.Key(WordsOf(RunKind.Inserted));
        return WordScanner.Words(WordsOf(RunKind.Struck)).Any(word => !inserted.Contains(PassageWords.Key(word), StringComparison.Ordinal));

        string WordsOf(RunKind kind) => string.Join(' ', redline.Runs.Where(run => run.Kind == kind).Select(run => run.Text));
    }
}
