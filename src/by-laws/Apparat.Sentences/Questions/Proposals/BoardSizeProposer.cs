namespace Apparat.Sentences;

/// <summary>Proposes sizes for the board: the figures of a sentence, and the count of its list.</summary>
internal static class BoardSizeProposer
{
    private const int LargestBoard = 99;

    public static IEnumerable<ModelCandidate<CanonicalAnswer>> Of(AnswerProposer proposer)
    {
        var terms = proposer.Passage.Own;
        var places = terms.PlacesOf(t => t is { Word: ReaderTerm.Number, Value: <= LargestBoard }).Take(6).ToList();
        var list = SeatList.Of(proposer.Passage, proposer.Document);
        string[] setting = [$"figures {Math.Min(3, places.Count)}", $"entries {Math.Min(4, list.Entries)}"];
        foreach (var at in places)
        {
            var seats = terms[at].Value;
            foreach (
                var (way, answer) in new[]
                {
                    ("exactly", Range(seats, seats)),
                    ("at least", Range(seats, null)),
                    ("at most", Range(0, seats)),
                }
            )
            {
                var around = proposer.Around(terms, at, at).ToList();
                string[] own = [.. around.Take(4), .. setting, $"small {seats < 3}", $"as counted {seats == list.Least}"];
                yield return proposer.Propose(answer, way, [.. around, .. own.Select(sign => $"{way} {sign}")]);
            }
        }
        foreach (var (first, second) in places.Zip(places.Skip(1)).Where(p => terms[p.First].Value != terms[p.Second].Value))
            yield return proposer.Propose(
                Range(Math.Min(terms[first].Value, terms[second].Value), Math.Max(terms[first].Value, terms[second].Value)),
                $"range rising {terms[first].Value < terms[second].Value}",
                [.. proposer.Around(terms, first, second), .. terms.Within(first - 1, second).Take(10).Select(t => $"range {t.Word}")]
            );
        if (list.Entries == 0 || list.Least < 2)
            yield break;
        string[] signs = [.. setting, .. list.FeatureNames];
        yield return Counted("counted", Range(list.Least, list.Most));
        yield return Counted("counted at least", Range(list.Least, null));
        if (list.Most != list.Least)
            yield return Counted("counted without the optional", Range(list.Least, list.Least));

        ModelCandidate<CanonicalAnswer> Counted(string way, CanonicalAnswer answer) =>
            proposer.Propose(
                answer,
                way,
                signs.SelectMany(sign => new[] { $"list {sign}", $"{way} {sign}" }),
                proposer.Wording("list"),
                proposer.Wording(way)
            );
    }

    private static CanonicalAnswer Range(int least, int? most) =>
        least == most ? CanonicalAnswer.Of(least) : new(FormattableString.Invariant($"{(least > 0 ? least : null)}-{most}"));
}
