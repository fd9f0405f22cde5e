using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.English;
using Apparat.Importing;
using Apparat.Linting.Reviews;

namespace Apparat.Reviewing.Comparing;

/// <summary>One sentence in two versions of a document, with the edits that lead from the old words to the new.</summary>
internal sealed class RevisedSentence
{
    private const int MostStatements = 4;
    private const int MostLoose = 200;
    private const double MostlyKept = 0.6;

    private readonly string _oldText;
    private readonly string _newText;
    private readonly ComparedPhrase[] _oldPhrases;
    private readonly ComparedPhrase[] _newPhrases;
    private readonly List<PhraseEdit> _edits;

    private RevisedSentence(ImportedSentence? before, ImportedSentence? after, PhraseReader reader)
    {
        (Before, After) = (before, after);
        // An item means something else in another list, so there its lead-in is compared too.
        var withLeadIn = before is not null && after is not null && Same(before.Text, after.Text);
        (_oldText, _newText) = (TextOf(before), TextOf(after));
        (_oldPhrases, _newPhrases) = (reader.Read(_oldText), reader.Read(_newText));
        _edits = PhraseEdit.Between(_oldPhrases, _newPhrases);

        string TextOf(ImportedSentence? s) => withLeadIn ? $"{s!.Sentence.LeadIn?.Text} {s.Text}".TrimStart() : s?.Text ?? "";
    }

    /// <summary>Null if the sentence was added.</summary>
    public ImportedSentence? Before { get; }

    /// <summary>Null if the sentence was removed.</summary>
    public ImportedSentence? After { get; }

    public bool IsMaterial => Before is null || After is null || _edits.Exists(EditWording.IsMaterial);

    public string Citation => DocumentIndex.Cite(new CitedSentence(Latest.Id, Latest.Number, Latest.Heading, Latest.Text));

    private ImportedSentence Latest => (After ?? Before)!;

    public static List<RevisedSentence> Between(ImportedDocument before, ImportedDocument after, CancellationToken cancel)
    {
        var (old, now) = (before.Sentences.ToDictionary(s => s.Key), after.Sentences.ToDictionary(s => s.Key));
        var pairs = SentenceChange
            .Between([.. before.Sentences.Select(s => s.Version)], [.. after.Sentences.Select(s => s.Version)])
            .Select(change => new Pair(old.GetValueOrDefault(change.Before?.Key ?? ""), now.GetValueOrDefault(change.After?.Key ?? "")))
            .ToList();
        JoinRewritten(pairs);
        var reworded = pairs.Select(pair => (pair.Before?.Id, pair.After?.Id)).ToHashSet();
        var (reader, revisions) = (new PhraseReader(before, after), new List<RevisedSentence>());
        foreach (var (first, second) in pairs)
        {
            cancel.ThrowIfCancellationRequested();
            if (first is null || second is null || !Same(first.Text, second.Text) || !IsInSameList(first, second))
                revisions.Add(new(first, second, reader));
        }
        return revisions;

        bool IsInSameList(ImportedSentence one, ImportedSentence other) =>
            (one.Sentence.LeadIn, other.Sentence.LeadIn) is var (a, b) && (Same(a?.Text, b?.Text) || reworded.Contains((a?.Id, b?.Id)));
    }

    /// <summary>The headings that changed above unchanged sentences. "They may be removed" depends on its heading.</summary>
    public static IEnumerable<PassageChange> OfHeadings(ImportedDocument before, ImportedDocument after) =>
        from old in before.Sentences
        join now in after.Sentences on old.Key equals now.Key
        where old.Heading.Length > 0 && now.Heading.Length > 0 && !Same(old.Heading, now.Heading)
        group now by (Old: old.Heading, New: now.Heading) into moved
        select new PassageChange(
            $"The section “{moved.Key.New}”",
            moved.Any(IsOnPower) ? Bearing.OnPower : Bearing.Other,
            [$"The heading changes above {Writing.Count(moved.Count(), "unchanged sentence")}."],
            [new(moved.Key.Old, true)],
            [new(moved.Key.New, true)]
        );

    public PassageChange ToPassage(bool changesThePage)
    {
        var hasRule = _oldPhrases.Concat(_newPhrases).Any(p => p.Kind is PhraseKind.Actor or PhraseKind.Force) && !Latest.Clause.IsNote;
        return new(
            Writing.Capital(Citation) + (Citation.Contains(Latest.Heading, StringComparison.Ordinal) ? "" : $" ({Latest.Heading})"),
            changesThePage ? Bearing.OnThePage
                : hasRule || IsOnPower(Before) || IsOnPower(After) ? Bearing.OnPower
                : Bearing.Other,
            Statements(),
            PhraseEdit.Marked(_oldText, _edits.Select(edit => edit.Struck)),
            PhraseEdit.Marked(_newText, _edits.Select(edit => edit.Inserted))
        );
    }

    private ImmutableArray<string> Statements()
    {
        if (Before is null || After is null)
        {
            var (isAdded, leadIn) = (Before is null, Latest.Sentence.LeadIn?.Text ?? OpeningOfRunOnList());
            var inList = leadIn is null ? null : $"An item is {(isAdded ? "added to" : "removed from")} the list “{leadIn}”";
            string?[] said = [EditWording.OfWhole(Latest.Text, isAdded ? _newPhrases : _oldPhrases, isAdded), inList];
            return [.. said.OfType<string>().DefaultIfEmpty($"A sentence is {(isAdded ? "added" : "removed")}.")];
        }
        var wording = new EditWording(_oldText, _newText);
        if (_edits.Count > 1 && wording.OfQuorum(_oldPhrases, _newPhrases) is { } quorum)
            return [quorum];
        string[] subject = EditWording.ChangesMakeUp(_oldPhrases, _newPhrases) ? ["The make-up of a body changes."] : [];
        return _edits.Where(edit => !edit.IsPunctuation).SelectMany(wording.Say).Distinct().ToList() switch
        {
            [] => ["Only the punctuation or the way of writing changes."],
            { Count: > MostStatements } => [.. subject, .. EditWording.OfRewriting(_oldPhrases, _newPhrases)],
            var statements => [.. subject, .. statements],
        };
    }

    // A list may run on in one paragraph, with a full stop after each item.
    private string? OpeningOfRunOnList()
    {
        const string opener = "following:";
        var previous = Latest.Clause.Sentences.TakeWhile(sentence => sentence.Id != Latest.Id).LastOrDefault()?.Text ?? "";
        return
            previous.IndexOf(opener, StringComparison.Ordinal) is >= 0 and var at
            && !_oldPhrases.Concat(_newPhrases).Any(p => p.Kind == PhraseKind.Force || p.Text is "is" or "are")
            ? previous[..(at + opener.Length)]
            : null;
    }

    // A sentence that has doubled in length, or moved past other changes, comes as one removed and one added.
    private static void JoinRewritten(List<Pair> pairs)
    {
        var removed = pairs.Where(p => p.After is null).Take(MostLoose).Select(p => (Pair: p, Words: WordsOf(p.Before!))).ToList();
        foreach (var (index, added) in pairs.Index().Where(p => p.Item.Before is null).Take(MostLoose).ToList())
        {
            var words = WordsOf(added.After!);
            var match = removed
                .Where(old => old.Pair.Before!.Heading == added.After!.Heading)
                .Select(old => (Old: old, Kept: (double)words.Count(old.Words.Contains) / Math.Min(words.Count, old.Words.Count)))
                .Where(candidate => candidate.Kept > MostlyKept)
                .OrderByDescending(candidate => candidate.Kept)
                .FirstOrDefault();
            if (removed.Remove(match.Old))
                pairs[index] = added with { Before = match.Old.Pair.Before };
        }
        var joined = pairs.Where(p => p.After is not null).Select(p => p.Before?.Key).ToHashSet();
        pairs.RemoveAll(p => p.After is null && joined.Contains(p.Before!.Key));

        static HashSet<string> WordsOf(ImportedSentence sentence) => [.. sentence.Parsed.Words];
    }

    private static bool IsOnPower(ImportedSentence? sentence) => sentence is { Reading.Status: not SentenceStatus.Aside };

    private static bool Same(string? one, string? other) => ImportedDocument.Digest(one ?? "") == ImportedDocument.Digest(other ?? "");

    private sealed record Pair(ImportedSentence? Before, ImportedSentence? After);
}
