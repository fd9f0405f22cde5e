using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>What the words of a motion are about, and so which rule may count it.</summary>
internal sealed class MotionSubject(string title, string? wording = null)
{
    private const string Rules =
        @"\b(rules?|bye?[- ]?laws?|constitution\w*|articles?|clauses?|sections?(?= ([0-9]|[ivx]+\b|[a-z]\b))|statutes?|charter)\b";
    private const string Changing =
        @"\b(amend|chang|alter|replac|repeal|delet|insert|add(ed|ing)?\b|strik|struck|revis|adopt|remov|updat|substitut|read\b|new\b)";
    private const string SetByRules = @"\b(quorum|terms? of office|term limits?|notice period|period of notice)\b";
    private const string Reviewing =
        @"^(?!.*\b(review|consider|study|examine|draft|propose)\b[^:]*\b(and|to|possible) (propose|recommend|report|suggest|changes))";
    private const string Offices = ItemReader.Offices;
    private const string OtherRules = @"\b(house|standing|ground|the (?!club|society|association)\w+) rules";
    private const string Ending = @"(remov|terminat|revok|end(s|ed|ing)?\b)";
    private const string PuttingOff = @"\b(refer|postpon|defer)";

    // A motion is of the first kind for which it has all the signs. One that is not plain may be an ordinary motion all the same.
    private static readonly (string Decision, bool IsPlain, string[] Signs)[] Kinds =
    [
        (RuleIds.Amend, true, [@"^((constitutional|bye?[- ]?laws?) )?amendment( (no\.? ?|#|\()?([0-9]+|[ivx]+|[a-z])\)?)?:"]),
        (RuleIds.Amend, true, [Rules, @"\b(amend|repeal)", Reviewing, $"^(?!.*({OtherRules}|{PuttingOff}))"]),
        (RuleIds.Amend, true, [@"\b(bye?[- ]?laws?|constitution)\b", Changing, Reviewing, $"^(?!.*{PuttingOff})"]),
        (RuleIds.Amend, false, [Rules, Changing, Reviewing]),
        (RuleIds.Amend, false, [SetByRules, @"\b(reduc|rais|lower|increas|chang|extend|shorten|abolish|set\b)"]),
        (RuleIds.Dissolve, true, [@"\b(dissol|w(i|ou)nd(ing)?[- ]up)", @"^(?!.*(committee|working group))"]),
        (RuleIds.Expel, true, [@"\b(expel|expuls)"]),
        (
            RuleIds.Remove,
            true,
            [
                @"\b(remov|dismiss|recall|impeach)\w* (the |a |our )?(?-i:\p{Lu})|\bfrom office",
                @"\b(remov|dismiss|recall|impeach)",
                $"(?!(?<=the )office\\b){Offices}",
            ]
        ),
        (RuleIds.Remove, false, [@"\b(remov|dismiss|recall|impeach|no confidence)", Offices]),
    ];

    // Words that do not show a kind, but leave it possible.
    private static readonly (string Decision, string Sign)[] Hints =
    [
        (RuleIds.Amend, $@"{Rules}|{SetByRules}|\b(amend|renam|name (of|to)\b)|^(?=.*{Offices}).*\b(seats|number of|size|enlarg)"),
        (RuleIds.Dissolve, @"\b(dissol|disband|liquidat|merg|clos(e|ed|ing) (down|the)|be closed)"),
        (RuleIds.Expel, $@"\b(suspen|ban(ned)?\b|exclu[ds]|str(ike|uck)\b.*\boff\b|{Ending}.*\bmember|membership\b.*\b{Ending})"),
        (RuleIds.Remove, $@"\b(remov|dismiss|oust|sack)|^(?=.*({Offices}|.\b(?-i:\p{{Lu}}))).*\breplac"),
        (RuleIds.Elect, @"\b(elect|nominat|appoint)"),
    ];

    // A motion and a rule may name one subject in different words.
    private static readonly string[] Subjects =
    [
        @"[$£€]|\b(spend|expend|purchas|buy\b)",
        @"\b(borrow|loans?\b|debt|mortgag)",
        @"\b(sell|sold|sale)",
        @"\b(dues|fees?|subscriptions?)\b",
        @"\b(special|extraordinary) resolution",
    ];

    // Any rule on votes may have these, so they show no subject.
    private static readonly HashSet<string> OfProcedure = StemsOf(
        "that this with from have been their other such than each shall must will under clause article section require need member membership "
            + "meeting general annual special vote majority third quarter present board director committee motion resolution approve approval "
            + "club society association corporation organization organisation change"
    );

    // "Remove the Treasurer under rule 6" changes no rule.
    private readonly string _words = Regex.Replace(
        $"{title} {wording}".TrimEnd(' ', '.'),
        $@"\b(under|pursuant to|accordance with|per|required by) (the (\w+ )?)?{Rules}|\bas (amended$|(the )?{Rules} (require|provide))",
        "",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Regex.InfiniteMatchTimeout
    );

    /// <summary>The special decision that the words point to; null for an ordinary motion.</summary>
    public string? Decision => Kind.Decision;

    public bool IsOfChair => Has(@"(?<!vice[- ])\b(chair|president)");

    private (string? Decision, bool IsPlain, string[] Signs) Kind => Array.Find(Kinds, kind => kind.Signs.All(Has));

    /// <summary>"Motion 3" could be anything.</summary>
    public bool NamesNoSubject => Has(@"^((special|extraordinary) )?(motion|proposal|resolution)\W*\w{0,3}\W*$");

    /// <summary>Whether the words leave it possible that this is the rule for it.</summary>
    public bool MayFallUnder(RuleView rule) =>
        rule.Id == RuleIds.Ordinary ? !Kind.IsPlain
        : NamesNoSubject && rule.Id == RuleIds.Amend ? rule.Readings is not []
        : RuleIds.UsualDecisions.Any(known => rule.Id.StartsWith(known, StringComparison.Ordinal))
            ? MayBe(rule.Id) || SharesSubjectWith(WordsOf(rule))
        : SharesWordWith(WordsOf(rule)) || SharesSubjectWith(WordsOf(rule));

    /// <summary>Whether the words leave it possible that a sentence of the by-laws applies to it.</summary>
    public bool MayFallUnder(Excerpt sentence) => SharesWordWith(sentence.Quote) || SharesSubjectWith(sentence.Quote);

    /// <summary>Whether the words leave it possible that it is one of the usual decisions, such as an amendment.</summary>
    public bool MayBe(string decision) =>
        (NamesNoSubject && decision == RuleIds.Amend)
        || Array.Exists(Hints, hint => decision.StartsWith(hint.Decision, StringComparison.Ordinal) && Has(hint.Sign));

    private static HashSet<string> StemsOf(string text) =>
        [.. WordScanner.Words(text.ToLowerInvariant()).Where(word => word.Length > 3 && char.IsLetter(word[0])).Select(Stemmer.Stem)];

    private static string WordsOf(RuleView rule) => string.Join(' ', rule.Clauses.Select(clause => clause.Quote).Prepend(rule.Title));

    private bool SharesWordWith(string clause) => StemsOf(_words).Intersect(StemsOf(clause)).Except(OfProcedure).Any();

    private bool SharesSubjectWith(string clause) =>
        Array.Exists(Subjects, subject => Has(subject) && ItemReader.Match(clause, subject).Success);

    private bool Has(string sign) => ItemReader.Match(_words, sign).Success;
}
