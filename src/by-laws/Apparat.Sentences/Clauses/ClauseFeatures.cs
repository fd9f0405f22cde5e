namespace Apparat.Sentences;

/// <summary>The signs by which a bearing sentence is scored: its words, the roles that it names, and the links that were read in it.</summary>
internal sealed class ClauseFeatures(IReadOnlyList<SourceSentence> sentences, ResolvedText text, TermReader roles)
{
    private const int MostTerms = 140;

    public Features Of(LinkSentence sentence)
    {
        var source = sentences[sentence.Index];
        var terms = TermsOf(source.LeadIn is { } leadIn ? sentences[leadIn].Text : null, source.Text);
        var (bones, above) = (BonesOf(terms), BonesOf(TermsOf(source.Headings.TakeLast(2))));
        return new WordFeatures(sentences, sentence.Index)
            .Describe()
            .AddBag("terms", WordFeatures.Runs(Array.ConvertAll(terms, term => Features.Key(term.Word)), 2), 1)
            .AddBag("roles", [.. bones.Distinct(), .. WordFeatures.Runs(bones, 2), .. WordFeatures.Runs(bones, 3)], 1.3)
            .AddBag("roles under", WordFeatures.Pairs(bones, above), 0.7)
            .AddBag(
                "before",
                text.Before(sentence) is { } before ? WordFeatures.Pairs(bones, BonesOf(TermsOf(sentences[before.Index].Text))) : [],
                0.8
            )
            .Add("act", ActorTargetGuess.In(terms).SelectMany(act => Acts(act, terms)).Distinct(), 0.3)
            .Add("link", sentence.Statements.Where(one => one.Act != VerbMeaning.Other).SelectMany(Links).Distinct(), 0.3)
            .Add("sign", Enum.GetValues<Sign>().Where(sentence.Has).Select(sign => $"{sign} {sentence.Has(sign, isDenied: true)}"), 0.25);
    }

    /// <summary>What sort of body it is, in a word.</summary>
    public static string SortOf(NamedBody body, ResolvedText text) =>
        body switch
        {
            _ when body == text.Board => "board",
            { IsElectorate: true } => "voters",
            { HasOutsideName: true } => "outsider",
            { IsLesser: true } => "lesser",
            _ when body.Head.Is(WordClass.Sitter) => "sitters",
            _ when body.Head.Is(WordClass.Delegate | WordClass.Assembly) => "delegates",
            _ when body.Head.Is(WordClass.Office) => "office",
            _ when body.Head.Is(WordClass.Body) => "body",
            _ => "name",
        };

    private static uint[] BonesOf(ReaderTerm[] terms) => [.. terms.Select(term => term.Class).OfType<string>().Select(Features.Key)];

    private static string[] Acts(ActorTargetGuess act, ReaderTerm[] terms) =>
        Parts(act.Actor < 0 ? "" : terms[act.Actor].Role, act.Topic, act.Target < 0 ? "" : terms[act.Target].Class);

    private static string[] Parts(string? who, string does, string? whom) => [$"{who} {does}", $"{does} {whom}", $"{who} {does} {whom}"];

    private string[] Links(VerbClause statement) =>
        Parts(SortOf(statement.Agents), $"{statement.Act} {statement.IsAsserted}", SortOf(statement.Patients));

    private string SortOf(List<Mention> mentions) =>
        mentions switch
        {
            [] => "",
            [{ Body: { } body }, ..] => SortOf(body, text),
            [var first, ..] => $"{first.Sense}",
        };

    private ReaderTerm[] TermsOf(params IEnumerable<string?> texts) =>
        roles.Read([.. texts.OfType<string>().SelectMany(part => ParsedText.Of(part).Tokens.Take(MostTerms))]);
}
