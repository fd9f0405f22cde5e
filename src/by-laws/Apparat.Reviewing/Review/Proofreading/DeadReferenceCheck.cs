using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Finds references to clauses that the document does not have. Where its numbers may have been lost, it says nothing.</summary>
internal sealed class DeadReferenceCheck
{
    private const int FewestNumbered = 2;

    // A number further beyond the last clause than this is more likely a section of a law.
    private const int FarthestBeyond = 10;

    private readonly ProofreadDocument _proof;
    private readonly Node _root = new(0);
    private readonly List<Node> _nodes = [];
    private readonly Dictionary<NumberedDivision, Node> _nodeOf = [];

    private DeadReferenceCheck(ProofreadDocument proof)
    {
        _proof = proof;
        foreach (var division in proof.Document.Divisions)
            Add(division);
        foreach (var clause in proof.Document.Clauses)
        {
            foreach (var division in clause.Division?.Path ?? [])
                _nodeOf[division].Clauses.Add(clause);
        }
        _root.Clauses.AddRange(proof.Document.Clauses);
    }

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof) =>
        proof.HasAllNumbers ? new DeadReferenceCheck(proof).Find() : [];

    private IEnumerable<ProofreadingRemark> Find()
    {
        var all = (
            from sentence in _proof.Rules
            from reference in CitedNumber.In(sentence.Text, sentence.Sentence.LeadIn?.Text ?? "")
            select (Sentence: sentence, Reference: reference)
        ).ToList();
        var byWord = all.ToLookup(r => r.Reference.Word, r => r.Reference);
        var ownWords = byWord.Where(IsOwnWord).Select(same => same.Key).ToHashSet();
        var foreign = all.Where(r => r.Reference.Target == ReferencedDocument.AnotherDocument).Select(r => r.Reference.Text).ToHashSet();
        var own = all.FindAll(r =>
            r.Reference.Target == ReferencedDocument.ThisDocument
            || (ownWords.Contains(r.Reference.Word) && !foreign.Contains(r.Reference.Text))
        );
        // "##Article X" is a heading that was not seen as one, and the parts under it are then misplaced.
        if (all.Exists(r => r.Sentence.Text.Contains($"#{r.Reference.Text}", StringComparison.Ordinal)))
            return [];
        var dead = own.FindAll(r => !Exists(r.Reference));
        // If most references fail, the numbers that were read are not the ones that the writers saw.
        if (dead.DistinctBy(r => r.Reference.Text).Count() > Math.Max(2, own.DistinctBy(r => r.Reference.Text).Count() / 2))
            return [];
        return (from r in dead let lack = Lack(r.Reference) where lack is not null select Remark(r.Sentence, r.Reference, lack)).DistinctBy(
            remark => remark.Sentences[0].Id
        );
    }

    private static ProofreadingRemark Remark(ImportedSentence sentence, CitedNumber reference, string lack) =>
        new($"{Writing.Capital(PrintedNumbers.Cite(sentence))} refers to “{reference.Text}”, but {lack}", sentence);

    // By-laws whose own parts are "rules" mean the sections of a law by "section".
    private bool IsOwnWord(IGrouping<string, CitedNumber> same) =>
        _nodes.Exists(node => node.Words.Contains(same.Key))
        || (2 * same.Count(r => r.Target != ReferencedDocument.AnotherDocument && Exists(r)) > same.Count());

    private bool Exists(CitedNumber reference) => Follow(reference, reference.Numerals.Length).Count > 0;

    // The parts that the first numbers of a reference may mean. "Section 3" may be that of any article.
    private List<Node> Follow(CitedNumber reference, int depth)
    {
        var worded = _nodes.FindAll(node => node.Words.Contains(reference.Word));
        var reached = Numbered(worded.Count > 0 ? worded.Union(_root.Children) : _nodes, reference.Numerals[0]);
        foreach (var numeral in reference.Numerals[1..depth])
            reached = Numbered(reached.SelectMany(node => node.Children), numeral);
        return reached;
    }

    private static List<Node> Numbered(IEnumerable<Node> nodes, string numeral)
    {
        var values = ClauseNumerals.Read(numeral).Select(meaning => meaning.Value).ToList();
        return [.. nodes.Where(node => values.Contains(node.Value))];
    }

    // What the document has in place of the clause; null unless it is plain that the clause is missing.
    private string? Lack(CitedNumber reference)
    {
        var depth = Enumerable.Range(1, reference.Numerals.Length).First(d => Follow(reference, d).Count == 0) - 1;
        var owners = depth == 0 ? [_root] : Follow(reference, depth);
        var worded = _nodes.FindAll(node => node.Words.Contains(reference.Word));
        var siblings = depth == 0 && worded.Count > 0 ? worded : [.. owners.SelectMany(owner => owner.Children)];
        var numeral = reference.Numerals[depth];
        // A clause of one paragraph, with no number in its text, has no parts.
        if (
            depth > 0
            && reference.Target == ReferencedDocument.ThisDocument
            && owners is [{ Children: [], Clauses: [var only], Division: { } whole }]
            && !only.Text.Contains($"{numeral})", StringComparison.OrdinalIgnoreCase)
        )
            return MayStandInText(owners, whole, whole.Value, numeral) ? null : $"{whole.Citation} has no parts";
        if (!AreNumberedFromOne(siblings, owners) || siblings.MaxBy(s => s.Value) is not { Division: { } last })
            return null;
        if (ClauseNumerals.Read(numeral).Select(meaning => meaning.Value).DefaultIfEmpty(0).Min() is not (> 0 and var value))
            return null;
        var mayCiteLaw = value > last.Value + FarthestBeyond && reference.Target != ReferencedDocument.ThisDocument;
        var hasOtherNumerals = depth > 0 && char.IsAsciiDigit(numeral[0]) != (last.Style == NumeralStyle.Decimal);
        var mayBeLostInLayout = value < last.Value && _proof.HasPages;
        if (mayCiteLaw || hasOtherNumerals || mayBeLostInLayout || MayStandInText(owners, last, value, numeral))
            return null;
        return value > last.Value && (owners is [_] && siblings.DistinctBy(s => s.Value).Count() == siblings.Count)
            ? $"there is no such clause: the numbers end at {last.Citation}"
            : "there is no such clause";
    }

    // An owner with several paragraphs and no parts may have lost their numbers.
    private static bool AreNumberedFromOne(List<Node> siblings, List<Node> owners) =>
        siblings.Count >= FewestNumbered
        && siblings.Min(s => s.Value) <= 1
        && !owners.Exists(owner => owner.Children.Count == 0 && owner.Clauses.Count > 1);

    // A number in the middle of a paragraph, as in "(a) this or (b) that", is not in the outline.
    private static bool MayStandInText(List<Node> owners, NumberedDivision last, int value, string numeral)
    {
        var forms = $"({ProofreadDocument.Loosely(last.NumeralAt(value))}|{ProofreadDocument.Loosely(numeral)})";
        var label = new Regex($@"(^|[\s(]){forms}[.):]|(^|[.:;] )(\p{{L}}+ )?{forms}\b", WordPatterns.AnyCase, Timeout.InfiniteTimeSpan);
        return owners
            .SelectMany(owner => owner.Clauses)
            .Any(c => label.IsMatch(CitedNumber.Without(c.Text)) || c.Headings.Any(label.IsMatch) || IsBegunBy(c, forms));
    }

    private static bool IsBegunBy(DocumentClause clause, string forms) =>
        clause.Sentences.Any(s =>
            Regex.IsMatch(s.Text, $@"^\W*\p{{L}}+\.? {forms}\b(?-i)(?! \p{{Ll}})", WordPatterns.AnyCase, Timeout.InfiniteTimeSpan)
        );

    // "4.2" is the second part of the fourth, whether or not a "4" stands above it.
    private void Add(NumberedDivision division)
    {
        var owner = division.Parent is null || division.IsDotted ? _root : _nodeOf[division.Parent];
        foreach (var outer in ClauseNumerals.Split(division.Numeral)[..^1])
        {
            var value = ClauseNumerals.Read(outer).Select(meaning => meaning.Value).DefaultIfEmpty(0).Min();
            var around = division
                .Path.Skip(1)
                .Select(d => _nodeOf[d])
                .LastOrDefault(node => node.Value == value && (owner == _root || owner.Children.Contains(node)));
            owner = around ?? owner.Children.FindLast(child => child.Value == value) ?? Open(owner, value);
            owner.Words.Add(division.Word);
        }
        var own = _nodeOf[division] = Open(owner, division.Value);
        own.Division = division;
        if (!division.IsDotted)
            own.Words.Add(division.Word);
    }

    private Node Open(Node owner, int value)
    {
        var node = new Node(value);
        owner.Children.Add(node);
        _nodes.Add(node);
        return node;
    }

    private sealed class Node(int value)
    {
        public int Value => value;

        /// <summary>Null for the "4" of a document that has only "4.1" and "4.2".</summary>
        public NumberedDivision? Division { get; set; }

        /// <summary>The words with which a reference to it may begin.</summary>
        public HashSet<string> Words { get; } = [];

        public List<Node> Children { get; } = [];

        public List<DocumentClause> Clauses { get; } = [];
    }
}
