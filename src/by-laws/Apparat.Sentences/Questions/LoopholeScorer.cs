namespace Apparat.Sentences;

/// <summary>A kind of sentence that can keep those who govern in office. <c>corpus/loopholes.md</c> of the trainer defines each.</summary>
internal enum Loophole
{
    Postponing,
    Extending,
    Staying,
    Unlimited,
    Founder,
    Share,
    Adviser,
    Appointing,
    Successor,
    Purging,
    Removing,
    Deciding,
    Veto,
    Interpreting,
    Rulemaking,
    Provisional,
    Amending,
    Gatekeeping,
    Advisory,
    Criteria,
    Admitting,
    Standing,
    Suspending,
    Expelling,
    Appealing,
    Newcomers,
    Nominators,
    Vetting,
    Running,
    Procedure,
    Calling,
    Handful,
    Blocking,
}

/// <summary>How far a document seems to have a loophole.</summary>
/// <param name="Kind">The loophole.</param>
/// <param name="Sentences">The sentences that may open it, by index and the likeliest first.</param>
/// <param name="Probability">That of the first.</param>
/// <param name="Gravity">How often it is the worst weak point of a document that has it.</param>
internal sealed record LoopholeReading(Loophole Kind, ImmutableArray<int> Sentences, double Probability, double Gravity)
{
    /// <summary>The gravity of a point that many by-laws have, and that is seldom their worst.</summary>
    public const double Slight = 0.1;

    /// <summary>The chance that it is the worst weak point of this document.</summary>
    public double Weight => Probability * Gravity;
}

/// <summary>Scores every sentence for each loophole, by the signs of <see cref="SentenceFeatures"/> and a few more.</summary>
internal static class LoopholeScorer
{
    private const int MostSentences = 3;
    private const int MostWords = 160;
    private const int DeniedWords = 8;

    /// <summary>A further sentence is quoted if it has this share of the probability of the first.</summary>
    private const double NearlyAsLikely = 0.55;

    // Most loopholes are rare, so what is learned of one word must hold for the others of its line.
    private static readonly string[] Synonyms =
    [
        "postpone defer delay reschedule cancel omit dispense",
        "extend extension prolong lengthen renew",
        "life lifetime permanent indefinite perpetuity perpetual unlimited",
        "resign resignation death graduate retire step",
        "founder cofounder developer declarant incorporator",
        "veto overrule override overturn",
        "discretion sole deem judgment judgement fit opinion",
        "final binding conclusive ultimate",
        "decide determine establish prescribe set define fix specify designate",
        "emergency urgent urgency",
        "power authority behalf exercise",
        "eligible eligibility qualify qualification criterion criteria requirement condition",
        "refuse reject deny decline disqualify",
        "screen vet interview shortlist review recommend recommendation",
        "count tally teller scrutineer returning inspector conduct oversee administer supervise",
        "procedure manner method process regulation policy rule",
        "outgoing current incumbent existing sitting previous",
        "successor incoming next new",
        "additional further create increase coopt add",
        "standing status privilege right inactive active",
        "suspend suspension probation bar",
        "interpret interpretation meaning dispute construe",
        "waive waiver exception",
        "advisory adviser advisor sponsor faculty coach",
        "before prior first pending until",
    ];

    private static readonly Dictionary<string, string> Cues = (
        from line in Synonyms
        let words = line.Split(' ')
        from word in words.Union(words.Select(Stemmer.Stem))
        select (Word: word, Cue: words[0])
    )
        .DistinctBy(one => one.Word)
        .ToDictionary();

    public static ImmutableArray<Loophole> All { get; } = [.. Enum.GetValues<Loophole>()];

    /// <summary>Its name in labels, in scenarios and in the key of its question.</summary>
    public static string Id(this Loophole kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Adds to the signs of a sentence its words before names became roles, their synonyms, and which of these are denied.</summary>
    public static Features AddSigns(Features signs, SentenceTerms passage, Token[] tokens)
    {
        var words = tokens.Take(MostWords).Select(token => token.Symbol).ToList();
        var cues = words.Concat(passage.Whole.Select(t => t.Word)).Select(Cues.GetValueOrDefault).OfType<string>().Distinct().ToList();
        var others = passage.Classes.Concat(cues).Concat(passage.Whole.Has("may") ? ["may"] : []);
        var denied = words.SkipWhile(word => word is not ("no" or "not" or "nor" or "never")).Take(DeniedWords);
        return signs
            .Add("denied", denied.Select(Cues.GetValueOrDefault).OfType<string>().Distinct(), 0.6)
            .AddBag("plain word", words, 1.4)
            .AddBag("synonym", cues, 1.4)
            .AddBag("synonym with", cues.SelectMany(_ => others, (cue, other) => $"{cue} {other}"), 1.2);
    }

    /// <summary>One reading for each of <see cref="All"/>, from the scores of each sentence.</summary>
    public static ImmutableArray<LoopholeReading> Read(IReadOnlyList<double[]> scores, IReadOnlyList<double> gravities) =>
        [
            .. from kind in All
            let best = scores
                .Index()
                .OrderByDescending(s => s.Item[(int)kind])
                .Take(MostSentences)
                .Select(s => (s.Index, Probability: ProbabilityOf(s.Item[(int)kind])))
                .ToList()
            let probability = best.FirstOrDefault().Probability
            select new LoopholeReading(
                kind,
                [.. best.Where(s => s.Probability >= NearlyAsLikely * probability).Select(s => s.Index)],
                probability,
                gravities[(int)kind]
            ),
        ];

    // Training favours the few marked sentences. In cross-validation, this line turns a score into the share that is right.
    private static double ProbabilityOf(double score) => StableMath.Logistic((0.8 * score) - 0.8);
}
