namespace Apparat.Sentences;

/// <summary>One sentence as the finder sees it. Only a plain one is parsed for that: the parse of others is slow, and tells less.</summary>
internal sealed class CandidateClause
{
    private const WordClass Organs = WordClass.Board | WordClass.Assembly | WordClass.Sitter | WordClass.Office | WordClass.Delegate;

    // A sentence that is missed can hide a circle, so a small chance is enough. But "pick" and "run" are mostly harmless by themselves.
    private const double WithTellingWords = 0.035;
    private const double WithOrganOnly = 0.1;
    private const double WithNeither = 0.35;

    private static readonly Sign[] Telling = [Sign.AtWill, Sign.ForLife, Sign.Unchosen, Sign.Appeal, Sign.Turns];

    private readonly WordFeatures _words;
    private readonly LinkSentence? _plain;

    public CandidateClause(IReadOnlyList<SourceSentence> sentences, int index)
    {
        _words = new(sentences, index);
        _plain = _words.All.Length <= UnreadClauses.MostWordsOfPlain ? new(index, LinkReader.TextOf(sentences, index)) : null;
        var namesOrgan = _words.All.Any(word => word.Is(Organs));
        var mayGiveLink = _plain is null
            ? _words.All.Any(word => word.Is(Organs | WordClass.Group))
                && _words.All.Any(word => LinkLexicon.VerbOf(word.Symbol)?.Act >= VerbMeaning.Consist)
            : Telling.Any(_plain.Has)
                || (_plain.Has(Sign.Standing) && _plain.Mentions.Any(who => who.Sense != Sense.Name || IsSomebody(who)))
                || (_plain.Has(Sign.OpenBallot) && _plain.Mentions.Any(who => who.Sense == Sense.Candidate))
                || _plain.Statements.Exists(IsOnPeople);
        LeastChance =
            mayGiveLink || _words.All.Concat(_words.Heading).Any(word => word.Is(WordClass.Governance)) ? WithTellingWords
            : namesOrgan ? WithOrganOnly
            : WithNeither;
    }

    /// <summary>The chance from which it is passed on.</summary>
    public double LeastChance { get; }

    /// <summary>The nouns of those who have a power in it.</summary>
    public IEnumerable<string> Holders => NounsOf(Statements.Where(one => one.Act >= VerbMeaning.Govern).SelectMany(one => one.Agents));

    /// <summary>The nouns of those whom somebody chooses in it, whom others make up, or whose seats it counts.</summary>
    public IEnumerable<string> Chosen =>
        NounsOf(
            Statements.SelectMany(one =>
                one switch
                {
                    { Act: VerbMeaning.Choose, Agents: [_, ..] } => one.Patients,
                    { Act: VerbMeaning.Form } or { Act: VerbMeaning.Is, Subjects: [{ IsDemonstrative: true }] } => one.Objects,
                    { Act: VerbMeaning.Has, Subjects: [{ IsPost: true }], Objects: [{ Share.Seats: > 1, IsPlural: true }] } => one.Subjects,
                    _ => [],
                }
            )
        );

    private List<VerbClause> Statements => _plain?.Statements ?? [];

    public Features Describe() =>
        _words
            .Describe()
            .Add("least chance", [(uint)(100 * LeastChance)], 0.7)
            .Add("plain link", Statements.SelectMany(Links).Distinct(), 0.4)
            .Add("plain sign", Enum.GetValues<Sign>().Where(sign => _plain?.Has(sign) == true).Select(sign => (uint)sign), 0.3);

    private static IEnumerable<string> NounsOf(IEnumerable<Mention> mentions) =>
        mentions.Select(mention => mention.Name?.Head).OfType<string>();

    private static bool IsOnPeople(VerbClause statement) =>
        statement switch
        {
            { Act: VerbMeaning.Govern } => statement.Patients.Exists(what =>
                what.Name?.Head.Is(WordClass.Organisation) == true || what.Name?.HasCapitals == true
            ) || statement.Agents.Exists(who => who.IsPost || who.Share is not null),
            { IsPower: true, Agents: [var agent, ..] } => agent.Pronoun is not null || statement.Patients.Exists(IsSomebody),
            _ => false,
        };

    private static bool IsSomebody(Mention who) =>
        who.Sense == Sense.Name ? who.Name!.Head.Is(WordClass.Somebody) : who.Sense != Sense.Thing && !who.MayBeNoPerson;

    private static string[] Links(VerbClause statement) =>
        [
            $"{statement.Act} {statement.IsOptional}",
            $"{SortOf(statement.Agents)} {statement.Act}",
            $"{statement.Act} {SortOf(statement.Patients)}",
        ];

    private static string SortOf(List<Mention> mentions) =>
        mentions is [var first, ..] ? $"{first.Sense} {IsSomebody(first)} {first.IsDefinite} {first.Share is null}" : "";
}
