namespace Apparat.Sentences;

/// <summary>The learned answers on who chooses the board, each with its chance.</summary>
internal sealed class LearnedClauses
{
    private readonly ClauseModel _model = ClauseModel.Shipped;
    private readonly AnswerFeatures _features;
    private readonly Dictionary<ClauseTopic, double[]> _chances;

    /// <param name="text">The bearing sentences.</param>
    /// <param name="signs">Describes them.</param>
    /// <param name="linked">The chain by the reader of links alone.</param>
    public LearnedClauses(ResolvedText text, ClauseFeatures signs, Chain linked)
    {
        Scores = ClauseScores.Of(text, signs);
        _features = new(Scores, linked);
        _chances = Enum.GetValues<ClauseTopic>()
            .Except([ClauseTopic.Seats])
            .ToDictionary(topic => topic, topic => _model.Answering.Probabilities(_features.Answers(topic)));
    }

    public ClauseScores Scores { get; }

    public double ChanceOf(ClauseTopic topic, ClauseAnswer answer) => _chances[topic][Array.IndexOf(ClauseScores.AnswersOn(topic), answer)];

    /// <summary>The answers on a topic, the likeliest first.</summary>
    public IEnumerable<ClauseAnswer> On(ClauseTopic topic) =>
        ClauseScores.AnswersOn(topic).OrderByDescending(answer => ChanceOf(topic, answer));

    /// <summary>The bodies that an answer may mean, the likeliest first.</summary>
    public IEnumerable<NamedBody> MeantBy(ClauseTopic topic, ClauseAnswer answer) =>
        _features.Bodies(topic, answer).OrderByDescending(body => _model.Naming.Scores(body.Features[0])[0]).Select(body => body.Value);
}
