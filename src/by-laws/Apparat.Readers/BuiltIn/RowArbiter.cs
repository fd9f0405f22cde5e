namespace Apparat.Readers;

/// <summary>Decides between the proposals of all readers, and makes rows of those that win.</summary>
/// <remarks>
/// A proposal that any reader rules out is dropped. The learned reader gives each answer its prior chance, and every other proposal
/// multiplies the weight of its answer by its odds. The heaviest answer wins. It is as sure as its strongest proposal, unless a reader disagrees.
/// </remarks>
internal sealed class RowArbiter(LearnedReader learned, params IWitness[] witnesses)
{
    /// <summary>No reader can be certain that an answer is wrong.</summary>
    private const double LeastPrior = 0.02;

    /// <summary>A row with a chance of 1 counts as sure.</summary>
    public const double AlmostSure = 0.99;

    private readonly Dictionary<RuleQuestion, List<ProposedReading>> _learned = [];
    private readonly Dictionary<RuleQuestion, List<ProposedReading>> _witnessed = [];

    /// <summary>The winning answer, with its rivals.</summary>
    public PageFact this[RuleQuestion question]
    {
        get
        {
            var (priors, others) = (Learned(question), Witnessed(question));
            var value = priors.Concat(others).Select(one => one.Value).MaxBy(Weight);
            var (prior, witness) = (
                priors.Find(one => one.Value == value),
                others.Where(one => one.Value == value).MaxBy(one => one.Chance)
            );
            var winner = prior is null || witness?.Chance > ProposedReading.Even ? witness! : prior;
            return WithDissent(FactOf(winner, priors[0]), others.FindAll(one => one.Value != value), priors[0].Sentence);

            double Weight(CanonicalAnswer answer) =>
                others
                    .Where(one => one.Value == answer)
                    .Aggregate(LeastPrior + (priors.Find(one => one.Value == answer)?.Chance ?? 0), (weight, one) =>
                        weight * one.Chance / (1 - one.Chance)
                    );
        }
    }

    /// <summary>The learned reader's proposals that nobody has ruled out, the likeliest first. Silence is always among them.</summary>
    public List<ProposedReading> Learned(RuleQuestion question) =>
        _learned.TryGetValue(question, out var known)
            ? known
            : _learned[question] = [
                .. learned.On(question).Where(Stands).Append(new(question, PageAnswer.Silence, 0)).DistinctBy(one => one.Value),
            ];

    public bool Stands(ProposedReading proposal) => !Array.Exists(witnesses, reader => reader.RulesOut(proposal));

    /// <summary>The rows of the answers on a page, each with its chance. Figures are then read in their sentences.</summary>
    public IEnumerable<Row> RowsOf(RulesPage page, AnswerRows rows) =>
        from fact in page.Facts
        let own = rows.WithoutFigures(fact.Question, fact.Answer, fact.Certainty).Select(row => row with { Chance = ChanceOf(fact, page) })
        let details = Witnessed(fact.Question).Where(one => one.Value == fact.Answer.Value).SelectMany(one => one.Details)
        from row in Unite(own, details.DistinctBy(row => row.Key))
        select row;

    /// <summary>A row of the chain replaces another, unless that is given or was read in the same sentence. One sentence has one appeal.</summary>
    public static IEnumerable<Row> WithChain(List<Row> answered, List<Row> chain)
    {
        var heard = chain.FindAll(own =>
            !answered.Exists(row =>
                row.Key == own.Key && (row.IsGiven || (row is PowerRow && own.Sources is [var only] && row.Sources.Contains(only)))
            )
        );
        var replaced = heard.Select(row => row.Key).ToHashSet();
        return answered.Where(row => row is RuleRow || !(replaced.Contains(row.Key) || IsOtherAppeal(row))).Concat(heard);

        bool IsOtherAppeal(Row row) =>
            row is PowerRow { Id: RuleIds.Appeal, IsGiven: false }
            && chain.Exists(own => own.Id == row.Id && own.Key != row.Key && own.Sources.SequenceEqual(row.Sources));
    }

    /// <summary>Where several readers have a row with one key, the first of them is heard. A power and its majority share a key.</summary>
    public static List<Row> Unite(params IEnumerable<Row>[] byReader)
    {
        var (rows, taken) = (new List<Row>(), new HashSet<(RuleKey, bool)>());
        foreach (var own in byReader)
        {
            var added = own.Where(row => !taken.Contains((row.Key, row is RuleRow))).ToList();
            taken.UnionWith(added.Select(row => (row.Key, row is RuleRow)));
            rows.AddRange(added);
        }
        return rows;
    }

    private List<ProposedReading> Witnessed(RuleQuestion question)
    {
        if (_witnessed.TryGetValue(question, out var known))
            return known;
        var proposed = witnesses.SelectMany(reader => reader.Propose(Learned(question)[0], this)).ToList();
        var corrected =
            from proposal in proposed.Prepend(learned.On(question)[0] with { Chance = ProposedReading.Outright })
            from reader in witnesses
            where reader.RulesOut(proposal)
            select reader.Correct(proposal, this);
        return _witnessed[question] = [.. proposed.Concat(corrected.OfType<ProposedReading>()).Where(Stands)];
    }

    private PageFact FactOf(ProposedReading winner, ProposedReading likeliest)
    {
        var question = winner.Question;
        var read = new PageFact(question, likeliest.Answer, likeliest.Certainty)
        {
            Trust = likeliest.Trust,
            Others = [.. Learned(question).Skip(1).Where(one => one.Chance > 0).Select(one => one.Answer)],
            Passages = PassageIndex.FirstApart(likeliest.Answer.Passages.Concat(learned.SentencesOn(question))),
        };
        return winner == likeliest
            ? read
            : read.Instead(winner.Answer, winner.Certainty) with
            {
                Trust = winner.Trust,
                IsCorrected = winner.LeavesNothingToAsk,
            };
    }

    // Silence is never sure while any reader finds the rule. Nor is a power while a reader gives it to others.
    private static PageFact WithDissent(PageFact fact, List<ProposedReading> dissent, Passage? corrected)
    {
        var (value, rivals) = (fact.Answer.Value, dissent.FindAll(one => !one.Value.IsSilent));
        fact = fact with
        {
            Others =
            [
                .. rivals.Select(one => one.Answer).ExceptBy(fact.Others.Select(other => other.Value), one => one.Value),
                .. fact.Others,
            ],
        };
        if (
            value.IsSilent
            && rivals is [_, ..]
            && (fact.Trust == Trust.Sure || (fact.IsCorrected && rivals.Exists(one => one.Sentence != corrected)))
        )
            return fact with
            {
                IsCorrected = false,
                Certainty = Certainty.PleaseCheck,
                Trust = Trust.Guess,
                Passages = PassageIndex.FirstApart(rivals[0].Answer.Passages.Take(1).Concat(fact.Passages)),
            };
        var gist = AnswerParser.Gist(fact.Question, value);
        return rivals.Exists(one => one.Gist != gist && !AnswerParser.RolesIn(one.Value).Any(value.Names))
            ? fact with
            {
                Trust = Trust.Guess,
            }
            : fact;
    }

    // The reader of loopholes is a second witness to the powers that it knows.
    private static double ChanceOf(PageFact fact, RulesPage page)
    {
        if (fact.Trust == Trust.Sure)
            return fact.Question is BoardSize ? Math.Min(fact.Chances.Exactly, AlmostSure) : 1;
        var witness = page.Loopholes.FirstOrDefault(one => LoopholeQuestionPicker.FactOn(page, one)?.Question == fact.Question);
        if (witness is not null && LoopholeQuestionPicker.IsFarFetched(page, witness))
            return 0;
        var isWitnessed = witness is not null && LoopholeQuestionPicker.GivesThePower(fact.Answer.Value);
        return Math.Min(isWitnessed ? LoopholeQuestionPicker.Pool(page, witness!) : fact.Chances.Roughly, AlmostSure);
    }
}
