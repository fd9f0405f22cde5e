namespace Apparat.Sentences;

/// <summary>Proposes the majorities, head counts and periods that a sentence or its neighbours name.</summary>
internal static class QuantityProposer
{
    private const int MostFigures = 8;

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Votes(AnswerProposer proposer)
    {
        var (passage, traits) = (proposer.Passage, proposer.Traits);
        if (proposer.Question == RuleQuestion.BoardAmends && OnlyConsents(passage))
            yield break;
        var places = passage.Whole.PlacesOf(Carries).Take(MostFigures).ToList();
        foreach (var at in places)
        foreach (var choice in Vote(passage.Whole, at, "here", [$"first {at == places[0]}"]))
            yield return choice;
        var near = proposer.Document.Near(passage, 2, 5).Where(p => p.Own.Any(Carries)).ToList();
        foreach (var other in places.Count == 0 ? near : [])
        foreach (var at in other.Own.PlacesOf(Carries).Take(2))
        foreach (
            var choice in Vote(other.Own, at, "near", [$"offset {other.Index - passage.Index}", .. other.Classes.Select(c => $"near {c}")])
        )
            yield return choice;
        if (places.Count > 0)
            yield break;
        var general = traits.GeneralVotes(proposer.Owner).ToList();
        var unfigured = proposer.Describe([$"figure near {near.Count > 0}"]);
        foreach (var answer in new[] { "yes", "majority" })
            yield return proposer.Propose(
                new(answer),
                $"{answer} beside a general rule {general.Count > 0}",
                [],
                unfigured,
                proposer.Wording("no figure")
            );
        foreach (var (vote, isNamed) in general)
            yield return proposer.Propose(
                vote,
                "general rule",
                [$"general {vote}", $"general named {isNamed}"],
                unfigured,
                proposer.Wording("no figure")
            );

        IEnumerable<ModelCandidate<CanonicalAnswer>> Vote(ReaderTerm[] terms, int at, string way, string[] signs)
        {
            var answer = terms[at].Word == ReaderTerm.Special ? traits.SpecialVote ?? terms[at].Amount : terms[at].Amount;
            yield return proposer.Propose(answer, way, [terms[at].Word, .. signs, .. proposer.Around(terms, at, at)]);
        }
    }

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Amounts(AnswerProposer proposer)
    {
        var terms = WithItems(proposer);
        var places = terms.PlacesOf(t => t.Word is ReaderTerm.Share or ReaderTerm.Majority or ReaderTerm.Number).Take(MostFigures).ToList();
        var cue =
            terms.Has("lesser", "less", "les", "smaller", "fewer", "lower", "least") ? "lesser"
            : terms.Has("greater", "larger", "higher", "but", "greatest") ? "greater"
            : "none";
        foreach (var at in places)
            yield return proposer.Propose(
                terms[at].Amount,
                "one figure",
                [terms[at].Word, $"first {at == places[0]}", $"one {cue}", .. proposer.Around(terms, at, at)]
            );
        foreach (var (first, second) in places.Zip(places.Skip(1)))
        {
            if (terms[first].Word == ReaderTerm.Number == (terms[second].Word == ReaderTerm.Number))
                continue;
            var (number, share) = terms[first].Word == ReaderTerm.Number ? (terms[first], terms[second]) : (terms[second], terms[first]);
            string[] links =
            [
                cue,
                .. terms[first..second].Select(t => t.Word).Where(w => w is "or" or "and" or "atleast" or "atmost" or "but" or "includ"),
            ];
            foreach (var which in new[] { "min", "max" })
                yield return proposer.Propose(
                    new($"{which}({number.Amount},{share.Amount})"),
                    "two figures",
                    [.. links.SelectMany(link => new[] { $"{which} {link}", $"two {link}" }), .. proposer.Around(terms, first, second)]
                );
        }
        // "All members" are not just those who come, unless the sentence says so.
        var isOfAll = terms.Has("all") && !proposer.Passage.Cues.Contains("attend") && !terms.Has("no", "not", "without");
        string[] unfigured =
            proposer.Question.Topic != "quorum" ? ["1"]
            : isOfAll ? ["all"]
            : ["any", "all"];
        foreach (var answer in unfigured)
            yield return proposer.Propose(new(answer), $"{answer} beside figures {places.Count > 0}", [], proposer.Wording(answer));
    }

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Days(AnswerProposer proposer)
    {
        var terms = WithItems(proposer);
        var periods = Periods(terms, ReaderTerm.Days, ReaderTerm.Months).ToList();
        return periods.Select(period =>
            proposer.Propose(
                CanonicalAnswer.Of(period.Days),
                $"least {period.Days == periods.Min(p => p.Days)}",
                [terms[period.At].Word, .. proposer.Around(terms, period.At, period.At)]
            )
        );
    }

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Months(AnswerProposer proposer)
    {
        var terms = WithItems(proposer);
        var periods = Periods(terms, ReaderTerm.Years, ReaderTerm.Months).ToList();
        foreach (var (at, days) in periods)
            yield return proposer.Propose(
                CanonicalAnswer.Of(
                    days % NumberTokenReader.Year == 0 ? 12 * days / NumberTokenReader.Year : days / NumberTokenReader.Month
                ),
                "a figure",
                [terms[at].Word, $"longest {days == periods.Max(p => p.Days)}", .. proposer.Around(terms, at, at)]
            );
        foreach (var answer in new[] { "12", "24", "36", "indefinite" })
            yield return proposer.Propose(new(answer), $"implied beside figures {periods.Count > 0}", [], proposer.Wording(answer));
    }

    // "The members may amend these rules with the consent of the Board" lets the board change nothing.
    private static bool OnlyConsents(SentenceTerms passage) =>
        passage.Acts.Any(act => act is { Topic: "amend", Actor: >= 0 } && passage.Whole[act.Actor].Role == "members")
        && passage.Whole.PlacesOf(t => t.Role == "board").ToList() is [> 1 and var board]
        && passage.Whole[board - 2].Topic == "approve";

    // A share below one half is that of a petition or a quorum.
    private static bool Carries(ReaderTerm term) => term.IsVote && (term.Word != ReaderTerm.Share || term.Value * 2 >= term.Unit);

    // In "10 to 60 days" the first number takes the unit of the second.
    private static IEnumerable<(int At, int Days)> Periods(ReaderTerm[] terms, params string[] kinds) =>
        terms
            .PlacesOf(t => kinds.Contains(t.Word) || t.Word == ReaderTerm.Number)
            .Select(at => (At: at, Days: terms[at].Value * terms.Within(at, at + 6).FirstOrDefault(t => kinds.Contains(t.Word)).Unit))
            .Where(period => period.Days > 0)
            .Take(MostFigures);

    private static ReaderTerm[] WithItems(AnswerProposer proposer) =>
        [
            .. proposer.Passage.Whole,
            .. (
                proposer.Passage.Own is [.., { Word: "or" }]
                    ? proposer.Document.Near(proposer.Passage, 0, 1)
                    : proposer.Passage.Items.Take(4)
            ).SelectMany(p => p.Own),
        ];
}
