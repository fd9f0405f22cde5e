using System.Globalization;

namespace Apparat.Sentences;

/// <summary>The bearing sentences from which the reader of links made no link, and which it may not have understood.</summary>
internal sealed class UnreadClauses
{
    // Set by cross-validation. A plain sentence that gives no row has none, but in a longer one the parser easily loses its way.
    public const int MostWordsOfPlain = 20;
    private const double MayDecide = 0.1;

    // If the chain has no end, even the sentences that gave a row may have been misread.
    private const int MostInvolvedOfOpenChain = 2;

    public UnreadClauses(ResolvedText text, List<FoundClause> found)
    {
        var book = LinkRows.Alone(text, text.OwnRoles);
        var cited = book
            .Rows.Where(row => row is not (BodyRow or OutsideRow or ElectorateRow or SizeRow))
            .SelectMany(row => row.Sources, (_, source) => int.Parse(source.Id, CultureInfo.InvariantCulture))
            .ToHashSet();
        var deciding = found.Where(clause => clause.Chance >= MayDecide).Select(clause => clause.Index).ToHashSet();
        deciding.ExceptWith(text.Sentences.Where(new SideMatters(text).Include).Select(sentence => sentence.Index));
        var unread = text.Sentences.FindAll(sentence =>
            deciding.Contains(sentence.Index) && !cited.Contains(sentence.Index) && (IsInvolved(sentence) || !HasKnownPower(sentence))
        );
        var involved = text.Sentences.Where(one => deciding.Contains(one.Index) && IsInvolved(one)).DistinctBy(one => one.Text).ToList();
        (Indices, Involved) = ([.. unread.Select(sentence => sentence.Index)], [.. involved.Intersect(unread)]);
        DoubtsChoosers =
            Involved.Exists(IsOnChoosing)
            || (involved.Count(IsOnChoosing) > MostInvolvedOfOpenChain && new Chain(book).Likely.Ends == ChainEnd.Unknown);
    }

    public HashSet<int> Indices { get; }

    /// <summary>Those of them that are too long for the parser to be trusted.</summary>
    public List<LinkSentence> Involved { get; }

    /// <summary>Whether a sentence in which somebody is chosen was beyond the parser. It may then have missed a body, or taken one for another.</summary>
    public bool DoubtsChoosers { get; }

    public static bool IsOnChoosing(LinkSentence sentence) =>
        sentence.Has(Sign.Election)
        || sentence.Words.Any(word => LinkLexicon.VerbOf(word.Symbol)?.Act is VerbMeaning.Choose or VerbMeaning.Nominate);

    public static bool IsInvolved(LinkSentence sentence) => sentence.Words.Length > MostWordsOfPlain;

    private static bool HasKnownPower(LinkSentence sentence) =>
        sentence.Statements.Exists(statement => statement.IsPower && statement.Actors.Any());
}
