namespace Apparat.Reviewing;

/// <summary>What a proposal does to a circle of control. It is stated only if both chains are known, and otherwise asked.</summary>
/// <param name="Text">What follows from Apparat's reading of both versions, with the clauses.</param>
/// <param name="IsNew">Whether the circle is new, or likely so.</param>
internal sealed record CircleChange(string Text, bool IsNew = false)
{
    /// <summary>What a page says of it. A clause that was missed may keep a circle, so only given rules can break one.</summary>
    public string Opening { get; private init; } = Text;

    /// <summary>The changes that it cites.</summary>
    public List<Revision> Causes { get; private init; } = [];

    /// <summary>It has no words unless a sentence that decides an arrow has changed. Any other difference is the reader's own.</summary>
    public static CircleChange Between(DocumentRules before, DocumentRules after, List<Revision> revisions, CancellationToken cancel)
    {
        var changes = revisions.FindAll(revision => !revision.IsMinor);
        if (changes is [])
            return new("");
        var (old, now) = (DocumentChain.WithoutFix(before, cancel), DocumentChain.WithoutFix(after, cancel));
        var read = OfArrows(old, now, changes) ?? OnOpenChooser(now, changes) ?? new("");
        var isGiven = GivenRules.Give(before, old) && GivenRules.Give(after, now) && now.Ends != ChainEnd.Unknown;
        if (old.Likely != ChainEnd.Circle || (isGiven && read.Text.Length > 0))
            return read;
        var ring = changes.FindAll(one => Gives(one.Before, MainLine(old).SelectMany(arrow => arrow.Clauses)));
        if (old.Ends == ChainEnd.Circle && ring is not [])
            return read with { Opening = OnChangedRing(old, now, ring), Causes = ring };
        return now.Likely == ChainEnd.Circle ? read : read with { Opening = OnOpenChooser(now, changes)?.Text ?? "" };
    }

    private static string OnChangedRing(ChainAnswer old, ChainAnswer now, List<Revision> ring)
    {
        var sentences = ring is [_] ? "a sentence that makes" : "sentences that make";
        var next =
            now.Ends == ChainEnd.Circle ? $"As Apparat reads the new rules, {now.CircleInWords}." : "Check whether the new words end it.";
        return $"This proposal changes {sentences} a circle: today {old.CircleInWords}. {next}{Cited(ring)}";
    }

    private static CircleChange? OfArrows(ChainAnswer old, ChainAnswer now, List<Revision> changes)
    {
        var (lost, gained) = (ArrowsOnlyIn(old, now), ArrowsOnlyIn(now, old));
        var causes = changes
            .FindAll(one => Gives(one.After, gained.SelectMany(arrow => arrow.Clauses)))
            .Union(changes.FindAll(one => Gives(one.Before, lost.SelectMany(arrow => arrow.Clauses))))
            .ToList();
        // A person's answer need not cite a clause.
        var differs = causes is not [] || gained.Exists(arrow => arrow.Clauses.IsEmpty);
        return differs && Of(old, now, Cited(causes)) is { } change ? change with { Causes = causes } : null;
    }

    private static CircleChange? Of(ChainAnswer old, ChainAnswer now, string clauses)
    {
        var isKnown = old.Ends != ChainEnd.Unknown && now.Ends != ChainEnd.Unknown;
        return (old.Likely == ChainEnd.Circle, now.Likely == ChainEnd.Circle, isKnown) switch
        {
            (false, true, true) => new($"This proposal creates a circle: {now.CircleInWords}.{clauses}", IsNew: true),
            (false, true, false) => new(
                $"Check whether this proposal creates a circle. As Apparat reads the new rules, {now.CircleInWords}.{clauses}",
                IsNew: true
            ),
            (true, false, true) => new($"This proposal breaks a circle. Today {old.CircleInWords}.{clauses}"),
            (true, false, false) => new(
                $"Check whether this proposal breaks a circle. As Apparat reads the current rules, {old.CircleInWords}.{clauses}"
            ),
            (true, true, _) => new(
                $"A circle {(isKnown ? "remains" : "seems to remain")} after this proposal: {now.CircleInWords}.{clauses}"
            ),
            _ => null,
        };
    }

    // The reader may have kept its old answer against the new words.
    private static CircleChange? OnOpenChooser(ChainAnswer now, List<Revision> changes)
    {
        var deciding = now.ToCheck.Where(question => question.Id == ClauseQuestion.OnChooser).SelectMany(question => question.Clauses);
        return changes.FindAll(one => one.ChangesWords && Gives(one.After, deciding)) is [_, ..] causes
            ? new($"This proposal may change who chooses the board. Check whether it creates a circle.{Cited(causes)}") { Causes = causes }
            : null;
    }

    private static string Cited(List<Revision> causes) =>
        causes is [] ? "" : $" [{Writing.List(causes.Select(one => one.Place.Citation).Distinct())}]";

    private static List<ChainLink> ArrowsOnlyIn(ChainAnswer one, ChainAnswer other) =>
        [.. MainLine(one).Where(link => !link.IsAssumed).ExceptBy(MainLine(other).Select(link => link.Words), link => link.Words)];

    private static IEnumerable<ChainLink> MainLine(ChainAnswer chain) => chain.Links.Where(link => link.IsOnMainLine);

    // An arrow quotes a list item with its lead-in, and a lead-in with its items.
    private static bool Gives(IEnumerable<ImportedSentence> sentences, IEnumerable<Excerpt> clauses) =>
        sentences.Any(sentence => clauses.Any(clause => clause.Id == sentence.Id || clause.Quote.Split(" … ").Contains(sentence.Text)));
}
