namespace Apparat.Readers;

/// <summary>
/// Holds the saved answers against the document as it is now. It finds their sentences, lists what has changed, and tells which have lapsed.
/// </summary>
internal sealed class SavedVersions(
    ImportedDocument document,
    SavedAnswers all,
    PassageIndex passages,
    Func<string, IEnumerable<Passage>>? sentencesOn = null
)
{
    /// <summary>Begins a mark that says which of several equal sentences was quoted.</summary>
    private const char Place = '@';

    private readonly Dictionary<string, SentenceAlignment> _alignments = [];

    /// <summary>Null if every answer, and the reply, was given or accepted for this version.</summary>
    public DocumentChange? Change =>
        Lines is not [] ? new(Lines)
        : all.Entries.Any(KnowsOnlyItsClause) ? DocumentChange.Unknown
        : null;

    private string[] Lines => field ??= [.. ListChanges().Distinct()];

    private List<SentenceAlignment> Alignments =>
        field ??= [
            .. all
                .Entries.Where(IsOutdated)
                .Select(saved => saved.HoldsFor ?? saved.Sentences)
                .Append(IsReadingOutdated ? all.Reading!.HoldsFor ?? all.Reading.Sentences : null)
                .OfType<ImmutableArray<string>>()
                .Select(Align)
                .Distinct(),
        ];

    private bool IsReadingOutdated => all.Reading is { } reading && !IsCurrent(reading.Sentences) && !IsCurrent(reading.HoldsFor);

    private string MarkOfDocument =>
        field ??= PassageIndex.MarkOf(ImportedDocument.Digest(string.Concat(document.Sentences.Select(s => s.Key))));

    /// <summary>
    /// Whether its clause has changed since an answer was saved or accepted, or a new sentence bears on its subject.
    /// Nobody can accept an answer whose figure has left its clause.
    /// </summary>
    public bool HasLapsed(string name, SavedAnswer saved)
    {
        if (RuleKey.Parse(name) is { Id: RuleIds.Name })
            return false;
        if (!IsOutdated(saved))
            return HasLostItsFigure(saved);
        if (saved.HoldsFor is null && ChangesOfClause(saved).Any())
            return true;
        var own = Find(saved) ?? [];
        var isStruck = own.IsEmpty && !saved.Quotes.IsEmpty;
        return isStruck
            || HasLostItsFigure(saved)
            || ((saved.HoldsFor ?? saved.Sentences) is { } then && new ChangedSentences(Align(then), passages.IsEnglish).Touch(name, own));
    }

    /// <summary>What to save of an answer, so that a later version of the document shows what has changed.</summary>
    public SavedAnswer ToSave(string answer, ImmutableArray<Passage> sentences) =>
        new(answer, [.. sentences.Select(p => p.Quote)])
        {
            Seen = sentences.IsEmpty ? null : [.. MarksOf(sentences).Union(sentences.Where(passages.IsRepeated).Select(PlaceOf))],
            Sentences = passages.Version,
        };

    /// <summary>Whether the document has changed since. Of an answer without a version, only its own clause can tell.</summary>
    public bool IsOutdated(SavedAnswer saved) =>
        (saved.HoldsFor ?? saved.Sentences) is null
            ? ChangesOfClause(saved).Any()
            : !IsCurrent(saved.HoldsFor) && (!IsCurrent(saved.Sentences) || (saved.HoldsFor is null && HasLostASentence(saved)));

    /// <summary>The sentences of an answer, or those that stand in their place. Null if it quotes words that its own version lacks.</summary>
    public ImmutableArray<Passage>? Find(SavedAnswer saved)
    {
        var places = Quoted(saved);
        var found = places.Where(place => !place.IsDefault).SelectMany(place => place);
        if (!places.Exists(place => place.IsDefault) || saved.Sentences is not { } then)
            return [.. found.Distinct()];
        var alignment = Align(then);
        var reworded = then.Index()
            .Where(mark => !alignment.IsKept(mark.Index) && saved.Seen?.Contains(SentenceHash.Parse(mark.Item).Words) == true);
        return alignment.HasChanges ? [.. reworded.SelectMany(mark => alignment.Find(mark.Index)).Union(found)] : null;
    }

    /// <summary>The answers after a person has said that they all hold for this version.</summary>
    public SavedAnswers Accept() =>
        all.Map(saved => IsOutdated(saved) || saved.Sentences is null ? saved with { HoldsFor = passages.Version } : saved) with
        {
            Reading = IsReadingOutdated ? all.Reading! with { HoldsFor = passages.Version } : all.Reading,
        };

    /// <summary>For a comparison, in which a kept rule would hide its own change: without the answers on changed clauses, or on silence.</summary>
    public SavedAnswers WithoutOutdated() =>
        all.Map(saved =>
            !IsOutdated(saved) && !KnowsOnlyItsClause(saved) ? saved
            : saved.Answer == CanonicalAnswer.Silent.Text || ChangesOfClause(saved).Any() ? null
            : saved with { HoldsFor = passages.Version }
        ) with
        {
            Reading = IsReadingOutdated
                ? all.Reading! with
                {
                    Lines = [.. new ReplyParser(all.Reading!, passages).UnchangedLines],
                    HoldsFor = null,
                }
                : all.Reading,
        };

    private bool HasLostItsFigure(SavedAnswer saved) =>
        LostQuotations(saved).Any()
        && Find(saved) is { } sentences
        && new SpeltFigures(saved.Answer).HaveLeft(new(saved.Quotes), new(sentences.Select(sentence => sentence.Quote)));

    // Such an answer lacks the marks of the other sentences, so it cannot show that a clause was added which contradicts it.
    private bool KnowsOnlyItsClause(SavedAnswer saved) =>
        saved is { Seen: { } seen, Sentences: null, HoldsFor: null } && !seen.Contains(MarkOfDocument);

    private bool IsCurrent(ImmutableArray<string>? version) => version is { } marks && !Align(marks).HasChanges;

    private SentenceAlignment Align(ImmutableArray<string> marks)
    {
        var key = string.Join(' ', marks);
        return _alignments.TryGetValue(key, out var known) ? known : _alignments[key] = new(marks, passages);
    }

    private IEnumerable<string> ListChanges() =>
        [
            .. Alignments.SelectMany(alignment => alignment.Changed).OrderBy(sentence => passages.IndexOf(sentence.Id)).Select(SayChanged),
            .. from alignment in Alignments
            from old in alignment.Struck
            select $"Text was struck out {(alignment.Before(old) is { } before ? $"in or after {before.Citation}" : "at the start")}.",
            .. all
                .Entries.Where(saved => IsOutdated(saved) && saved.HoldsFor is null)
                .SelectMany(saved =>
                    saved.Sentences is null || IsCurrent(saved.Sentences) ? ChangesOfClause(saved) : LostQuotations(saved)
                ),
        ];

    private static string SayChanged(Passage sentence) => $"{sentence.Excerpt.Place} now says: “{sentence.Quote}”";

    private IEnumerable<string> LostQuotations(SavedAnswer saved) =>
        saved.Quotes.Where(quote => !passages.Find(quote).Any()).Select(quote => $"It no longer says: “{quote}”");

    private IEnumerable<string> ChangesOfClause(SavedAnswer saved)
    {
        if (saved.Seen?.Where(mark => mark[0] != Place).ToList() is not { } seen || LostQuotations(saved).Any())
            return LostQuotations(saved);
        // A verdict that quotes nothing has at most one mark of the whole document, which cannot show where that changed.
        if (Find(saved) is not [var first, ..] sentences)
            return all.Verdicts.ContainsValue(saved) && !seen.Contains(MarkOfDocument) ? ["The saved answers do not tell where."] : [];
        var hasChanged = MarksOf(sentences).Except(seen).Any() || HasLostASentence(saved);
        return hasChanged ? [SayChanged(first with { Quote = first.InContext })] : [];
    }

    // A clause that is only cut in two has not changed. One that lost a proviso to the next clause has.
    private bool HasLostASentence(SavedAnswer saved) =>
        saved.Seen?.Where(mark => mark[0] != Place).ToList() is [_, _, ..] seen
        && Find(saved) is [_, ..] sentences
        && seen.Except(passages.MarksOfHeadings).Except(sentences.SelectMany(one => passages.MarksAround(one, seen.Contains))).Any();

    // The place of each quotation, or the default. The same words quoted twice stand for two places.
    private List<ImmutableArray<Passage>> Quoted(SavedAnswer saved)
    {
        return
        [
            .. saved.Quotes.Select(
                (quote, index) =>
                    passages
                        .Find(quote)
                        .OrderBy(found => !WasSeen(PlaceOf(found[0])))
                        .ThenBy(found => !MarksOf(found).All(WasSeen))
                        .ThenByDescending(found => MarksOf(found).Count(WasSeen))
                        .ThenBy(found => !IsOnItsQuestion(found[0]))
                        .Take(1 + saved.Quotes.Take(index).Count(earlier => PassageIndex.Letters(earlier) == PassageIndex.Letters(quote)))
                        .LastOrDefault()
            ),
        ];

        bool WasSeen(string mark) => saved.Seen?.Contains(mark) == true;

        bool IsOnItsQuestion(Passage sentence) =>
            all.Confirmed.Concat(all.Suggested).Any(one => one.Value == saved && sentencesOn?.Invoke(one.Key).Contains(sentence) == true);
    }

    private IEnumerable<string> MarksOf(IEnumerable<Passage> sentences) => sentences.SelectMany(passages.MarksOfClause);

    private static string PlaceOf(Passage passage) => Place + PassageIndex.MarkOf(passage.Key);
}
