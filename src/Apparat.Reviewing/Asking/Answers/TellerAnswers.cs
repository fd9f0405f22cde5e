using Apparat.ByLaws.Figures;
using Apparat.Model;
using Apparat.Reviewing.Convening;

namespace Apparat.Reviewing.Asking;

/// <summary>Answers on candidates' totals and on shares of the votes. They fill in the form of a meeting, with every number or not at all.</summary>
internal static class TellerAnswers
{
    private const decimal Whole = 100;

    // On the scale of clues.txt.
    private const double Plainly = 4.5;

    public static RuleAnswer? To(Inquiry inquiry, RuleIndex rules) => OnElection(inquiry, rules) ?? OnShare(inquiry, rules);

    private static RuleAnswer? OnElection(Inquiry inquiry, RuleIndex rules)
    {
        if (
            inquiry.IsYesOrNo
            || !PhraseList.Meetings.NamesIn(inquiry.Asking).Contains("asks-winner")
            || ReadTotals(inquiry.Stems) is not { Candidates.Length: > 1 } tally
        )
            return null;
        var form = new MeetingForm(RuleBook.KindOf(inquiry), tally, [], Decision: "elect");
        var understood =
            $"An election to {English.Writing.Count(tally.Places, "place")}. Totals: {string.Join(", ", tally.Candidates.Select(c => c.Votes))}.";
        return Count(form, rules, (_, count) => new(English.Writing.Capital(count.Text)) { Understood = understood });
    }

    private static MeetingTally? ReadTotals(string[] stems)
    {
        var tally = new MeetingTally();
        foreach (var (at, stem) in stems.Index().Where(word => Stemming.Number(word.Item) is not null))
        {
            var (number, says, clues) = (
                Stemming.Number(stem)!.Value,
                PhraseList.Meetings.NamesAround(stems, at),
                new Clues(PhraseList.Clues.Around(stems, at))
            );
            var next = stems.ElementAtOrDefault(at + 1) ?? "";
            tally = tally switch
            {
                _ when says.Contains("is-field") => tally,
                _ when says.Contains("is-places") => tally with { Places = number },
                _ when clues[nameof(Counted.Abstaining)] > Plainly && !says.Contains("is-total")
                        || next is "blank" or "abstain" or "abstention" => tally with
                {
                    Abstain = number,
                },
                _ when clues[nameof(Counted.Present)] >= Plainly && next != "vot" => tally with { Present = number },
                _ when next == "ballot" => tally with { Cast = number },
                _ when next == "member" && stems.ElementAtOrDefault(at + 2) != "vot" => tally with { Members = number },
                // Neither number in "30 of 40 voted" is the total of a candidate.
                _ when next == "of" && Stemming.Number(stems.ElementAtOrDefault(at + 2) ?? "") is not null => null,
                _ when says.Contains("is-total") && next is not ("yes" or "no" or "against" or "proxy" or "%") => tally with
                {
                    Candidates = tally.Candidates.Add(new(Name(tally, number), number)),
                },
                _ => null,
            };
            if (tally is null)
                return null;
        }
        return tally;

        static string Name(MeetingTally tally, int votes) =>
            $"{(tally.Candidates.Any(c => c.Votes == votes) ? $"number {tally.Candidates.Length + 1}" : "the candidate")} with {votes}";
    }

    // "Owners with 55% of the votes voted to remove him."
    private static RuleAnswer? OnShare(Inquiry inquiry, RuleIndex rules)
    {
        if (
            inquiry is not { Share: { } told, IsYesOrNo: true, IsMay: false }
            || inquiry.Stems.Count(stem => Stemming.Number(stem) is not null) > 1
            || Matters.Of(inquiry, InquiryKind.Vote) is not { } matter
            || !Matters.Grave.Contains(matter)
            || PhraseList.Meetings.NamesIn(inquiry.Story) is var says && !says.Contains("were-in-favour")
        )
            return null;
        var yes = Math.Round(Whole * told.Amount.Number / told.Amount.OutOf, 2, MidpointRounding.ToPositiveInfinity);
        var tally = told.Base switch
        {
            MajorityBase.Voting => new MeetingTally
            {
                Weights = new(null),
                Yes = yes,
                Cast = Whole,
            },
            MajorityBase.Present => new() { Weights = new(null, Whole), Yes = yes },
            _ when told.Base is not null || says.Contains("holds-share") => new() { Weights = new(Whole), Yes = yes },
            _ => null,
        };
        return tally is null ? null : Count(new(RuleBook.KindOf(inquiry), tally, [], Decision: matter), rules, Say);

        RuleAnswer? Say(MeetingRule rule, CountView count)
        {
            // A number of people cannot be held against a share.
            if (
                !rule.Unread.IsEmpty
                || rule.Readings.SelectMany(r => r.Tests).Any(test => test is not { Amount.IsShare: true, Plus: 0, OrNumber: null })
            )
                return null;
            var figures = $"It takes {rule.Readings[0].Tests[0].Required.InWords}, and you have {RequiredCount.Figure(yes)}%.";
            var answer = count.Verdict switch
            {
                CountVerdict.Carried => new RuleAnswer($"Yes, that is enough. {figures}", RuleAnswer.Yes),
                CountVerdict.Lost => new($"No, that is not enough. {figures}", RuleAnswer.No),
                _ => null,
            };
            return answer is null
                ? null
                : answer with
                {
                    Understood =
                        $"The vote to {InquiryWording.Aim(matter)}. In favour: {told.AsVote}, counted as {RequiredCount.Figure(yes)} of {Whole}.",
                };
        }
    }

    private static RuleAnswer? Count(MeetingForm form, RuleIndex rules, Func<MeetingRule, CountView, RuleAnswer?> say)
    {
        var book = new RuleBook(rules, form.Kind);
        if (form.Tally.FindContradiction() is not null || book.Find(form.Decision!) is not { HasFigure: true, Sources: [_, ..] } rule)
            return null;
        var count = new Teller(book, form).CountVote(rule);
        if (say(rule, count) is not { } answer)
            return null;
        answer = answer with
        {
            Arithmetic =
            [
                .. count.Sums.Where(sum => form.Tally.Present is not null || !sum.StartsWith("Quorum", StringComparison.Ordinal)),
            ],
            Caveats =
            [
                .. rule.Unread.Select(words => $"Apparat cannot check this part of the clause: {words}."),
                .. form.Tally.Present is null ? [CountAnswers.NoQuorumTested] : count.Notes,
            ],
        };
        return answer.RestingOn(rules.All.Where(p => rule.Sources.Contains(p.Passage)), rule.IsConfirmed);
    }
}
