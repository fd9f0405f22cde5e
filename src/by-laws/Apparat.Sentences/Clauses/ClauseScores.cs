using static Apparat.Rulebooks.ClauseAnswer;

namespace Apparat.Sentences;

/// <summary>How likely each bearing sentence is to decide each topic, and to give each answer on it.</summary>
/// <param name="text">The bearing sentences.</param>
/// <param name="scores">For each of them, a score for each of <see cref="Columns"/>.</param>
internal sealed class ClauseScores(ResolvedText text, double[][] scores)
{
    /// <summary>Each topic by itself, and with each of its answers.</summary>
    public static List<(ClauseTopic Topic, ClauseAnswer? Answer)> Columns { get; } =
    [
        .. from topic in Enum.GetValues<ClauseTopic>()
        from answer in AnswersOn(topic).Where(answer => answer != Silent).Cast<ClauseAnswer?>().Prepend(null)
        select (topic, answer),
    ];

    public ResolvedText Text => text;

    /// <param name="text">The bearing sentences.</param>
    /// <param name="signs">Describes them.</param>
    public static ClauseScores Of(ResolvedText text, ClauseFeatures signs) =>
        new(text, [.. text.Sentences.Select(sentence => ClauseModel.Shipped.Ranking.Scores(signs.Of(sentence)))]);

    public static ClauseAnswer[] AnswersOn(ClauseTopic topic) =>
        topic switch
        {
            ClauseTopic.Chooser => [Members, Board, Chair, Other, Several, Silent],
            ClauseTopic.ChooserBy or ClauseTopic.NominatorBy => [Members, Board, Chair, Nobody, Silent],
            ClauseTopic.Candidates => [Anyone, Approved, Silent],
            ClauseTopic.Members => [Anyone, Members, Board, Directors, None, Silent],
            ClauseTopic.Expel => [Nobody, Limited, Free],
            _ => [],
        };

    public double ChanceOf(LinkSentence sentence, ClauseTopic topic, ClauseAnswer? answer = null) =>
        StableMath.Logistic(scores[sentence.Place][Columns.IndexOf((topic, answer))]);

    /// <summary>All the sentences, the likeliest first.</summary>
    public List<LinkSentence> Best(ClauseTopic topic, ClauseAnswer? answer = null)
    {
        var column = Columns.IndexOf((topic, answer));
        return [.. text.Sentences.OrderByDescending(sentence => scores[sentence.Place][column])];
    }
}
