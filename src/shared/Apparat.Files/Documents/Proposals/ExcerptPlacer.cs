namespace Apparat.Files;

/// <summary>Works a text that gives only some sections into the current rules. Whatever it does not give stays as it is.</summary>
/// <param name="rules">The current rules.</param>
/// <param name="proposed">The sections as they would read.</param>
/// <param name="rejected">For a redline, the same with its crossed-out words. They still hold any new words that it does not mark.</param>
internal sealed class ExcerptPlacer(EditedRules rules, EditedRules proposed, EditedRules? rejected)
{
    private const string HowToCite = "Put the number of its section before it, as the current rules have it.";

    private readonly SectionEditor sections = new(rules, renumbers: false);
    private readonly InstructionPlacer placer = new(rules, renumbers: false);
    private readonly List<(string Text, string Problem)> unplaced = [];
    private readonly ILookup<OutlineSection?, RulePiece> current = ByOwner(rules);
    private readonly ILookup<OutlineSection?, RulePiece> fresh = ByOwner(proposed);
    private readonly ILookup<OutlineSection?, RulePiece>? old = rejected is null ? null : ByOwner(rejected);

    /// <summary>Gives the parts that could not be placed.</summary>
    public List<(string Text, string Problem)> Place()
    {
        var before = (rejected?.Outline.Sections ?? []).Where(IsPart).ToLookup(Key);
        var (done, kept) = (new HashSet<OutlineSection>(), new HashSet<OutlineSection>());
        Attempt(fresh[null], () => PlaceLoose([.. Bodies(old?[null] ?? [])], [.. Bodies(fresh[null])]));
        foreach (var section in proposed.Outline.Sections.Where(IsPart))
        {
            var earlier = before[Key(section)].FirstOrDefault(kept.Add);
            if (!section.Path.Any(done.Contains))
                Attempt(fresh[section], () => Place(section, earlier, done));
        }
        foreach (var struck in before.SelectMany(same => same).Except(kept).Where(section => Bodies(old![section]).Any()))
            Attempt(old![struck], () => Strike(struck));
        return unplaced;
    }

    /// <summary>An excerpt of rules that are numbered as in "12 Quorum". Such a number counts on from nothing there, and is one all the same.</summary>
    public static EditedRules Numbered(DocumentOutline excerpt, DocumentOutline whole) =>
        new(
            whole.Sections.Exists(section => section.Label is { IsBare: true })
                ? new(
                    excerpt.Paragraphs.ConvertAll(paragraph =>
                        paragraph.Reworded(paragraph.Text, paragraph.Format with { IsNumbered = true })
                    ),
                    excerpt.Source
                )
                : excerpt
        );

    // A numbered section, or one under a heading of its own.
    private static bool IsPart(OutlineSection section) =>
        SectionFinder.IsNumbered(section) || section is { Label: null, Heading: not null, IsRunIn: false };

    private static string Key(OutlineSection section) =>
        SectionFinder.IsNumbered(section) ? $"{ClauseCitation.Of(section)}" : PassageWords.Key(section.Heading!.Text);

    private static ILookup<OutlineSection?, RulePiece> ByOwner(EditedRules text) =>
        text.Pieces.Where(piece => piece.Role != PieceRole.Note).ToLookup(piece => piece.Section.Path.FirstOrDefault(IsPart));

    private static IEnumerable<RulePiece> Bodies(IEnumerable<RulePiece> pieces) =>
        pieces.Where(piece =>
            (piece.Role == PieceRole.Body || (piece.Role == PieceRole.Heading && !IsPart(piece.Section)))
            && piece.Original.Any(char.IsLetterOrDigit)
        );

    private static bool IsSame(RulePiece one, RulePiece other) => one.Original.Trim() == other.Original.Trim();

    private void Attempt(IEnumerable<RulePiece> pieces, Action edit)
    {
        if (rules.Attempt(edit) is { } problem)
            unplaced.Add((string.Join(' ', RulePiece.Paragraphs(pieces)), problem));
    }

    private void Place(OutlineSection section, OutlineSection? earlier, HashSet<OutlineSection> done)
    {
        List<RulePiece> shown = [.. Bodies(fresh[section])];
        List<RulePiece> was = earlier is null ? [] : [.. Bodies(old![earlier])];
        PassageWords.RefuseEllipsis(shown.Select(piece => piece.Text));
        var found = Candidates(section);
        var isNew = rejected is not null && earlier is null;
        if (!SectionFinder.IsNumbered(section) && found is not [_])
            PlaceLoose(was, shown);
        else if (SectionFinder.IsNumbered(section) && (found is [] || isNew))
        {
            done.Add(section);
            var text = RulePiece.Paragraphs(proposed.PiecesOf(section));
            new InstructionPlacer(rules, renumbers: isNew).InsertNumbered(ClauseCitation.Of(section), text);
        }
        else
            Rewrite(Choose(section, found, was), section, was, shown);
    }

    private void Rewrite(OutlineSection target, OutlineSection section, List<RulePiece> was, List<RulePiece> shown)
    {
        List<RulePiece> own = [.. Bodies(current[target])];
        var first = current[target].First();
        var heading = current[target].FirstOrDefault(piece => piece.Role == PieceRole.Heading && piece.Section == target);
        var newHeading = fresh[section].FirstOrDefault(piece => piece.Role == PieceRole.Heading && piece.Section == section);
        // Out of its list, the first words of an item may look like a heading.
        if (newHeading is not null && heading is null && own is not [])
        {
            var inLine = shown.TakeWhile(piece => piece.Paragraph == newHeading.Paragraph).ToList();
            shown =
            [
                new(newHeading.Paragraph, section, PieceRole.Body, RulePiece.Paragraphs([newHeading, .. inLine])[0]),
                .. shown.Skip(inLine.Count),
            ];
        }
        else if (newHeading is not null)
            sections.SetHeading(first, heading, newHeading.Text);
        if (shown is [] && was is [])
            return;
        Merge(rejected is null ? own : Covered(own, was, shown), shown, heading ?? first, target);
        var lastShown = proposed.Finder.ChildrenOf(section).LastOrDefault()?.Count.Value ?? 0;
        if (rejected is null && rules.Finder.ChildrenOf(target).FirstOrDefault(item => item.Count.Value > lastShown) is { } omitted)
            unplaced.Add(
                (
                    string.Join(' ', RulePiece.Paragraphs(fresh[section])),
                    $"The proposal gives this section without {ClauseCitation.Of(omitted)}, which Apparat has kept. If it is to go, write that the section is amended to read, and give all of it."
                )
            );
    }

    private void Strike(OutlineSection struck)
    {
        List<RulePiece> was = [.. Bodies(old![struck])];
        if (!SectionFinder.IsNumbered(struck) && Candidates(struck) is not [_])
        {
            PlaceLoose(was, []);
            return;
        }
        var target = Choose(struck, Candidates(struck), was);
        List<RulePiece> own = [.. Bodies(current[target])];
        var covered = Covered(own, was, []);
        foreach (var piece in covered.Count == own.Count ? current[target] : covered)
        {
            rules.Set(piece, "");
            piece.LeavesGap = covered.Count == own.Count && !rules.Finder.ChildrenOf(target).Any();
        }
    }

    private List<OutlineSection> Candidates(OutlineSection section) =>
        SectionFinder.IsNumbered(section)
            ? rules.Finder.Find(ClauseCitation.Of(section))
            : rules.Outline.Sections.FindAll(other =>
                IsPart(other) && other.Heading is { } heading && PassageWords.Key(heading.Text) == Key(section)
            );

    // Each article may have a Section 2. The old words of a redline tell which is meant.
    private OutlineSection Choose(OutlineSection section, List<OutlineSection> found, List<RulePiece> was) =>
        found is [var only] ? only
        : found.FindAll(other =>
            Bodies(current[other]).Any(piece => was.Exists(shown => PassageWords.Covers(shown.Original, piece.Original)))
        )
            is [var fitting]
            ? fitting
        : placer.FindOne(ClauseCitation.Of(section));

    // The paragraphs of the current section that a redline shows.
    private static List<RulePiece> Covered(List<RulePiece> own, List<RulePiece> was, List<RulePiece> shown)
    {
        var covered = own.FindAll(piece => was.Exists(other => PassageWords.Covers(other.Original, piece.Original)));
        var strange = was.FindAll(other => !covered.Exists(piece => PassageWords.Covers(other.Original, piece.Original)));
        var areOnlyAdded = covered.Count == own.Count && strange.TrueForAll(piece => shown.Exists(other => IsSame(piece, other)));
        return strange is [] || areOnlyAdded
            ? covered
            : throw new UnplacedException(
                "The old words of this redline differ from those of the current section. Mark the changes in a copy of the whole current section."
            );
    }

    // Paragraphs without a number can be placed only by their old words.
    private void PlaceLoose(List<RulePiece> was, List<RulePiece> shown)
    {
        var all = rules.Pieces.FindAll(piece => piece.Role == PieceRole.Body);
        bool IsNews(RulePiece piece) => !PassageWords.IsCover(piece.Original) && !all.Exists(other => IsSame(piece, other));
        var struck = was.FindAll(piece => !shown.Exists(other => IsSame(piece, other)));
        var added = shown.FindAll(IsNews);
        if (struck is [] && added is [])
            return;
        var targets = struck.ConvertAll(piece => all.FindAll(other => PassageWords.Covers(piece.Original, other.Original)));
        if (struck is [] || targets.Exists(found => found is not [_]) || added.Count > struck.Count)
            throw new UnplacedException($"Apparat cannot tell where in the current rules this belongs. {HowToCite}");
        Merge(targets.ConvertAll(found => found[0]), added, targets[0][0], targets[0][0].Section);
    }

    // Makes some paragraphs read as others do. Those that are the same stay where they are.
    private void Merge(List<RulePiece> replaced, List<RulePiece> shown, RulePiece place, OutlineSection section)
    {
        var waiting = new Queue<RulePiece>(replaced);
        foreach (var (index, piece) in shown.Index())
        {
            while (waiting.TryPeek(out var next) && !IsSame(next, piece) && waiting.Any(later => IsSame(later, piece)))
                Remove(waiting.Dequeue());
            var isKeptForLater =
                waiting.TryPeek(out var first) && !IsSame(first, piece) && shown.Skip(index + 1).Any(later => IsSame(later, first));
            if (first is null || isKeptForLater)
                sections.Append(
                    place,
                    section,
                    [piece.Section.Label is { IsBullet: true } ? $"{ExtractedLine.Bullet} {piece.Text.Trim()}" : piece.Text.Trim()]
                );
            else
                rules.Set(place = waiting.Dequeue(), piece.Text);
        }
        foreach (var piece in waiting)
            Remove(piece);
    }

    private void Remove(RulePiece piece)
    {
        foreach (
            var gone in piece.Section.Label is { IsBullet: true }
                ? rules.PiecesOf(piece.Section).Where(other => other.Paragraph == piece.Paragraph)
                : [piece]
        )
            rules.Set(gone, "");
    }
}
