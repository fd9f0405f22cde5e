namespace Apparat.Sentences;

/// <summary>What speaks for each answer on a topic, and for each body that the answer may mean.</summary>
/// <param name="scores">What the sentences say one by one.</param>
/// <param name="linked">The chain by the reader of links alone.</param>
internal sealed class AnswerFeatures(ClauseScores scores, Chain linked)
{
    private const int MostSentences = 4;

    // For each column, the root of the chance of its best sentence. The root lets a faint sign count.
    private readonly double[] _best =
    [
        .. ClauseScores.Columns.Select(column =>
            Math.Sqrt(scores.Best(column.Topic, column.Answer).Take(1).Sum(one => scores.ChanceOf(one, column.Topic, column.Answer)))
        ),
    ];

    private readonly HashSet<uint> _words =
    [
        .. scores.Text.Sentences.SelectMany(sentence => sentence.Words, (_, word) => Features.Key(word.Symbol)),
    ];

    private readonly Dictionary<Sign, int> _signs = Enum.GetValues<Sign>()
        .ToDictionary(sign => sign, sign => scores.Text.Sentences.Count(sentence => sentence.Has(sign)));

    // The more of the sentences have given a row, the more the links count.
    private readonly double _read =
        linked.Book.Rows.Where(row => row is SeatRow or PowerRow).SelectMany(row => row.Sources).Distinct().Count()
        / (scores.Text.Sentences.Count + 1.0);

    private HashSet<string> Links =>
        field ??= [
            $"ends {linked.Ends}",
            .. linked.Board.Links.Select(link => $"{linked.Book.RoleOf(link.From)} {link.Kind} {link.Group?.IsCounted}"),
            .. linked.Book.Rows.OfType<UnreadRow>().Select(unread => $"unread {unread.Kind}"),
            .. linked
                .Book.Rows.Where(row => BodyIds.IsMain(row.Key.Body) && row is PowerRow or SeatRow or FirstPeriodRow)
                .Select(row => $"{row.Key}"),
        ];

    private double OpenBallot =>
        scores
            .Best(ClauseTopic.Candidates)
            .Where(sentence => sentence.OpensBallot)
            .Select(sentence => Math.Sqrt(scores.ChanceOf(sentence, ClauseTopic.Candidates)))
            .FirstOrDefault();

    private double Nominators => _best[ClauseScores.Columns.IndexOf((ClauseTopic.NominatorBy, null))];

    public List<ModelCandidate<ClauseAnswer>> Answers(ClauseTopic topic) =>
        [.. ClauseScores.AnswersOn(topic).Select(answer => new ModelCandidate<ClauseAnswer>(answer, SignsOf(topic, answer)))];

    /// <summary>Those that the best sentences for an answer name.</summary>
    public List<ModelCandidate<NamedBody>> Bodies(ClauseTopic topic, ClauseAnswer answer)
    {
        var best = scores.Best(topic, answer).Take(MostSentences).ToList();
        var bodies = best.SelectMany(sentence => sentence.Mentions).Where(mention => mention.Name is not null).Bodies();
        return
        [
            .. bodies
                .Where(body =>
                    body != scores.Text.Members && (body.Head.Is(WordClass.Somebody) || body.HasOutsideName || body.Name.HasCapitals)
                )
                .Select(body => new ModelCandidate<NamedBody>(body, SignsOf(body, topic, best))),
        ];
    }

    private Features SignsOf(ClauseTopic topic, ClauseAnswer answer)
    {
        var (own, best) = ($"{topic} {answer}", scores.Best(topic).Take(MostSentences).ToList());
        var signs = new Features().Add(own, 1);
        foreach (var (at, column) in ClauseScores.Columns.Index())
            signs.Add(own, [(uint)at], _best[at] * (column.Topic == topic ? 1.5 : 1));
        if (answer != ClauseAnswer.Silent)
        {
            signs.Add("its best sentence", 2 * _best[ClauseScores.Columns.IndexOf((topic, answer))]);
            foreach (var (rank, sentence) in best.Index())
                signs.Add($"{topic} sentence {rank}", 2 * Math.Sqrt(scores.ChanceOf(sentence, topic, answer)));
        }
        if (topic == ClauseTopic.Candidates)
            signs.Add($"{own} way onto the ballot", 3 * OpenBallot).Add($"{own} nominators alone", 3 * Nominators * (1 - OpenBallot));
        foreach (var (sign, count) in _signs)
            signs.Add($"{own} sign", [(uint)sign], 0.2 * StableMath.Log(1 + count));
        return signs
            .Add($"{own} link", Links, 0.15)
            .Add($"{own} link as far as read", Links, 2 * _read * _read)
            .AddBag($"{own} word", _words, 2.5);
    }

    private Features SignsOf(NamedBody body, ClauseTopic topic, List<LinkSentence> best)
    {
        var signs = new Features()
            .Add($"{topic} sort", [ClauseFeatures.SortOf(body, scores.Text), $"capitals {body.Name.HasCapitals}", $"acts {body.Acts}"], 1)
            .Add($"{topic} word", body.Name.Words, 0.7);
        foreach (var (rank, sentence) in best.Index().Where(one => one.Item.Mentions.Bodies().Contains(body)))
        {
            var deeds = sentence.Statements.Where(one => one.Actors.Contains(body)).Select(one => $"does {one.Act}");
            var fates = sentence.Statements.Where(one => one.Patients.Bodies().Contains(body)).Select(one => $"undergoes {one.Act}");
            var start = sentence.Mentions.First(mention => mention.Body == body).Start;
            var before = Array.FindLast(sentence.Words, word => word.Start < start)?.Symbol;
            signs.Add($"{topic} part", deeds.Union(fates).Concat(["named", $"after {before}"]), 1.5 / (rank + 1));
        }
        return signs;
    }
}
