namespace Apparat.Reviewing;

/// <summary>Fits the gravest points to one screen. None of them may name another chooser than the headline above them.</summary>
/// <param name="rules">What is reviewed.</param>
/// <param name="points">All that was found in it.</param>
/// <param name="gravest">The gravest, whether they are stated or asked.</param>
internal sealed class ShownPoints(ReviewContext rules, IEnumerable<Point> points, ImmutableArray<WeakPoint> gravest)
{
    private const int Most = 3;

    /// <summary>For the opening and the points together. The title, the notices and the next step come on top.</summary>
    private const int MostWords = 450;

    /// <summary>It often takes the call of a committee's meeting for that of the members'.</summary>
    private const string OftenMisread = "MTG010";

    private const string NewcomersVote = "CAP009";

    /// <summary>It holds whoever fills the seats.</summary>
    private const string NoTerm = "TEN002";

    private readonly ILookup<string, Point> _byKey = points.ToLookup(point => point.Key);

    /// <summary>The chain with a question or a caution, if it clears the leaders and a point finds a chooser that it has missed.</summary>
    public ChainAnswer Reconcile(ChainAnswer chain)
    {
        if (chain is not { Likely: ChainEnd.Members, IsGiven: false, NamesTwoChoosers: false })
            return chain;
        var missed = (
            from point in gravest
            where NamesOtherChooser(point, chain)
            from clause in point.ClausesInBrief
            select chain.Sentences.FirstOrDefault(one => one.Id == clause.Id) ?? new(clause.Id, clause.Citation, clause.Text)
        ).ToList();
        if (missed is [])
            return chain;
        var canBeAnswered = chain.ToCheck.Any(question => question.Id == ClauseQuestion.OnChooser);
        return canBeAnswered
            ? chain.Asking($"Who chooses {rules.The(rules.Board!.Value)}? These sentences may name different choosers.", missed)
            : chain with
            {
                Sentences = [.. chain.Links.SelectMany(link => link.Clauses).Union(missed)],
                Caution = ChainAnswer.NoAllClear,
            };
    }

    /// <summary>Of the stated points, those that an opening has told already, and the first few others. One always has room.</summary>
    public ImmutableArray<WeakPoint> Under(ChainAnswer? chain, ControlBrief? control, ImmutableArray<WeakPoint> stated)
    {
        var room = MostWords - WordsIn(ReviewText.Usual.Opening(chain, control));
        var shown = stated.Where(point => point.IsInOpening).ToList();
        foreach (var (place, point) in stated.Where(point => !point.IsInOpening && FitsUnder(point, chain)).Take(Most).Index())
        {
            var words = WordsIn($"{point.Statement} {string.Join(' ', point.ClausesInBrief.Select(clause => clause.Shown))} {point.Fix}");
            if (words > room && place > 0)
                continue;
            shown.Add(point);
            room -= words;
        }
        return [.. shown];
    }

    private bool FitsUnder(WeakPoint point, ChainAnswer? chain) =>
        point.Rule != OftenMisread && !Contradicts(point, chain) && !point.ClausesInBrief.Any(clause => Excerpt.HasDotLeader(clause.Text));

    private static int WordsIn(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length;

    private bool Contradicts(WeakPoint point, ChainAnswer? chain) =>
        rules.IsDocument
        && chain is { Likely: not ChainEnd.Unknown }
        && (NamesOtherChooser(point, chain) || (!ShowsElection(chain) && SpeaksOfElection(point)));

    private static bool ShowsElection(ChainAnswer chain) =>
        chain.HasVoters && chain.AsDrawn().Links.Any(link => link.Kind == LinkKind.Chooses);

    // A count of seats rests on the same rule as the chain does, and so does a point on the sentence of an arrow.
    private bool NamesOtherChooser(WeakPoint shown, ChainAnswer chain) =>
        shown is { Rule: "CAP001" or "CAP002", Key: not "CAP001:seats", IsOfModel: false, IsInOpening: false }
        && !chain.Links.Any(link => link.Clauses.Any(clause => clause.Id == shown.Clause?.Id))
        && _byKey[shown.Key].Any(point => rules.Whole(point.Body) == rules.Board || point.Finding.Organs.Length > 1);

    private bool SpeaksOfElection(WeakPoint shown) =>
        !shown.IsOfModel
        && _byKey[shown.Key]
            .Any(point => point.Rule == NewcomersVote || (point.Kind.AlsoNeeds.Contains(RuleIds.Elect) && point.Rule != NoTerm));
}
