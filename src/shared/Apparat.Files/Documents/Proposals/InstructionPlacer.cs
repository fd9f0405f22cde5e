namespace Apparat.Files;

/// <summary>Follows the instructions of a resolution in one file, exactly or not at all.</summary>
internal sealed class InstructionPlacer(EditedRules rules, bool renumbers)
{
    private const int MostNamed = 3;
    private const string AllRules = "the current rules";

    private readonly WordEditor words = new(rules);
    private readonly SectionEditor sections = new(rules, renumbers);

    /// <exception cref="UnplacedException">It does not fit.</exception>
    public void Place(Instruction instruction)
    {
        var text = instruction.New?.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];
        var cited = instruction.Clauses.SelectMany(Find).ToList();
        PassageWords.RefuseEllipsis(text);
        if (instruction.MayBePartial)
            RefusePartial(Only(cited), text);
        if (instruction.Old is not null || instruction.Anchor is not null)
            ChangeWords(cited, instruction);
        else if (instruction.Part is not null)
            ChangePart(Only(cited), instruction, text);
        else if (instruction.Side == InsertionSide.Instead)
            Replace(cited, text);
        else
            Insert(cited is [] ? null : Only(cited), instruction, text);
    }

    /// <summary>The one section that a citation means.</summary>
    public OutlineSection FindOne(ClauseCitation citation) =>
        UnderHeading(rules.Finder.Find(citation), citation.Heading) switch
        {
            [var only] => only,
            [] => throw new UnplacedException(
                $"Apparat finds no {citation} in {AllRules}. Cite the clause by the number that it has there."
            ),
            var several => throw new UnplacedException(
                Invariant(
                    $"There are {several.Count} clauses that {citation} can mean: {string.Join("; ", several.Take(MostNamed).Select(Describe))}. Cite it with the part or the heading that it stands under, or give the whole new text."
                )
            ),
        };

    /// <summary>Puts a new section where its number belongs.</summary>
    public void InsertNumbered(ClauseCitation number, IReadOnlyList<string> text)
    {
        var step = number.Steps[^1];
        if (NeighbourOf(number) is { } neighbour)
        {
            sections.Insert(neighbour, step.Numeral, text, after: null);
            return;
        }
        var outer = step.IsDotted ? [new("", ClauseNumerals.PrefixOf(step.Numeral)[..^1])] : number.Steps.SkipLast(1).ToList();
        if (outer is [])
            throw new UnplacedException($"Apparat finds no list in {AllRules} that {number} could join. Say after which clause it goes.");
        var parent = FindOne(new(outer));
        var label = step.IsBracketed ? $"({step.Numeral})" : $"{Writing.Capital(step.Word)} {step.Numeral}.".Trim();
        sections.Append(
            rules.PiecesOf(parent)[^1],
            parent,
            NumberingLabel.Read(text[0]) is null ? [$"{label} {text[0]}", .. text.Skip(1)] : text
        );
    }

    // Where numbers start again under each heading, only that tells two clauses apart.
    private static List<OutlineSection> UnderHeading(List<OutlineSection> found, string heading) =>
        found.FindAll(section =>
            section.Path.Any(outer => outer.Heading is { } own && PassageWords.Key(own.Text) == PassageWords.Key(heading))
        )
            is [_, ..] fitting
            ? fitting
            : found;

    private static string Describe(OutlineSection section) =>
        section.Path.FirstOrDefault(outer => outer is { Label: null, Heading: not null }) is { } part
        && ClauseCitation.Of(section).Steps.Count == 1
            ? $"{ClauseCitation.Of(section)} under \"{part.Heading!.Text}\""
            : $"{ClauseCitation.Of(section)}";

    private static OutlineSection Only(List<OutlineSection> cited) =>
        cited is [var only]
            ? only
            : throw new UnplacedException(
                "The instruction must name exactly one clause. Write one for each clause, and begin it with its number."
            );

    private IEnumerable<OutlineSection> Find(ClauseCitation citation)
    {
        var first = FindOne(citation);
        if (citation.Through is not { } through)
            return [first];
        var list = rules.Finder.ListOf(first);
        var (start, end) = (list.IndexOf(first), list.IndexOf(FindOne(new([.. citation.Steps.SkipLast(1), through]))));
        return end > start
            ? list[start..(end + 1)]
            : throw new UnplacedException("The first and the last clause do not stand in one list. Name each clause.");
    }

    // A section of the list that a new number would join: the nearest before it.
    private OutlineSection? NeighbourOf(ClauseCitation number)
    {
        var step = number.Steps[^1];
        foreach (var (style, value) in ClauseNumerals.Read(ClauseNumerals.Split(step.Numeral)[^1]).OrderBy(meaning => meaning.Value))
        {
            for (var before = value; before > 0; before--)
            {
                var near = new ClauseCitation([
                    .. number.Steps.SkipLast(1),
                    step with
                    {
                        Numeral = ClauseNumerals.PrefixOf(step.Numeral) + ClauseNumerals.Write(before, style),
                    },
                ]);
                if (rules.Finder.Find(near) is not [])
                    return FindOne(near);
            }
        }
        return null;
    }

    // "Amended as follows" may bring in the whole section, a part of it, or a description of the change.
    private void RefusePartial(OutlineSection section, string[] text)
    {
        var old = rules.PiecesOf(section).FindAll(piece => piece.Role == PieceRole.Body);
        var oldWords = old.SelectMany(piece => piece.Original.Split(' '))
            .Select(PassageWords.Key)
            .Where(word => word.Length > 0)
            .ToHashSet();
        var kept = text.SelectMany(paragraph => paragraph.Split(' ')).Select(PassageWords.Key).Distinct().Count(oldWords.Contains);
        var hasOwnNumber =
            NumberingLabel.Read(text[0]) is { IsBullet: false } label && SectionFinder.IsSame(label.Numeral, section.Label!.Numeral);
        var isAsLong = text.Sum(PassageWords.CountSentences) >= old.Sum(piece => PassageWords.CountSentences(piece.Original));
        if (!isAsLong || !(hasOwnNumber || 2 * kept > oldWords.Count))
            throw new UnplacedException(
                $"It is not clear whether this is the whole new text of {ClauseCitation.Of(section)}. If it is, write that the section is amended \"to read\" so."
            );
    }

    private void ChangeWords(List<OutlineSection> cited, Instruction instruction)
    {
        static List<PieceSpan> Spans(IEnumerable<RulePiece> pieces) =>
            [.. pieces.Where(piece => piece.Role is PieceRole.Body or PieceRole.Heading).Select(PieceSpan.Of)];
        if (cited is [] && instruction.Part is null)
        {
            words.Change(Spans(rules.Pieces), instruction, AllRules);
            return;
        }
        foreach (var section in cited is [] ? [Only(cited)] : cited)
        {
            var (pieces, name) = (rules.PiecesOf(section), $"{ClauseCitation.Of(section)}");
            words.Change(
                instruction.Part is { } part ? [WordEditor.PartOf(pieces, part, name)] : Spans(pieces),
                instruction,
                instruction.Part is null ? name : $"that part of {name}"
            );
        }
    }

    private void ChangePart(OutlineSection section, Instruction instruction, string[] text)
    {
        var span = WordEditor.PartOf(rules.PiecesOf(section), instruction.Part!, $"{ClauseCitation.Of(section)}");
        var isParagraph = !instruction.Part!.IsSentence;
        if (text.Length > 1 && !(isParagraph && instruction.Side is InsertionSide.Instead or InsertionSide.After))
            throw new UnplacedException(
                "Several paragraphs cannot go there. Write that the section is amended to read, and give all of it."
            );
        switch (instruction.Side)
        {
            case InsertionSide.Instead:
                words.Put(span, text.FirstOrDefault() ?? "");
                sections.Append(span.Piece, section, [.. text.Skip(1)]);
                break;
            case InsertionSide.After when isParagraph:
                sections.Append(span.Piece, section, text);
                break;
            case InsertionSide.Before or InsertionSide.Start:
                words.Put(span with { End = span.Start }, text[0]);
                break;
            case InsertionSide.Unsaid:
                throw WhereUnsaid();
            default:
                AddAtEnd(span, text[0]);
                break;
        }
    }

    private void Replace(List<OutlineSection> cited, string[] text)
    {
        if (cited is [])
            throw new UnplacedException(
                "The instruction replaces all of the rules, beside other changes. Give the whole new text as a file of its own."
            );
        foreach (var section in text is [] ? cited : cited.Skip(1))
            sections.Repeal(section);
        if (text is not [])
            sections.Restate(cited[0], text);
    }

    private void Insert(OutlineSection? cited, Instruction instruction, string[] text)
    {
        var label = NumberingLabel.Read(text[0]) is { IsBullet: false } printed ? printed : null;
        var number = instruction.NewNumber;
        var isBeside = cited is not null && instruction.Side is InsertionSide.After or InsertionSide.Before;
        if (
            isBeside
            && (
                number is not null
                || instruction.IsNewSection
                || (label is not null && (label.Word.Length > 0 || label.Mark == cited!.Label!.Mark))
            )
        )
            InsertBeside(cited!, instruction.Side, number?.Steps[^1].Numeral ?? label?.Numeral, text);
        else if (number is not null)
            InsertNumbered(number, text);
        else if (label is not null && instruction.Side != InsertionSide.Start && !isBeside)
            InsertNumbered(new ClauseCitation([CitationStep.Of(label)]).Within(cited is null ? null : ClauseCitation.Of(cited)), text);
        else if (
            instruction.IsNewSection
            && instruction.Side != InsertionSide.Start
            && rules.Finder.ChildrenOf(cited).LastOrDefault(last => !last.Label!.IsAttachment) is { } last
        )
            InsertBeside(last, InsertionSide.After, numeral: null, text);
        else
            InsertText(cited ?? throw WhereUnsaid(), instruction, text);
    }

    private void InsertBeside(OutlineSection section, InsertionSide side, string? numeral, string[] text)
    {
        var list = rules.Finder.ListOf(section);
        var after = side == InsertionSide.After ? section : list.ElementAtOrDefault(list.IndexOf(section) - 1);
        numeral ??= ClauseNumerals.Write(rules.ValueOf(section) + (side == InsertionSide.After ? 1 : 0), section.Count.Style);
        sections.Insert(section, numeral, text, after);
    }

    private void InsertText(OutlineSection section, Instruction instruction, string[] text)
    {
        var pieces = rules.PiecesOf(section);
        var bodies = pieces.FindAll(piece => piece is { Role: PieceRole.Body, Text.Length: > 0 });
        var isSentence = char.IsUpper(text[0][0]) || NumberingLabel.Read(text[0]) is not null || QuotationReader.OpensAt(text[0], 0);
        if (
            instruction.Side == InsertionSide.Unsaid
            || bodies is []
            || (!isSentence && instruction.Side is not (InsertionSide.End or InsertionSide.Start))
        )
            throw WhereUnsaid();
        if (instruction.Side is InsertionSide.Start or InsertionSide.Before)
        {
            if (text.Length > 1 || instruction.Side == InsertionSide.Before)
                throw new UnplacedException(
                    "It is not clear to which clause the new text belongs. Give it a number, or write that the section is amended to read."
                );
            words.Put(new(bodies[0], 0, 0), text[0]);
            return;
        }
        var joinsLast =
            !isSentence
            || (
                instruction is { Side: not InsertionSide.After, IsNewParagraph: false }
                && bodies[^1].Section == section
                && NumberingLabel.Read(text[0]) is null
            );
        if (joinsLast)
            AddAtEnd(PieceSpan.Of(bodies[^1]), text[0]);
        sections.Append(pieces[^1], section, joinsLast ? text[1..] : text);
    }

    // Words that are no sentence go before the full stop.
    private void AddAtEnd(PieceSpan span, string added)
    {
        var end = !char.IsUpper(added[0]) && !QuotationReader.OpensAt(added, 0) && span.Words is [.., '.' or ';'] ? span.End - 1 : span.End;
        words.Put(span with { Start = end, End = end }, added);
    }

    private static UnplacedException WhereUnsaid() =>
        new("The instruction does not say where the new text goes. Name the clause, and add \"at the end\" or after which words.");
}
