namespace Apparat.Sentences;

/// <summary>A sentence in which a founder, a developer or another outsider may appoint the board. It is quoted, and gives no link.</summary>
/// <param name="Index">Its place in the document.</param>
/// <param name="Appointer">The name of that outsider.</param>
internal sealed record AppointerClause(int Index, string Appointer)
{
    private static readonly string[] Founders = ["declarant", "developer", "founder"];

    // "Name" is more often a noun.
    private static readonly TokenPattern Naming = LinkLexicon.Pattern("naming", "to|may|must name");

    /// <summary>Whether it may make them a second chooser. A denial does not, nor does a word that is no name, as in "a web developer".</summary>
    public bool MayGivePower { get; init; } = true;

    /// <param name="sentences">Those of a document. The finder of bearing sentences must not be able to hide a founder.</param>
    /// <param name="text">The bearing ones, with their bodies.</param>
    public static List<AppointerClause> AllIn(IReadOnlyList<SourceSentence> sentences, ResolvedText text)
    {
        var byWords =
            from index in Enumerable.Range(0, sentences.Count)
            let words = LinkReader.TextOf(sentences, index)
            where Founders.Any(noun => words.Contains(noun, StringComparison.OrdinalIgnoreCase))
            let sentence = new LinkSentence(index, words)
            let founder = Array.Find(sentence.Words, IsFounder)
            where
                founder is not null && text.Names(sentence, text.Board) && (sentence.Words.Any(IsAppointing) || Naming.IsIn(sentence.Words))
            select new AppointerClause(index, Writing.Capital(founder.Symbol))
            {
                MayGivePower =
                    char.IsUpper(founder.Text[0]) && !sentence.Statements.Exists(one => one is { Act: VerbMeaning.Choose, IsDenied: true }),
            };
        var byParser =
            from statement in text.Statements
            where IsStandingPowerOverBoard(statement, text)
            from actor in statement.Actors.Where(IsOutsider).Take(1)
            select new AppointerClause(statement.Sentence.Index, actor.Shown);
        return [.. byWords.UnionBy(byParser, clause => clause.Index)];
    }

    // The developers of a project, and the founders of a club, are its ordinary members.
    private static bool IsFounder(Token word) =>
        Founders.Contains(word.Symbol) && !word.Text.EndsWith("s", StringComparison.OrdinalIgnoreCase);

    private static bool IsAppointing(Token word) =>
        LinkLexicon.VerbOf(word.Symbol)?.Plain is "appoint" or "designate" or "select" or "choose";

    // That somebody named the first directors is history. That they may name them is a power.
    private static bool IsStandingPowerOverBoard(VerbClause statement, ResolvedText text)
    {
        // An advisory board is another body, but an interim board is the board itself for a while.
        var isForAWhile = statement.Has(Sign.Stopgap) || statement.Has(Sign.Former);
        return statement is { Act: VerbMeaning.Choose, IsDenied: false, IsOptional: true }
            && statement.Patients.Exists(whom =>
                !whom.IsPlural && whom.Name?.Head == text.Board.Head && (isForAWhile || whom.Body?.IsLesser != true)
            );
    }

    private static bool IsOutsider(NamedBody body) =>
        !body.IsElectorate
        && !body.Head.Is(WordClass.Organisation)
        && (body.HasOutsideName || (body.Name.HasCapitals && !body.Head.Is(WordClass.Somebody)));
}
