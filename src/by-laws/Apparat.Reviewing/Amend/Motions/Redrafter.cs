using System.Text.RegularExpressions;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// Turns the fix for one concern into changes of the document's own words. It changes as few words as it can, and gives up where it cannot
/// tell which words must go: no motion is better than one that leaves a contradiction or drops a safeguard.
/// </summary>
internal sealed partial class Redrafter(
    ReviewContext rules,
    AmendableDocument text,
    DocumentTermTranslator names,
    Point point,
    ProposedFix fix
)
{
    private readonly MotionEdits _edits = new(text);
    private readonly InsertionPlaceFinder _parts = new(text, rules[point.Body].Name, rules.AreMembers(point.Body));
    private readonly string _words = Writing.Capital(names.Say(fix.Words));

    private static readonly TokenPattern KindOfOfficial = new(
        "motion/kind-of-official",
        "remove the custodian trustees",
        "remove|dismiss !elected|other|individual|fellow|sitting|serving|trustee|director|officer kind=.. trustee|director|officer"
    );

    [GeneratedRegex(
        @"^The (?<who>[^.]+?) may (?<deed>(remove|expel|suspend|recall) [^.]+?) only ",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex MayOnly { get; }

    // Beside the old words, "may only" would give the power afresh.
    private string AsRestraint => MayOnly.Replace(_words, "Any power of the ${who} to ${deed} may be used only ");

    /// <summary>The fix as the new words state it. Where only a share is replaced, it stays a share of the same people.</summary>
    public ProposedFix Fix
    {
        get => field ?? fix;
        private set;
    }

    /// <summary>Why there are no changes, and what to draft if only the old words stand in the way.</summary>
    public string Obstacle
    {
        get =>
            field
            ?? $"The clause says more than this one rule, and Apparat cannot tell which of its words must go. Redraft it to provide: “{_words}”";
        private set;
    }

    /// <summary>The changes; null if the fix cannot safely be put into this document's words.</summary>
    public MotionEdits? Draft()
    {
        var replacing = fix.Changes.Where(c => c.Replaces is { } old && rules.Clause(old).DefaultOf is null).ToList();
        var isDone =
            FitsTheBodies()
            && LeavesTheFloorOpen()
            && (replacing.Count == 0 ? TryAdd(fix.Changes.Select(c => c.Rule)) : replacing.TrueForAll(c => TryChange(c.Replaces!, c.Rule)));
        return isDone && CanBePassed() ? _edits : null;
    }

    private bool Refuse(string obstacle)
    {
        Obstacle = obstacle;
        return false;
    }

    private bool FitsTheBodies()
    {
        var named = rules.Charter.Charter.Organs.Where(o => Has(fix.Words, o.NameInText)).ToList();
        if (named.Find(o => !rules.AreMembers(o.Id) && !names.Knows(o)) is { } unknown)
            return Refuse($"A motion must use the document's own names, and Apparat did not find “{unknown.NameInText}” in it.");
        return !Has(fix.Words, "meeting")
            || !named.Exists(o => rules.AreMembers(o.Id))
            || text.Sentences.Exists(text.IsOnMembersMeeting)
            || Refuse("The usual fix needs a meeting of the members, and Apparat found none in the document.");
    }

    private CitedSentence? Authority => text.Sentences.Find(s => text.Says(s, StepPhrase.RulesOfOrder));

    private bool LeavesTheFloorOpen() =>
        !fix.Changes.Any(c => c.Rule is NominateTogether)
        || Authority is not { } authority
        || Refuse(
            $"{Writing.Capital(text.Refer(authority))} adopts rules of order. They may let one member nominate from the floor, and the usual fix would ask for more."
        );

    private bool CanBePassed() => MotionObstacles.To(_edits, text, rules.Source) is not { } obstacle || Withhold(obstacle);

    private bool Withhold(string reason) => Refuse($"{reason} The rule to draft is: “{_words}”");

    private bool Clears(Rule rule, List<CitedSentence> amended) =>
        IsClear(ContradictionRemover.Clear(rule, text, _edits, amended, fix.Words));

    private bool IsOnlyQuorum(Quorum quorum, List<CitedSentence> own) =>
        IsClear(ContradictionRemover.OnQuorum(text, rules.AreMembers(quorum.Body), own));

    private bool IsClear(CitedSentence? left) =>
        left is null
        || Refuse(
            $"The usual fix might contradict {text.Refer(left)}: “{QuantityWording.Opening(left.Text)}” A motion must say what becomes of those words, and provide: “{_words}”"
        );

    private List<CitedSentence> SentencesOf(string provision) => [.. rules.Document.SentencesOf(rules.Clause(provision)).Where(text.Has)];

    private bool TryAdd(IEnumerable<Rule> added)
    {
        var own = point.Provisions.Select(SentencesOf).FirstOrDefault(sentences => sentences.Count > 0) ?? [];
        // A rule for newcomers does not join a clause that only mentions them in passing.
        var isElsewhere = added.Any(rule => rule is WaitingPeriod) && !own.Exists(s => text.Says(s, MotionPhrase.Joining));
        var isGap = point.Kind.Lacks is not null || own.Count == 0 || isElsewhere;
        if (added.Any(rule => rule is HearsAppeals) && !own.SelectMany(text.ClauseOf).Any(IsOnMembership))
            return Withhold("Apparat found no clause that is plainly about membership, where an appeal would belong.");
        if (
            added.Any(rule => rule is Dismisses && rules.AreMembers(rule.Decider!.Value))
            && own.Count > 0
            && !point.Provisions.SelectMany(SentencesOf).Any(IsOnElection)
        )
            return Withhold("The usual fix is for elected offices, and Apparat found no election in the clause that fills these.");
        if (!added.All(rule => Clears(rule, isGap ? [] : own) && (rule is not Quorum quorum || MaySet(quorum, own))))
            return false;
        var words = WithSavings(Appealable(own), added, []);
        if (!isGap)
            _edits.Append(own[0], words);
        else if (_parts.For(fix.Changes[0].Rule, own) is { } beside)
            _edits.AddClause(beside, words);
        else
            _edits.AddLast(text.Amendable.LastOrDefault() ?? text.Sentences[^1], words);
        return true;
    }

    private bool IsOnElection(CitedSentence sentence) => text.Around(sentence).Exists(s => text.Says(s, MotionPhrase.Election));

    private bool IsOnMembership(CitedSentence sentence) =>
        Has($"{sentence.LeadIn} {sentence.Text}", "membership")
        || text.Says(sentence, MotionPhrase.Expulsion)
        || text.IsUnder(sentence, MotionPhrase.Membership);

    // An appeal lies against each measure that the clause allows, and implies no other.
    private string Appealable(List<CitedSentence> own)
    {
        var clause = own.SelectMany(text.ClauseOf).ToList();
        const string Suspending = "to suspend their membership";
        return clause.Exists(s => text.Says(s, MotionPhrase.Suspension))
            ? _words
                .Replace("to end their membership", Suspending, StringComparison.Ordinal)
                .Replace(
                    Suspending,
                    clause.Exists(s => text.Says(s, MotionPhrase.Ending)) ? "to suspend or end their membership" : Suspending,
                    StringComparison.Ordinal
                )
            : _words;
    }

    private PrecedenceWording Savings => field ??= new(text);

    private string WithSavings(string words, IEnumerable<Rule> stated, List<CitedSentence> struck) =>
        string.Join(' ', stated.SelectMany(rule => Savings.For(rule, struck)).Distinct().Prepend(words).Where(part => part.Length > 0));

    private bool MaySet(Quorum quorum, List<CitedSentence> own)
    {
        if (
            rules.Document.Unread(ByLawTopic.Quorum, quorum.Body).Find(s => text.Has(s) && text.Says(s, MotionPhrase.SetsQuorum)) is { } set
        )
            return Refuse(
                $"{Writing.Capital(text.Refer(set))} must be read first, since it may bear on this quorum: “{QuantityWording.Opening(set.Text)}”"
            );
        if (!IsOnlyQuorum(quorum, []))
            return false;
        if (!rules.AreMembers(quorum.Body))
            return true;
        if (own.Exists(s => text.Says(s, StepPhrase.Ballot)) && !own.Exists(s => text.Says(s, MotionPhrase.Meeting)))
            return Refuse($"Under {text.Refer(own[0])} the members decide by ballot, which a quorum for meetings would not reach.");
        if (
            _parts.OnMembersMeetings() is null
            && !own.SelectMany(text.ClauseOf).Any(s => text.Says(s, MotionPhrase.Meeting) || text.Says(s, MotionPhrase.Present))
        )
            return Refuse("A quorum is for meetings, and Apparat did not find that the members decide at one.");
        return Authority is not { } authority
            || Refuse(
                $"{Writing.Capital(text.Refer(authority))} adopts rules of order. They may set a higher quorum, which the usual fix would lower."
            );
    }

    private bool TryChange(string provision, Rule rule)
    {
        var (old, own) = (rules.Rule(provision), SentencesOf(provision));
        if (own.Count == 0)
            return false;
        return (old, rule) switch
        {
            _ when rules.Charter.Conflicts.Any(conflict => conflict.Provision == provision) => TryFollowTheLaw(provision, own),
            (Dismisses, _) when own.Find(RemovesOthers) is { } other => Refuse(
                $"{Writing.Capital(text.Refer(other))} may be about other people: “{QuantityWording.Opening(other.Text)}”"
            ),
            (_, AdjournedQuorum) when text.Sentences.Find(s => text.Says(s, MotionPhrase.ThirdMeeting)) is { } third => Refuse(
                $"{Writing.Capital(text.Refer(third))} has a rule for a third meeting. Set a floor for the second and the third together."
            ),
            (Quorum, Quorum) when own.Exists(text.IsOnLaterMeeting) => false,
            (Quorum, Quorum) when ContradictionRemover.CountsFromQuorum(text, own) is { } vote => Refuse(
                $"The vote in {text.Refer(vote)} is counted from the quorum, and would change with it."
            ),
            (Quorum, Quorum after) when !IsOnlyQuorum(after, own) => false,
            (HearsAppeals before, HearsAppeals after) when own.Exists(s => text.Says(s, MotionPhrase.Right)) => TryRedirect(
                own,
                before,
                after
            ),
            (Quorum before, Quorum after) => TryReplaceNumber(own, before.Least, after.Least)
                || (!SaysMoreOnQuorum(own) && TryRewriteSentence(provision, own, WithSavings(NoLowerThan(before), [rule], own)))
                || TryAddMinimum(own, before, after),
            (Requisitions before, Requisitions after) => TryReplaceNumber(own, before.Who, after.Who),
            _ when old.GetType() != rule.GetType() || old.Decider != rule.Decider || rule is AdjournedQuorum => LowersNoMajority(rule, own)
                && TryRewriteSentence(provision, own, WithSavings(_words, [rule], own)),
            _ when IsNew<Threshold>() => rule.Decider is { } body && TryRaiseVote(provision, rule, body, own),
            _ when IsNew<Until>() => TryLimitTerm(own),
            _ => TryRestrict(own),
        };

        bool IsNew<T>()
            where T : Tail => rule.TailOf<T>() is { } tail && tail != old.TailOf<T>();
    }

    // "The custodian trustees" are not the trustees, if the word that sets them apart was not weighed.
    private static bool RemovesOthers(CitedSentence sentence) =>
        KindOfOfficial.Find(ParsedText.Of(sentence.Text).Tokens)?["kind"] is [var kind]
        && sentence.LeftOut.Any(words => Has(words, kind.Text));

    // Only the body changes, so that the right to appeal stays.
    private bool TryRedirect(List<CitedSentence> own, HearsAppeals before, HearsAppeals after)
    {
        if (fix.Changes.Length > 1 || own is not [var sentence] || StrikeOutPatterns.AppealTo.Matches(sentence.Text) is not [var found])
            return false;
        var body = found.Groups["body"];
        if (!Has(body.Value, rules[before.Body].Name))
            return false;
        _edits.Replace(sentence, body.Index, body.Length, names.Say(rules.The(after.Body)));
        return true;
    }

    // With empty seats, a majority of those in office may be fewer than the number that it replaces.
    private string NoLowerThan(Quorum old) =>
        !rules.AreMembers(old.Body)
        && old.Least.Quantity is { IsShare: false, Number: > 1 and var least }
        && 2 * least <= rules.Charter.SizeOf(old.Body)
            ? $"{_words[..^1]}, and no fewer than {NumberWords.Of(least)}."
            : _words;

    private bool SaysMoreOnQuorum(List<CitedSentence> own) =>
        !text.Says(own[0], MotionPhrase.Quorum)
        || text.Says(own[0], MotionPhrase.Proxy)
        || text.ClauseOf(own[0]).Except(own).Any(s => text.Says(s, MotionPhrase.SetsQuorum));

    // A second test beside a head count that stays can only raise the quorum, whatever else the clause says.
    private bool TryAddMinimum(List<CitedSentence> own, Quorum before, Quorum after)
    {
        var (old, wanted, size) = (before.Least.Quantity, after.Least.Quantity, rules.Charter.SizeOf(after.Least.Of));
        if (old is not { IsShare: false, Number: > 1 } || wanted.In(size) <= old.Number)
            return false;
        var people = rules.AreMembers(after.Body)
            ? $"at least {NumberWords.Share(wanted.Number, wanted.OutOf)} of those entitled to vote"
            : "a majority of its voting members in office";
        var words = $"In addition, a meeting of {rules.The(after.Body)} has a quorum only if {people} take part.";
        _edits.Append(own[0], WithSavings(names.Say(words), [after], []));
        return true;
    }

    // A further condition contradicts nothing, unless the document rules it out.
    private bool TryRestrict(List<CitedSentence> own)
    {
        _edits.Append(own[0], AsRestraint);
        return fix.Changes.All(c => Clears(c.Rule, own));
    }

    // A sentence is struck out only if it says nothing but this one rule.
    private bool TryRewriteSentence(string provision, List<CitedSentence> own, string words) =>
        fix.Changes.Length == 1
        && rules.Clause(provision).Rules.Length == 1
        && (fix.IsWhole || !rules.IsConditional(provision))
        && TryReword(own, words);

    // The sentence is written again with the law's rule, and with all else that it says.
    private bool TryFollowTheLaw(string provision, List<CitedSentence> own)
    {
        var others = rules
            .Charter.Rules.Where(r => r.Clause.Id == rules.Clause(provision).Id && r.Name != provision)
            .Select(r => r.Rule)
            .ToList();
        return !others.Exists(rule => rule is BindingLawApplier.Overridden)
            && !rules.IsConditional(provision)
            && TryReword(
                own,
                Writing.Capital(names.Say(string.Join(' ', others.Concat(fix.Changes.Select(c => c.Rule)).Select(rules.ReadBack))))
            );
    }

    private bool TryReword(List<CitedSentence> own, string words)
    {
        if (own is not [{ LeadIn: "", Describes: [] } sentence] || !StrikeOutPatterns.OneRule.IsMatch(sentence.Text))
            return false;
        _edits.Replace(sentence, words);
        return true;
    }

    private bool TryReplaceNumber(List<CitedSentence> own, Portion before, Portion after)
    {
        var (old, wanted, size) = (before.Quantity, after.Quantity, rules.Charter.SizeOf(after.Of));
        var found =
            from sentence in own
            from token in ParsedText.Of(sentence.Text).Tokens
            where States(token, old)
            select (sentence, token);
        // A head count can take the place of a head count only if the number of seats is known.
        var isCounted = !old.IsShare && (rules.AreMembers(after.Of) || rules.IsAssumed(after.Of, AssumedFacts.Size));
        if (isCounted || found.ToList() is not [var (where, amount)] || Has(where.Text, "whichever"))
            return false;
        // In "two of the four officers", the new number must fit the four.
        if (ParsedText.Of(where.Text).Tokens.Any(t => t.Symbol == Token.Number && t.Start > amount.Start && t.Value != size))
            return false;
        var start = old.IsShare ? amount.Article?.Start ?? amount.Start : amount.Start;
        if (old.IsShare && !where.Text[amount.End..].StartsWith(" of ", StringComparison.Ordinal))
            return false;
        var words =
            !old.IsShare ? (char.IsDigit(where.Text[start]) ? $"{wanted.In(size)}" : NumberWords.Of(wanted.In(size)))
            : wanted == Quantity.Majority ? "a majority"
            : NumberWords.Share(wanted.Number, wanted.OutOf);
        // "Five (5)" becomes "seven (7)".
        if (!old.IsShare && where.Text[start..amount.End].EndsWith(')'))
            words = $"{words} ({wanted.In(size)})";
        _edits.Replace(where, start, amount.End - start, words);
        if (fix.Changes.Any(change => change.Rule is Quorum) && wanted.In(size) < old.In(size))
            _edits.Append(
                where,
                names.Say(
                    $"For a vote to remove or expel anybody, or to amend these rules, the quorum remains {where.Text[start..amount.End]}{(old.IsShare ? " of the same people" : "")}."
                )
            );
        return true;
    }

    private static bool States(Token token, Quantity amount) =>
        token.Symbol switch
        {
            Token.Number => !amount.IsShare && token.Value == amount.Number,
            Token.Share => amount.IsShare && token.Value * amount.OutOf == token.Unit * amount.Number,
            _ => token.Symbol == "majority" && amount == Quantity.Majority,
        };

    private bool TryLimitTerm(List<CitedSentence> own)
    {
        var near = text.Around(own[0]);
        var lasting = text.Sentences.FindAll(s =>
            (near.Contains(s) || Has(s.Text, "vacanc"))
            && (text.Says(s, MotionPhrase.HowLong) || (own.Contains(s) && text.Says(s, MotionPhrase.Term)))
        );
        if (lasting.Count == 0)
            return TryRestrict(own);
        // Neither the ordinary term nor that of a new officer competes with one that the sentence itself sets.
        if (own.Exists(s => StrikeOutPatterns.RestOfTheTerm.IsMatch(s.Text)))
            lasting.RemoveAll(s => !own.Contains(s) && (!text.Says(s, MotionPhrase.Vacancy) || IsForOfficers(s)));
        // The term may also be that of somebody else's appointee.
        if (own.Exists(s => s.Text.AsSpan().Count("ed by ") > 1))
            return false;
        if (
            lasting is not [var sentence]
            || !near.Contains(sentence)
            || StrikeOutPatterns.RestOfTheTerm.Match(sentence.Text) is not { Success: true } term
        )
            return false;
        var meeting = names.Say(
            $"until the next meeting of {rules.The(rules.Members ?? point.Body)}, which shall elect a successor for the rest of the term"
        );
        _edits.Replace(sentence, term.Index, term.Length, meeting);
        return true;

        bool IsForOfficers(CitedSentence other) =>
            Has(other.Text, "officer") && !Has(other.Text, "director") && !Has(own[0].Text, "officer");
    }

    private static bool Has(string text, string words) => text.Contains(words, StringComparison.OrdinalIgnoreCase);
}
