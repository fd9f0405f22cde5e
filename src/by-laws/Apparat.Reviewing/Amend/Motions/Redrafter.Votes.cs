using System.Text.RegularExpressions;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

// Raising the majority that a clause asks for.
internal sealed partial class Redrafter
{
    private bool TryRaiseVote(string provision, Rule rule, OrganId body, List<CitedSentence> own)
    {
        var old = rules.Rule(provision);
        var (before, after) = (old.By(body).Majority, rule.By(body).Majority);
        if (rule is SelectionRule && !Clears(rule, own))
            return false;
        // A second hurdle beside one that is already high contradicts nothing. To count one from fewer people, its words must go.
        if (!BareMajorityThreshold.Includes(before))
        {
            return after.Base > before.Base ? Appended()
                : before.Numerator * after.Denominator > after.Numerator * before.Denominator ? RefuseToLower(own[0])
                : TryRewriteSentence(provision, own, _words);
        }
        var isShared =
            rules.Clause(provision).Rules.Any(r => r.GetType() == rule.GetType() && r.Decider != body)
            || own.Exists(s => text.Says(s, MotionPhrase.ByOthers) && !text.Says(s, MotionPhrase.ByPost));
        var related = Related(rule, own);
        var majorities = related
            .SelectMany(s => StrikeOutPatterns.BareMajority.Matches(s.Text).Select(match => (Sentence: s, Match: match)))
            .ToList();
        if (BareMajorityThreshold.Includes(after) || related.Exists(s => NamesOtherVote(s) && (own.Contains(s) || majorities.Count == 0)))
            return false;
        var needsReason = rule.TailOf<Cause>() is not null;
        var denials = (needsReason ? own : [])
            .SelectMany(s => StrikeOutPatterns.WithoutCause.Matches(s.Text).Select(match => (Sentence: s, Match: match)))
            .ToList();
        // Words that also govern another body's power must stay.
        if (isShared && majorities.Count + denials.Count > 0)
            return false;
        denials.ForEach(d => _edits.Replace(d.Sentence, d.Match.Index, d.Match.Length, "for a stated reason"));
        if (majorities.Count == 0)
            return text.ClauseOf(own[0]).TrueForAll(s => s.LeadIn.Length == 0 && !StrikeOutPatterns.BareMajority.IsMatch(s.Text))
                && Appended();
        if (majorities is not [var (sentence, found)] || !own.Contains(sentence))
            return false;
        // A sentence that does not name amendments may set the majority for every vote.
        if (rule is Amends && !text.Says(sentence, MotionPhrase.ChangeOfRules))
            return Appended();
        if (
            text.ClauseOf(sentence)
                .SkipWhile(s => s != sentence)
                .Skip(1)
                .FirstOrDefault(s => StrikeOutPatterns.BareMajority.IsMatch(s.Text)) is
            { } second
        )
            return Refuse($"The clause asks for a majority a second time, which would stay: “{QuantityWording.Opening(second.Text)}”");
        if (rule is Amends && text.Says(sentence, MotionPhrase.OtherBusiness))
            return Refuse(
                $"The majority in {text.Refer(sentence)} may be for other business too, which the usual fix would also make harder."
            );
        Raise(sentence, found, NumberWords.Share(after.Numerator, after.Denominator));
        if (
            $"{(needsReason && denials.Count == 0 ? "The reason shall be stated before the vote. " : "")}{Savings.ForMajority}".Trim()
            is [_, ..] more
        )
            _edits.Append(sentence, more);
        var raised = DecisionTails.With(rule, rule.TailOf<Threshold>()! with { Base = old.TailOf<Threshold>()?.Base ?? default });
        Fix = Fix with { Changes = Fix.Changes.Replace((provision, rule), (provision, raised)) };
        return true;

        bool Appended()
        {
            var words = AsRestraint.Replace("An amendment ", names.Say("An amendment of these rules "), StringComparison.Ordinal);
            _edits.Append(own[0], $"{words} {PrecedenceWording.ForAddedMajority}");
            return true;
        }
    }

    private bool NamesOtherVote(CitedSentence sentence) =>
        text.Says(sentence, MotionPhrase.OtherVote)
        || text.Says(sentence, MotionPhrase.HighVote)
        || ParsedText.Of(sentence.Text).Tokens.Any(token => token.Symbol == Token.Share);

    private bool LowersNoMajority(Rule rule, List<CitedSentence> struck) =>
        rule.TailOf<Threshold>() is null || struck.Find(text.MayAskMore) is not { } high || RefuseToLower(high);

    private bool RefuseToLower(CitedSentence high) => Refuse($"The usual fix might lower the majority in {text.Refer(high)}.");

    // The sentences that may state the vote for a rule. Those that were read as another body's power do not.
    private List<CitedSentence> Related(Rule rule, List<CitedSentence> own)
    {
        var topic =
            rule is Amends ? ByLawTopic.Amending
            : rule is Dismisses or Expels or Recalls ? ByLawTopic.Removal
            : ByLawTopic.Election;
        var near = text.Around(own[0]).Union(text.Sentences.Where(s => rule is Amends && Has($"{s.Heading} {s.Text}", "amendment")));
        var ofOthers = rules.Charter.Rules.Where(r => r.Rule.Decider is not null).ToLookup(r => r.Clause.Id.Text, r => r.Rule.Decider);
        var others = near.Where(s => topic.IsIn(s.Heading, s.Text) && (!ofOthers.Contains(s.Id) || ofOthers[s.Id].Contains(rule.Decider)));
        return [.. own.Union(others)];
    }

    private void Raise(CitedSentence sentence, Match majority, string share)
    {
        var article = majority.Groups["article"].Value.Length > 0 ? "a " : "";
        var words =
            majority.Groups["of"].Success ? share
            : majority.Groups["noun"].Success ? $"{article}{share.Replace(' ', '-')}"
            : $"{article}{share.Replace(' ', '-')} majority";
        _edits.Replace(sentence, majority.Index, majority.Length, words);
    }
}
