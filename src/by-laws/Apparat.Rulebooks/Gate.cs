namespace Apparat.Rulebooks;

/// <summary>
/// Decides what a guess may declare, for every command. A plain rule gives a count, a date and a no. Any other guess is only quoted.
/// A yes takes a rule that a person or a language model gave.
/// </summary>
internal static class Gate
{
    private const int WordsOfASimpleRule = 30;

    /// <summary>As questions on guessed rules, these lint rules were seldom right and less often of use.</summary>
    private static readonly HashSet<string> OnlyFromGivenRules =
    [
        "CAP006",
        "CAP009",
        "CAP017",
        "TEN005",
        "MTG005",
        "BAL003",
        "GAP001",
        "GAP005",
        "GAP006",
        "GAP007",
    ];

    /// <summary>A rule as it may enter a rulebook. One that is not plain loses its figure, so no command can count by it.</summary>
    public static RuleRow Admit(RuleRow rule)
    {
        rule = rule.DraftNotice is { } notice ? rule with { DraftNotice = Admit(notice) } : rule;
        if (rule.IsGiven || rule.Candidates.IsEmpty)
            return rule with { Candidates = [] };
        return rule with
        {
            Readings = [],
            Times = [],
            Rivals = [],
            Unread = [],
            Certainty = Certainty.PleaseCheck,
            Chance = Math.Min(rule.Chance, Row.UsualChance),
            Sources = [.. rule.Sources.Union(rule.Candidates.SelectMany(candidate => candidate.Sources))],
        };
    }

    /// <summary>A majority in a list of decisions. A guess of no known subject, or for a rare decision from a long sentence, is only quoted until it is chosen.</summary>
    public static RuleRow Listed(RuleRow rule)
    {
        var isRare = rule is { IsInherited: false, Id: not (RuleIds.Ordinary or RuleIds.Amend) };
        var hasNoSubject = rule.Id.StartsWith(RuleIds.OfClause, StringComparison.Ordinal);
        return rule.HasFigure && (hasNoSubject || (isRare && IsLong(rule.Sources.Select(source => source.Quote))))
            ? Admit(rule with { Candidates = [rule] })
            : rule;
    }

    /// <summary>Whether the sentences of a rule have room for more than a guess takes from them.</summary>
    public static bool IsLong(IEnumerable<string> sentences) => sentences.Sum(sentence => sentence.Split(' ').Length) > WordsOfASimpleRule;

    /// <summary>Whether "yes", "carried" or "in time" may follow from a rule.</summary>
    public static bool MayAffirm(Certainty certainty) => certainty >= Certainty.ReadByModel;

    /// <summary>Whether a review may ask about a weak point of some lint rule, where that rests on a guess.</summary>
    public static bool MayAsk(string lintRule) => !OnlyFromGivenRules.Contains(lintRule);

    /// <summary>A count as people are shown it. By a guess nothing is carried or quorate, nobody is elected, and no minute is drafted.</summary>
    /// <param name="count">What the figures give.</param>
    /// <param name="rules">Those that it was counted by.</param>
    public static CountView Declare(CountView count, params RuleRow[] rules)
    {
        var guessed = rules.Where(rule => !MayAffirm(rule.Certainty)).Select(NameOf).ToList();
        if (guessed is [])
            return count;
        if (count is { Verdict: not (CountVerdict.Carried or CountVerdict.Elected or CountVerdict.Quorate), Elected: [] })
            return count with { Minutes = "", Undeclared = count };

        var enough = (count, rules[0].Part) switch
        {
            ({ Elected: [_, ..] names }, _) => $"{Writing.List(names)} {(names.Length == 1 ? "has" : "have")} enough votes",
            ({ Verdict: CountVerdict.Quorate }, _) => "Enough are present",
            (_, MeetingRuleKind.Request) => "Enough have signed",
            _ => "The votes are enough",
        };
        var isTied = count.Verdict == CountVerdict.Tied;
        var figures = isTied ? $" {Writing.List(count.Level)} are tied." : count.Margin;
        return count with
        {
            Verdict = isTied ? CountVerdict.Tied : CountVerdict.Open,
            Text = $"{enough}, as Apparat reads the rules.{figures} For a result, confirm {Writing.List(guessed)}.",
            Elected = [],
            Minutes = "",
            Undeclared = count,
        };
    }

    private static string NameOf(RuleRow rule) =>
        rule.Part switch
        {
            MeetingRuleKind.Quorum => "the quorum",
            MeetingRuleKind.Request => "the rule on requests",
            _ => "the majority",
        };
}
