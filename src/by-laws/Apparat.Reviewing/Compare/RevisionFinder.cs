namespace Apparat.Reviewing;

/// <summary>Turns the matched and the loose sentences of two versions into changes. New numbers and a new layout are none.</summary>
internal sealed class RevisionFinder(Alignment versions, PhraseReader reader)
{
    private readonly MinorEdits _minor = new(versions);
    private readonly HashSet<UnitMatch> _inOrder = [.. versions.InOrder()];

    private readonly Dictionary<string, int> _oldPlaces = PlacesIn(versions.Old);
    private readonly Dictionary<string, int> _newPlaces = PlacesIn(versions.New);

    public List<Revision> All(CancellationToken cancel)
    {
        var found = new List<(double Position, Revision Change)>();
        foreach (var match in versions.Matches)
        {
            cancel.ThrowIfCancellationRequested();
            if (Matched(match) is { } change)
                found.Add((match.New, change));
        }
        found.AddRange(versions.LooseNew.Select(at => ((double)at, Added(versions.New[at]))));
        found.AddRange(Removed());
        return [.. found.OrderBy(one => one.Position).Select(one => one.Change)];
    }

    private static Dictionary<string, int> PlacesIn(TextUnit[] units) =>
        units.Index().Where(unit => !unit.Item.IsHeading).ToDictionary(unit => unit.Item.Sentence.Id, unit => unit.Index);

    // A list that comes or goes as a whole stays together.
    private static ChangePlace PlaceOfLoose(TextUnit unit, TextUnit[] all, Dictionary<string, int> places, Func<int, UnitMatch?> matchOf)
    {
        while (unit.Sentence.Sentence.LeadIn is { } leadIn && places.TryGetValue(leadIn.Id, out var at) && matchOf(at) is null)
            unit = all[at];
        return unit.Place;
    }

    private Revision Added(TextUnit unit) =>
        new([], [unit], PlaceOfLoose(unit, versions.New, _newPlaces, versions.OfNew))
        {
            Redline = new([new(RunKind.Inserted, unit.Text)]),
            ChangesWords = true,
        };

    // Each stands after the last sentence before it that has kept its place.
    private IEnumerable<(double, Revision)> Removed()
    {
        var renamed = _inOrder
            .Where(match => !versions.Old[match.Old].IsHeading)
            .DistinctBy(match => versions.Old[match.Old].Place)
            .ToDictionary(match => versions.Old[match.Old].Place, match => versions.New[match.New].Place);
        var inUse = versions.LooseNew.Select(at => versions.New[at].Place).ToHashSet();
        var position = -0.5;
        foreach (var (at, unit) in versions.Old.Index())
        {
            if (versions.OfOld(at) is { } match)
            {
                position = _inOrder.Contains(match) ? match.New + match.NewCount - 0.5 : position;
                continue;
            }
            var old = PlaceOfLoose(unit, versions.Old, _oldPlaces, versions.OfOld);
            var place = renamed.GetValueOrDefault(old) ?? (inUse.Contains(old) ? old : old.InOldVersion);
            yield return (position, new([unit], [], place) { Redline = new([new(RunKind.Struck, unit.Text)]), ChangesWords = true });
        }
    }

    private Revision? Matched(UnitMatch match)
    {
        var (old, now) = (versions.Old[match.Old..(match.Old + match.OldCount)], versions.New[match.New..(match.New + match.NewCount)]);
        var (before, after) = (string.Join(' ', old.Select(unit => unit.Text)), string.Join(' ', now.Select(unit => unit.Text)));
        var edits = before == after ? [] : PhraseEdit.Between(reader.Read(before), reader.Read(after));
        var (remark, changesContext) = NewContext(old[0], now[0], hasMoved: !_inOrder.Contains(match));
        return edits is [] && remark is ""
            ? null
            : new(old, now, now[0].Place)
            {
                Redline = Redline.Of(before, after, edits),
                ChangesWords = !edits.TrueForAll(_minor.Include),
                ChangesContext = changesContext,
                Remark = remark,
            };
    }

    private (string Remark, bool Matters) NewContext(TextUnit old, TextUnit now, bool hasMoved)
    {
        if (hasMoved)
            return (old.Place == now.Place ? "moved" : $"moved from {old.Place.Citation}", !HasMovedWithItsContext(old, now));
        if (old.IsHeading || now.IsHeading)
            return ("", false);
        if (old.Sentence.Clause.IsNote != now.Sentence.Clause.IsNote)
            return (now.Sentence.Clause.Aside is { } aside ? $"now read as {aside}" : $"was read as {old.Sentence.Clause.Aside}", true);
        return IsInOtherList(old.Sentence.Sentence, now.Sentence.Sentence) ? ("now in another list", true) : ("", false);
    }

    // The order of whole paragraphs seldom matters. That of list items does, and a sentence may speak of the one before it.
    private static bool HasMovedWithItsContext(TextUnit old, TextUnit now) =>
        old.Sentence.Heading == now.Sentence.Heading
        && (
            old.IsHeading
            || (
                (old.Sentence.Sentence.LeadIn ?? now.Sentence.Sentence.LeadIn) is null
                && old.Sentence.Clause.Text == now.Sentence.Clause.Text
                && old.Sentence.Heading.Length > 0
            )
        );

    private bool IsInOtherList(DocumentSentence old, DocumentSentence now) =>
        (old.LeadIn, now.LeadIn) is ({ } was, { } @is)
        && _oldPlaces.TryGetValue(was.Id, out var at)
        && versions.OfOld(at) is { } match
        && _newPlaces.TryGetValue(@is.Id, out var place)
        && versions.OfNew(place) != match;
}
