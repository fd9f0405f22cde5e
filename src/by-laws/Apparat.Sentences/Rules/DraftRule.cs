namespace Apparat.Sentences;

/// <summary>A condition on a rule as a scenario writes it, and the body it names.</summary>
internal sealed record DraftCondition(ConditionKinds Kind, string Text, KnownBody? Body = null)
{
    /// <summary>Where a document does not define the term, the law behind it does.</summary>
    public static readonly DraftCondition SpecialResolution = new(ConditionKinds.Majority, "by special resolution");

    public static DraftCondition ConsentOf(KnownBody body) => new(ConditionKinds.Consent, $"with the consent of {body.Name}", body);

    public static DraftCondition From(KnownBody pool) => new(ConditionKinds.Pool, $"from {pool.Name}", pool);

    public static DraftCondition UntilNext(KnownBody meeting) => new(ConditionKinds.Until, $"until next {meeting.Name}", meeting);

    public static DraftCondition PetitionOf(Token[] amount, KnownBody body) =>
        new(ConditionKinds.Petition, $"on petition of {DraftRule.Portion(amount, body)}", body);
}

/// <summary>A form with its roles filled.</summary>
internal sealed record DraftRule(RuleTemplate Form, KnownBody? Actor, KnownBody? Target = null, string Detail = "")
{
    public ImmutableList<DraftCondition> Tails { get; private init; } = [];

    /// <summary>A condition in the document's own words, for which the language has none.</summary>
    public string? Proviso { get; init; }

    /// <summary>What a cap says that people share.</summary>
    public string? Attribute { get; init; }

    /// <summary>How many seats the sentence gives the actor to fill, if it says.</summary>
    public int? Seats { get; init; }

    public DraftRule Bare => this with { Tails = [], Proviso = null };

    /// <summary>The rule without the document's own words. A special resolution counts as three quarters, as it does in a scenario under no law.</summary>
    public DraftRule Canonical =>
        this with
        {
            Proviso = null,
            Tails = Tails.ConvertAll(t => t == DraftCondition.SpecialResolution ? t with { Text = "by three quarters" } : t),
        };

    public string Head => Bare.Write([Target]);
    public IEnumerable<KnownBody> Bodies => Tails.Select(t => t.Body).Append(Actor).Append(Target).OfType<KnownBody>();

    /// <summary>So many of a body, as in "one third of Board" and "3 Directors".</summary>
    public static string Portion(Token[] amount, KnownBody body) =>
        amount.Find(Token.Number, Token.Share, "majority") is { Symbol: Token.Number } number
            ? Portion(number.Value, body)
            : $"{ScenarioPhraseWriter.Amount(amount)} of {body.Name}";

    public static string Portion(int number, KnownBody body) =>
        $"{ScenarioPhraseWriter.Whole(number)} {(number == 1 ? body.Each ?? body.Name : body.Each is null || Inflection.IsPlural(body.Name) ? body.Name : Inflection.Plural(body.Each))}";

    /// <summary>The sentences for some rules. Rules that differ only in their target share one.</summary>
    public static ImmutableArray<string> Write(IEnumerable<DraftRule> rules) =>
        [
            .. rules
                .GroupBy(r => r.Write(r.Form.ListsTargets ? [] : [r.Target]))
                .Select(g => g.First().Write([.. g.Select(r => r.Target).Distinct()])),
        ];

    public DraftRule With(ConditionKinds kind, string text) => With(new DraftCondition(kind, text));

    public DraftRule With(DraftCondition tail) => Tails.Exists(t => t.Kind == tail.Kind) ? this : this with { Tails = Tails.Add(tail) };

    /// <summary>One rule that says what both say; null if they disagree.</summary>
    public DraftRule? Merge(DraftRule other) =>
        other.Tails.Exists(o => Tails.Exists(t => t.Kind == o.Kind && t != o))
            ? null
            : other.Tails.Aggregate(
                this with
                {
                    Form = other.Form == RuleTemplate.Elects ? RuleTemplate.Elects : Form,
                    Proviso = Proviso ?? other.Proviso,
                    Seats = Seats ?? other.Seats,
                },
                (rule, tail) => rule.With(tail)
            );

    private string Write(KnownBody?[] targets)
    {
        var (words, subject) = (new List<string>(), "");
        foreach (var word in Form.Template.Split(' '))
        {
            var role = word.Split(':') switch
            {
                ["A"] => Actor!.Name,
                ["D"] => Detail,
                ["T"] => string.Join(", ", targets.Select(t => t!.Name)),
                [var which, "T"] => string.Join(", ", targets.Select(t => OneOf(t!, which))),
                _ => null,
            };
            subject =
                word == "D"
                    ? Detail.Split(" of ", 2)[char.IsAsciiDigit(Detail.FirstOrDefault()) && !Detail.Contains('%') ? 0 : ^1]
                    : role ?? subject;
            words.Add(
                role
                    ?? (
                        word.Split('/') is [var one, var many] ? (Inflection.IsPlural(subject) || subject.Contains(',') ? many : one) : word
                    )
            );
        }
        var tails = Tails.OrderBy(t => t.Kind).Select(t => t.Text).Append(Proviso).OfType<string>();
        return string.Join(' ', words.Where(w => w.Length > 0))
            + string.Concat(
                tails.Select((t, i) => (i == 0 && t.Split(' ')[0] is "by" or "from" or "with" or "until" or "for" or "in" ? " " : ", ") + t)
            );
    }

    private static string OneOf(KnownBody body, string which) =>
        body.Each is null ? body.Name
        : which == "a" ? ScenarioPhraseWriter.WithArticle(body.Each)
        : $"{which} {body.Each}";
}
