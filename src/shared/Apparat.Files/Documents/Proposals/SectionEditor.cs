namespace Apparat.Files;

/// <summary>Repeals, restates and inserts whole sections. A new one gets the layout of its neighbours.</summary>
/// <param name="rules">The file.</param>
/// <param name="renumbers">Whether the later sections of a list move up or down.</param>
internal sealed class SectionEditor(EditedRules rules, bool renumbers)
{
    public void Repeal(OutlineSection section)
    {
        var pieces = rules.PiecesOf(section);
        if (IsRepealed(section) || pieces.Exists(piece => piece.Role != PieceRole.Label && piece.Text != piece.Original))
            throw Conflict(section);
        foreach (var piece in pieces)
        {
            rules.Set(piece, "");
            piece.LeavesGap = !renumbers;
        }
        if (renumbers)
            Shift(rules.Finder.ListOf(section).SkipWhile(other => other != section).Skip(1), -1);
    }

    /// <summary>Gives a section a new text. It keeps its number, and its heading unless the text has one.</summary>
    public void Restate(OutlineSection section, IReadOnlyList<string> paragraphs)
    {
        var pieces = rules.PiecesOf(section);
        var label = pieces.Find(piece => piece.Role == PieceRole.Label)!;
        var heading = pieces.Find(piece => piece.Role == PieceRole.Heading && piece.Section == section);
        var text = WithoutNumber(paragraphs, section, section.Label!.Numeral);
        var fresh = rules.Parse([$"{label.Original.Trim()} {text[0]}".Trim(), .. text.Skip(1)], heading?.Original ?? "")[1..];
        var newHeading = fresh is [{ Role: PieceRole.Heading } first, ..] && first.Section.Depth == 1 ? first : null;
        var old = pieces.FindAll(piece => piece != label && piece != heading);
        fresh.Remove(newHeading!);
        if (
            fresh.Find(piece => piece is { Role: PieceRole.Label, Section: { Depth: 2, Label.IsBullet: false } })
                is { Section.Count.Value: > 1 } inner
            && rules.Finder.ChildrenOf(section).Any(child => child.Count.Value == 1)
        )
            throw new UnplacedException(
                $"The new text begins at \"{inner.Text.Trim()}\", so it may be only a part of {ClauseCitation.Of(section)}. Cite that part, or give all of the section."
            );
        if (label.Text.Length == 0 || old.Exists(piece => piece.Role != PieceRole.Label && piece.Text != piece.Original))
        {
            // A resolution may show how the section will read after its instructions.
            if (!RulePiece.Paragraphs(old).Where(words => words.Length > 0).SequenceEqual(RulePiece.Paragraphs(fresh)))
                throw Conflict(section);
            return;
        }
        if (newHeading is not null)
            SetHeading(label, heading, newHeading.Text, isLast: fresh is []);
        old.ForEach(piece => rules.Set(piece, ""));
        if (old is [{ Role: PieceRole.Body } body, ..] && fresh is [{ Role: PieceRole.Body } opening, ..])
        {
            rules.Set(body, opening.Text);
            fresh.RemoveAt(0);
        }
        // Sections that an earlier instruction put after this one stay after it.
        rules.AddAfter(old is [var start, _, ..] ? start : pieces[^1], LaidOut(RulePiece.Paragraphs(fresh), section), isFirst: true);
    }

    public void SetHeading(RulePiece label, RulePiece? heading, string words, bool isLast = false)
    {
        var bare = words.Trim().TrimEnd('.', ':', '-', '–', '—', ' ');
        if (heading is null)
            rules.Set(
                label,
                $"{label.Text.Trim()} {(isLast || rules.StandsAlone(label) || ProseHeuristics.EndsPhrase(words.Trim()) ? words : bare + ".")}"
            );
        else if (heading.Text.Trim().TrimEnd('.', ':', '-', '–', '—', ' ') is var old && old != bare)
            rules.Set(heading, bare + heading.Text.TrimStart()[old.Length..]);
    }

    /// <summary>Puts a new section with this number into the list that another section stands in.</summary>
    public void Insert(OutlineSection neighbour, string numeral, IReadOnlyList<string> paragraphs, OutlineSection? after = null)
    {
        var own = ClauseNumerals.Split(numeral)[^1];
        var (value, insertion) = (ValueIn(neighbour, own), ClauseNumerals.InsertionIn(own));
        var list = rules.Finder.ListOf(neighbour);
        var later = after is null
            ? list.FindAll(other => rules.ValueOf(other) >= value + (insertion.Length > 0 ? 1 : 0))
            : list[(list.IndexOf(after) + 1)..];
        var label = LabelLike(neighbour, value, insertion);
        var holder = list.Find(other =>
            rules.ValueOf(other) == value && ClauseNumerals.InsertionIn(other.Label!.Numeral) == insertion && !IsRepealed(other)
        );
        if (holder is not null && !(renumbers && later.Contains(holder)))
            throw Taken(label);
        var previous = list.Except(later).LastOrDefault();
        var place = (previous is null ? rules.Before(list[0]) : rules.PiecesOf(previous)[^1])
            ?? throw new UnplacedException("Apparat cannot put a section before the first line of the rules. Give the whole new text.");
        if (place.Added.Exists(added => added.Text.StartsWith(label + " ", StringComparison.Ordinal)))
            throw Taken(label);
        if (holder is not null)
            Shift(later, 1);
        var text = WithoutNumber(paragraphs, neighbour, numeral);
        rules.AddAfter(place, [.. LaidOutAs($"{label} {text[0]}".Trim(), neighbour), .. LaidOut(text[1..], neighbour)]);
    }

    /// <summary>Adds paragraphs after a piece of a section, as they are.</summary>
    public void Append(RulePiece piece, OutlineSection section, IReadOnlyList<string> paragraphs) =>
        rules.AddAfter(piece, LaidOut(paragraphs, section));

    private static UnplacedException Conflict(OutlineSection section) =>
        new($"An earlier instruction changes {ClauseCitation.Of(section)} in another way. Join the two in one instruction.");

    private static UnplacedException Taken(string label) =>
        new(
            $"There is already a clause with the number \"{label}\". Give the new one a free number, or add \"and renumber the following sections\"."
        );

    private static int ValueIn(OutlineSection list, string numeral) =>
        ClauseNumerals
            .Read(numeral)
            .OrderBy(meaning => meaning.Style != list.Count.Style)
            .ThenBy(meaning => meaning.Value)
            .FirstOrDefault()
            .Value;

    private static NumberingLabel? LabelOf(string text) => NumberingLabel.Read(text) ?? NumberingLabel.ReadBare(text);

    // The new text may repeat the numbers and headings of the parts around it, and its own number.
    private static List<string> WithoutNumber(IReadOnlyList<string> paragraphs, OutlineSection section, string numeral)
    {
        var text = paragraphs.ToList();
        if (NumberingLabel.Read(text[0]) is { IsBullet: true } bullet && LabelOf(text[0][bullet.Length..]) is not null)
            text[0] = text[0][bullet.Length..];
        bool Names(NumberingLabel label, string own) =>
            !label.IsBullet && SectionFinder.IsSame(ClauseNumerals.Split(label.Numeral)[^1], ClauseNumerals.Split(own)[^1]);
        foreach (var outer in section.Parent!.Path.Where(SectionFinder.IsNumbered).Reverse())
        {
            if (
                LabelOf(text[0]) is not { } label
                || !SectionFinder.IsOfList(label, outer)
                || !Names(label, outer.Label!.Numeral)
                || SectionFinder.IsOfList(label, section)
            )
                continue;
            text[0] = text[0][label.Length..];
            while (
                text.Count > 1
                && (
                    text[0].Length == 0
                    || text[0].TrimEnd('.', ':').Equals(outer.Heading?.Text.TrimEnd('.', ':'), StringComparison.OrdinalIgnoreCase)
                )
            )
                text.RemoveAt(0);
        }
        if (LabelOf(text[0]) is not { } first)
            return text;
        var isOwnKind = SectionFinder.IsOfList(first, section) || (first.Word.Length > 0 && section.Label!.Word.Length == 0);
        if (
            Names(first, numeral)
            && (
                isOwnKind
                || (
                    first.Mark == section.Label!.Mark
                    && (
                        first.Word.Length == 0 && numeral is not ("1" or "I")
                        || first.Parts > 1
                        || !text.Skip(1).Any(next => LabelOf(next)?.Numeral is "2")
                    )
                )
            )
        )
            text[0] = text[0][first.Length..];
        else if (isOwnKind && !first.IsBare && !(first.Word.Length == 0 && first.Numeral is "1"))
            throw new UnplacedException(
                $"The new text has the number \"{text[0][..first.Length].Trim()}\", but the instruction names {numeral}. Give both the same number."
            );
        return text;
    }

    private bool IsRepealed(OutlineSection section) => rules.PiecesOf(section).TrueForAll(piece => piece.Text.Length == 0);

    private RulePiece LabelPiece(OutlineSection section) => rules.Pieces[rules.StartOf(section)];

    private string LabelLike(OutlineSection section, int value, string insertion)
    {
        var (printed, numeral) = (LabelPiece(section).Original.Trim(), section.Label!.Numeral);
        var digits = numeral[ClauseNumerals.PrefixOf(numeral).Length] == '0' ? 2 : 1;
        return WithNumeral(
            printed,
            numeral,
            ClauseNumerals.PrefixOf(numeral) + ClauseNumerals.Write(value, section.Count.Style).PadLeft(digits, '0') + insertion
        );
    }

    private static string WithNumeral(string label, string old, string numeral) =>
        label.LastIndexOf(old, StringComparison.Ordinal) is >= 0 and var at ? label[..at] + numeral + label[(at + old.Length)..] : label;

    private void Shift(IEnumerable<OutlineSection> sections, int by)
    {
        foreach (var section in sections)
        {
            var (old, value) = (rules.ValueOf(section), rules.ValueOf(section) + by);
            rules.SetValue(section, value);
            if (IsRepealed(section))
                continue;
            rules.Set(LabelPiece(section), LabelLike(section, value, ClauseNumerals.InsertionIn(section.Label!.Numeral)));
            // "5.2" begins with the number of its section.
            var level = section.Label.Parts - 1;
            foreach (var inner in rules.PiecesOf(section).Skip(1).Where(piece => piece.Role == PieceRole.Label))
            {
                if (
                    LabelOf(inner.Text.Trim())?.Numeral is not { } numeral
                    || numeral.Split('.') is not { } parts
                    || parts.Length <= level + 1
                    || ClauseNumerals.Whole(parts[level]) != old
                )
                    continue;
                parts[level] = Invariant($"{value}");
                rules.Set(inner, WithNumeral(inner.Text, numeral, string.Join('.', parts)));
            }
        }
    }

    // Paragraphs that follow the first of a section. One that counts on from the section is a further section.
    private List<PlacedText> LaidOut(IEnumerable<string> paragraphs, OutlineSection section)
    {
        var laidOut = new List<PlacedText>();
        var (innerValue, indent) = (0, section.Indent);
        foreach (var text in paragraphs)
        {
            if (NumberingLabel.Read(text) is not { } label)
            {
                laidOut.Add(Paragraph(text, indent));
                continue;
            }
            var isAlike = SectionFinder.IsOfList(label, section);
            var next = isAlike ? ValueIn(section, ClauseNumerals.Split(label.Numeral)[^1]) : 0;
            var isSibling = isAlike && (label.Word.Length > 0 || label.Parts > 1 || next != innerValue + 1);
            if (isSibling)
                MakeRoom(section, next, label);
            else if (isAlike)
                innerValue = next;
            var model = isSibling ? section : ModelFor(label, section);
            indent = model?.Indent ?? section.Indent + ExtractedLine.IndentStep;
            laidOut.AddRange(model is null ? [Paragraph(text, indent)] : LaidOutAs(text, model));
        }
        return laidOut;
    }

    private void MakeRoom(OutlineSection section, int value, NumberingLabel label)
    {
        var later = rules.Finder.ListOf(section).FindAll(other => rules.ValueOf(other) >= value && !IsRepealed(other));
        if (later is [] || rules.ValueOf(later[0]) != value || ClauseNumerals.InsertionIn(label.Numeral).Length > 0)
            return;
        if (!renumbers)
            throw Taken(LabelLike(section, value, ""));
        Shift(later, 1);
    }

    private OutlineSection? ModelFor(NumberingLabel label, OutlineSection around) =>
        rules
            .Outline.Sections.Where(other =>
                other.LabelOffset is not null && other.Depth > around.Depth && SectionFinder.IsOfList(label, other)
            )
            .MinBy(other => Math.Abs(rules.StartOf(other) - rules.StartOf(around)));

    // Where the format marks the number as a heading, the text must stand apart from it.
    private IEnumerable<PlacedText> LaidOutAs(string text, OutlineSection model)
    {
        var pieces = rules.Parse([text]);
        var head = string.Concat(
            pieces.TakeWhile(piece => piece.Section == pieces[0].Section && piece.Role != PieceRole.Body).Select(piece => piece.Text)
        );
        var first = new ExtractedLine(model.HeadingLevel > 0 && head.Length > 0 ? head.Trim() : text, default, LineBreakKind.Paragraph)
        {
            Indent = model.Indent,
            HeadingLevel = model.HeadingLevel,
            IsNumbered = true,
            Bold = model.Heading is { } heading && heading.IsBold(heading.Text) ? head : "",
        };
        yield return PlacedText.Of(first);
        if (text[first.Text.Length..].Trim() is [_, ..] rest)
            yield return Paragraph(rest, model.Indent);
    }

    private static PlacedText Paragraph(string text, int indent) =>
        PlacedText.Of(new(text, default, LineBreakKind.Paragraph) { Indent = indent });
}
