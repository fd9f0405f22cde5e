namespace Apparat.Files;

/// <summary>Makes instructions of phrases. People put these in any order, so each gets its role from the word before it.</summary>
internal static class InstructionParser
{
    /// <summary>Empty unless every phrase has its place. The context is the clause that a heading or an earlier sentence has named.</summary>
    public static List<Instruction> Parse(List<InstructionPhrase> phrases, ClauseCitation? context)
    {
        var instructions = new List<Instruction>();
        var opening = phrases.TakeWhile(phrase => !phrase.IsVerb).ToList();
        var subject = Cited(opening, context);
        foreach (var step in ByVerb(phrases))
        {
            var isFirst = instructions.Count == 0;
            if (Read(step, isFirst || subject is not [var only] ? context : only) is not { } next)
                return [];
            var namesClause = step.Exists(phrase => phrase.Kind == InstructionPhraseKind.Clauses);
            if (!isFirst && Joined(instructions[^1], next, step) is { } replacement)
                instructions[^1] = replacement;
            else if (isFirst || namesClause)
                instructions.Add(next);
            else
                instructions.Add(
                    next with
                    {
                        Clauses = instructions[^1].Clauses,
                        Part = next.Part ?? opening.Find(phrase => phrase.Part is not null)?.Part,
                    }
                );
        }
        return instructions.TrueForAll(IsComplete) ? instructions : [];
    }

    /// <summary>The clauses that some phrases name together, as "in section 3, strike paragraph (b)" does. Null if they do not fit together.</summary>
    public static IReadOnlyList<ClauseCitation>? Cited(IEnumerable<InstructionPhrase> phrases, ClauseCitation? context)
    {
        IReadOnlyList<ClauseCitation> cited = [];
        foreach (
            var next in phrases
                .Where(phrase => phrase.Kind == InstructionPhraseKind.Clauses)
                .Select(phrase => phrase.Clauses)
                .OrderBy(clauses => clauses[0].Steps[0].Rank)
        )
        {
            if (cited.Count > 1)
                return null;
            var outer = cited is [var only] ? only : context;
            var inner = next.Select(clause => clause.Within(outer)).ToList();
            if (cited.Count > 0 && !next[0].Steps[0].IsDotted && !inner[0].Steps.Take(outer!.Steps.Count).SequenceEqual(outer.Steps))
                return null;
            cited = inner;
        }
        return cited is [] && context is not null ? [context] : cited;
    }

    private static bool IsComplete(Instruction instruction) =>
        instruction switch
        {
            { Old: "" } or { Anchor: "" } => false,
            { Old: not null } => instruction.NewNumber is null,
            { Side: InsertionSide.Instead } => instruction.Clauses.Count > 0 || instruction is { Part: null, New: not null },
            _ => instruction.New is [_, ..],
        };

    // What stands between "and" and a verb belongs to that verb.
    private static IEnumerable<List<InstructionPhrase>> ByVerb(List<InstructionPhrase> phrases)
    {
        var step = new List<InstructionPhrase>();
        foreach (var phrase in phrases)
        {
            var verb = step.Find(earlier => earlier.IsVerb);
            var onlyBringsText =
                phrase.Kind == InstructionPhraseKind.Read
                && verb is { Kind: not InstructionPhraseKind.Strike }
                && !step.Exists(earlier => earlier.Kind == InstructionPhraseKind.Words);
            if (onlyBringsText)
                continue;
            if (phrase.IsVerb && verb is not null)
            {
                var cut =
                    step.FindLastIndex(earlier => earlier.Kind == InstructionPhraseKind.And) is var joint && joint > step.IndexOf(verb)
                        ? joint
                        : step.Count;
                yield return step[..cut];
                step = step[cut..];
            }
            step.Add(phrase);
        }
        if (step.Exists(phrase => phrase.IsVerb))
            yield return step;
    }

    // "Strike X and insert Y" is one change.
    private static Instruction? Joined(Instruction first, Instruction second, List<InstructionPhrase> step)
    {
        var namesClause = step.Exists(phrase => phrase.Kind == InstructionPhraseKind.Clauses);
        var own = second.NewNumber is { } number ? [number] : second.Clauses;
        var isElsewhere = namesClause && first.Clauses.Count > 0 && $"{own[0]}" != $"{first.Clauses[0]}";
        var restatesClause = first.Old is not null && step.Exists(phrase => phrase.Kind == InstructionPhraseKind.Read);
        var isOnlyText =
            second is { Old: null, New: not null, Part: null, Side: InsertionSide.Instead or InsertionSide.Unsaid or InsertionSide.Added };
        return first.New is null && isOnlyText && !isElsewhere && !restatesClause
            ? first with
            {
                New = second.New,
                Clauses = first.Clauses.Count > 0 ? first.Clauses : second.Clauses,
                IsEverywhere = first.IsEverywhere || second.IsEverywhere,
            }
            : null;
    }

    private static Instruction? Read(List<InstructionPhrase> step, ClauseCitation? context)
    {
        bool Has(InstructionPhraseKind kind) => step.Exists(phrase => phrase.Kind == kind);
        InstructionPhraseKind? RoleOf(InstructionPhrase phrase) =>
            step.Take(step.FindIndex(other => ReferenceEquals(other, phrase)))
                .LastOrDefault(before => before.Kind != InstructionPhraseKind.Following)
                ?.Kind;

        var verb = step.Find(phrase => phrase.IsVerb)!.Kind;
        var inserts = verb is InstructionPhraseKind.Insert or InstructionPhraseKind.Add;
        var cited = step.FindAll(phrase => phrase.Kind == InstructionPhraseKind.Clauses);
        var named = cited.Find(phrase =>
            inserts && (RoleOf(phrase) is InstructionPhraseKind.New || (RoleOf(phrase) == verb && phrase.IsObject))
        );
        var beside = cited.Find(phrase => RoleOf(phrase) is InstructionPhraseKind.After or InstructionPhraseKind.Before);
        var around = cited.FindAll(phrase => !ReferenceEquals(phrase, named));
        var anchors = step.FindAll(phrase =>
            phrase.Kind == InstructionPhraseKind.Words && RoleOf(phrase) is InstructionPhraseKind.After or InstructionPhraseKind.Before
        );
        var quoted = step.FindAll(phrase =>
            phrase.Kind == InstructionPhraseKind.Words
            && RoleOf(phrase) is not (InstructionPhraseKind.After or InstructionPhraseKind.Before)
        );
        var sides = step.Select(phrase => SideOf(phrase.Kind)).OfType<InsertionSide>().ToList();
        var parts = step.FindAll(phrase => phrase.Kind == InstructionPhraseKind.Part);
        if (Cited(around, context) is not { } clauses || sides.Count > 1 || parts.Count > 1 || named is { Clauses.Count: > 1 })
            return null;
        var hasLooseSide =
            sides is [InsertionSide.After or InsertionSide.Before] && anchors is [] && (!inserts || (beside is null && parts is []));
        if (
            hasLooseSide
            || OldAndNew(verb, quoted.ConvertAll(phrase => (phrase.Text, RoleOf(phrase)))) is not var (old, fresh)
            || (!inserts && old is null && sides is not [])
        )
            return null;
        // 'In section 3, substitute "forty"' does not say for what.
        var lacksOld =
            verb is InstructionPhraseKind.Replace or InstructionPhraseKind.Substitute
            && old is null
            && step[0].Kind != InstructionPhraseKind.And
            && cited.Count > 0
            && !Has(InstructionPhraseKind.For)
            && !step.SkipWhile(phrase => !phrase.IsVerb).Any(phrase => phrase.Kind == InstructionPhraseKind.With);
        if (lacksOld)
            return null;
        return new()
        {
            Clauses = named is not null && around is [] ? [] : clauses,
            Part = parts.FirstOrDefault()?.Part,
            Old = old,
            New = fresh,
            Anchor = anchors.FirstOrDefault()?.Text,
            Side =
                sides is [var side] ? side
                : verb == InstructionPhraseKind.Add ? InsertionSide.Added
                : inserts ? InsertionSide.Unsaid
                : InsertionSide.Instead,
            MayBePartial = verb == InstructionPhraseKind.Follows,
            IsEverywhere = Has(InstructionPhraseKind.Everywhere),
            IsNewSection = Has(InstructionPhraseKind.NewSection),
            IsNewParagraph = Has(InstructionPhraseKind.NewParagraph),
            NewNumber = named?.Clauses[0].Within(clauses is [var outer] ? outer : null),
        };
    }

    private static InsertionSide? SideOf(InstructionPhraseKind kind) =>
        kind switch
        {
            InstructionPhraseKind.After => InsertionSide.After,
            InstructionPhraseKind.Before => InsertionSide.Before,
            InstructionPhraseKind.AtEnd => InsertionSide.End,
            InstructionPhraseKind.AtStart => InsertionSide.Start,
            _ => null,
        };

    private static (string? Old, string? New)? OldAndNew(
        InstructionPhraseKind verb,
        List<(string Text, InstructionPhraseKind? Role)> quoted
    ) =>
        (verb, quoted) switch
        {
            (InstructionPhraseKind.Strike, []) => (null, null),
            (InstructionPhraseKind.Strike, [var old]) => (old.Text, null),
            (InstructionPhraseKind.Strike, _) => null,
            (_, [{ Role: not InstructionPhraseKind.For } fresh]) => (null, fresh.Text),
            (InstructionPhraseKind.Substitute or InstructionPhraseKind.Insert, [var fresh, { Role: InstructionPhraseKind.For } old]) => (
                old.Text,
                fresh.Text
            ),
            (InstructionPhraseKind.Substitute, [{ Role: InstructionPhraseKind.For } old, var fresh]) => (old.Text, fresh.Text),
            (InstructionPhraseKind.Substitute or InstructionPhraseKind.Replace, [var old, { Role: InstructionPhraseKind.With } fresh]) => (
                old.Text,
                fresh.Text
            ),
            _ => null,
        };
}
