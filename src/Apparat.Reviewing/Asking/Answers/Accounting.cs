using Apparat.English;
using Apparat.Reviewing.Convening;

namespace Apparat.Reviewing.Asking;

/// <summary>
/// The last check of a counted answer. A yes or no stands only if its clause is about that very decision, every number of the question
/// is used, and no exception is unread. Otherwise the user gets the clause and the filled-in form of a meeting.
/// </summary>
internal sealed class Accounting(RuleIndex rules)
{
    // A word that so few sentences have names one decision.
    private const int MostUses = 4;

    public RuleAnswer Check(RuleAnswer answer)
    {
        if (answer.CountedBy is not var (rule, asked))
            return answer;
        if (rule.Purpose == Purpose.Vote && !answer.IsConfirmed && FindSpecial(rule, asked) is [var special, ..] readings)
            (rule, answer) = (
                special,
                PlainAnswers.Checked(CountAnswers.By(new(readings, false), asked, rules)!, asked) with
                {
                    Understood = answer.Understood,
                }
            );
        else if (rule.Purpose == Purpose.Vote && FindOwnClause(rule, asked) is { } own)
            return new($"Apparat found no majority for this decision. Read {own.Passage.Citation}.") { Grounds = [own] };
        if (answer.Verdict is RuleAnswer.Yes or RuleAnswer.No && Doubt(answer, rule, asked) is { } doubt)
            answer = answer.Instead($"{doubt} Apart from that: {answer.Text}");
        return answer.Verdict is null && rule.Purpose != Purpose.Request && !asked.Counts.IsEmpty
            ? answer with
            {
                Form = Fill(rule, asked),
            }
            : answer;
    }

    // A general rule gives way to one that names what is decided, such as "the Minister".
    private Requirement[] FindSpecial(Requirement rule, Inquiry asked)
    {
        if (!rule.Source.Cues.Contains("any-business") || rule.Source.Subjects.Contains(asked.Matter ?? ""))
            return [];
        var named = Array.FindAll(
            rules.Requirements,
            other =>
                other is { Purpose: Purpose.Vote, Amount.IsShare: true }
                && other.Leaning * asked.Leaning >= 0
                && Names(other.Source, asked, rule.Source)
                && !IsOnOtherMatter(other.Source, asked)
        );
        return named.DistinctBy(other => other.Source).Count() == 1 && named[0].AsAnswer != rule.AsAnswer ? named : [];
    }

    // The majority for amendments does not decide a dismissal.
    private Provision? FindOwnClause(Requirement rule, Inquiry asked) =>
        IsOnOtherMatter(rule.Source, asked) && !rule.Source.Cues.Contains("any-business") && asked.Subjects.Overlaps(Matters.Grave)
            ? rules.Closest(asked, double.Epsilon).FirstOrDefault(p => Names(p, asked, rule.Source))
            : null;

    private static bool IsOnOtherMatter(Provision source, Inquiry asked) =>
        Matters.Grave.Where(matter => source.About(matter) == 1).ToList() is [_, ..] own
        && !own.Exists(matter => asked.Subjects.Contains(matter) || (matter is "remove" or "expel" && asked.Matter is "remove" or "expel"));

    private bool Names(Provision sentence, Inquiry asked, Provision unlike) =>
        asked
            .Stems.Where(stem => PassageSearch.IsOfSubject(stem) && !Parties.IsOne(stem))
            .Intersect(sentence.Stems)
            .Except(unlike.Stems)
            .Any(stem => rules.All.Count(p => p.Stems.Contains(stem)) <= MostUses);

    private string? Doubt(RuleAnswer answer, Requirement rule, Inquiry asked)
    {
        // A decimal may be a weight, and counts no people.
        var odd = asked.Stems.Where(
            (stem, at) =>
                char.IsDigit(stem[0])
                && !stem.Any(char.IsLetter)
                && Stemming.Number(stem) is null or > Inquiry.MostPeople
                && !PhraseList.Meetings.NamesAround(asked.Stems, at).Contains("no-people")
        );
        // Votes do not bear on a quorum, so a lone count of them was something else.
        var stray =
            rule.Purpose == Purpose.Quorum && asked[Counted.Present] is not null && asked[Counted.Against] is null
                ? asked[Counted.For]
                : null;
        if (
            asked.Unused.Select(number => $"{number}").Concat(odd).Append($"{stray}").Where(number => number.Length > 0).ToList()
            is [_, ..] unused
        )
            return $"Apparat could not use {Writing.List(unused.Select(number => $"the {number}"))} in your question.";
        var told = new Headcount(rules, asked).Told;
        if (
            rule.Purpose == Purpose.Vote
            && asked[Counted.Proxies] > 0
            && told.Yes + told.No + (told.Abstain ?? 0) <= told.Present - told.Guests
        )
            return $"You did not say how the {told.Proxies} proxies voted.";
        // A further hurdle cannot save what has failed, but an exception can.
        var unread = Provisos
            .Quote(rule, rules)
            .FirstOrDefault(words => !answer.IsConfirmed && Provisos.MayApply(words, asked, answer.Verdict == RuleAnswer.Yes));
        return unread is null ? null : $"{Writing.Capital(rule.Source.Passage.Citation)} also says “{unread}”, which Apparat cannot check.";
    }

    private MeetingForm Fill(Requirement rule, Inquiry asked)
    {
        var kind = RuleBook.KindOf(asked);
        var decisions = rule.Purpose == Purpose.Vote ? new RuleBook(rules, kind)[RulePart.Majority].ToList() : [];
        var decision =
            decisions.Find(known => known.Id == asked.Matter)
            ?? decisions.Find(known => known.Sources.Contains(rule.Source.Passage))
            ?? decisions.FirstOrDefault();
        var told = new Headcount(rules, asked).Told with { Signed = null };
        return new(kind, decision is null ? told with { Yes = null, No = null, Abstain = null } : told, [], Decision: decision?.Id);
    }
}
