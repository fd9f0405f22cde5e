namespace Apparat.Reviewing;

/// <summary>Finds a shortest time that is longer than the longest time for the same thing.</summary>
internal static class DeadlineConflictCheck
{
    private const string Least = "( atleast | nor less than )";
    private const string Most = "( atmost | or more than )";

    private static readonly TokenPattern TwoEnds = new(
        "deadline/two-ends",
        "not less than 60 nor more than 10 days",
        $"{Least} least=<number>|<length> [,] [and|but] {Most} most=<length> | {Most} most=<number>|<length> [,] [and|but] {Least} least=<length>"
    );

    private static readonly TokenPattern Shortest = new(
        "deadline/shortest-notice",
        "at least 14 days before",
        $"{Least} days=<length> ... before|notice|advance"
    );
    private static readonly TokenPattern Longest = new(
        "deadline/longest-notice",
        "at most 10 days before",
        $"{Most} days=<length> ... before|notice|advance"
    );
    private static readonly TokenPattern HeldWithin = new(
        "deadline/held-within",
        "held within 10 days of the request",
        "( held|occur | take place ) within days=<length> of|after|from .. request|petition|requisition|demand"
    );

    private static readonly TokenPattern Closing = new(
        "deadline/nominations-close",
        "Nominations close 14 days before the meeting.",
        "nomination .. close|closed [atleast] days=<length> before"
    );

    private static readonly TokenPattern Listing = new(
        "deadline/list-of-candidates",
        "The list of candidates is sent at least 21 days before the meeting.",
        "list|name of [all] candidate|nominee ... atleast days=<length> before"
    );

    private static readonly HashSet<string> KindsOfMeeting = WordScanner.Set(
        "annual special regular general board committee director council"
    );

    private static readonly HashSet<string> SpecialCases = WordScanner.Set(
        "record unless except if adjourn adjourned adjournment amend amended amendment resolution emergency urgent urgency waive waived waiver "
            + "remove removed removal dissolve dissolution nominate nominated nomination nominating motion propose proposed proposal"
    );

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof)
    {
        var dated = proof.Typed.Where(s => s.Tokens.Has(Token.Length)).ToList();
        return FindReversed(dated)
            .Concat(FindAgainstNotice(dated))
            .Concat(FindEarlyLists(dated))
            .DistinctBy(remark => remark.Sentences[0].Id);
    }

    private static IEnumerable<ProofreadingRemark> FindReversed(List<ImportedSentence> sentences) =>
        from sentence in sentences
        from ends in TwoEnds.All(sentence.Tokens)
        where ends["least"][0].Period?.NominalDays > ends["most"][0].Period?.NominalDays
        select new ProofreadingRemark(
            $"In {PrintedNumbers.Cite(sentence)}, two deadlines cannot both be met: “{ScenarioPhraseWriter.Quote(ends.Words)}”",
            sentence
        );

    private static IEnumerable<ProofreadingRemark> FindAgainstNotice(List<ImportedSentence> sentences)
    {
        var ofNotice = sentences.FindAll(s => s.Tokens.Has("notice") && !s.Tokens.Has(SpecialCases));
        var notices = Find(Shortest, ofNotice).ToLookup(period => period.Meeting);
        var limits = Find(HeldWithin, sentences)
            .Select(limit => (limit, $"the meeting must be held within {limit.Length.Text} of the request"))
            .Concat(Find(Longest, ofNotice).Select(limit => (limit, $"notice may be given at most {limit.Length.Text} before")));
        foreach (var (limit, duty) in limits)
        {
            // One way of giving notice in time is enough.
            if (limit.Meeting.Length > 0 && notices[limit.Meeting].MinBy(p => p.Days) is { } notice && notice.Days > limit.Days)
                yield return Clash(limit, duty, notice, $"it needs notice of at least {notice.Length.Text}");
        }
    }

    // Nobody can list the candidates while more may still come.
    private static IEnumerable<ProofreadingRemark> FindEarlyLists(List<ImportedSentence> sentences) =>
        from list in Find(Listing, sentences)
        from close in Find(Closing, sentences)
        where list.Days > close.Days && list.Meeting.Length > 0 && !list.Meeting.Split(' ').Except(close.Meeting.Split(' ')).Any()
        where !list.Sentence.Tokens.Has("nominating", "preliminary", "provisional", "far", "received")
        select Clash(
            list,
            $"the candidates must be made known {list.Length.Text} before",
            close,
            $"nominations close only {close.Length.Text} before"
        );

    private static ProofreadingRemark Clash(Period one, string first, Period other, string second) =>
        new(
            $"Two deadlines cannot both be met: {first} ({PrintedNumbers.Cite(one.Sentence)}), but {second} ({PrintedNumbers.Cite(other.Sentence)})",
            [.. new[] { one.Sentence, other.Sentence }.Distinct()]
        );

    private static IEnumerable<Period> Find(TokenPattern wording, List<ImportedSentence> sentences) =>
        sentences.SelectMany(
            sentence => sentence.Tokens.Select((_, at) => wording.At(sentence.Tokens, at)).OfType<PatternMatch>(),
            (sentence, found) => new Period(sentence, found["days"][0])
        );

    private sealed record Period(ImportedSentence Sentence, Token Length)
    {
        public int Days => Length.Value * Length.Unit;

        /// <summary>The words that say which meeting the sentence is about; empty if it names none.</summary>
        public string Meeting =>
            Sentence.Tokens.Has("meeting")
                ? string.Join(' ', Sentence.Tokens.Select(t => t.Symbol).Intersect(KindsOfMeeting).Order(StringComparer.Ordinal))
                : "";
    }
}
