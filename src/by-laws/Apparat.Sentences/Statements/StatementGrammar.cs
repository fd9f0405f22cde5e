namespace Apparat.Sentences;

/// <summary>As much English grammar as the frames need: the main verb, the conditions, and where one statement ends and the next starts.</summary>
internal static class StatementGrammar
{
    private static readonly TokenPattern Condition = new(
        "syntax/condition",
        "The Board meets if it rains.",
        "[but] [only|even] ( if|unless|except|when|where|while|notwithstanding "
            + "| provided !in|for|by|to|under|with|herein|below|above | subject to !APPROVAL )"
    );
    private static readonly TokenPattern Optional = new(
        "syntax/and-if-needed",
        "The Board elects a Chair and, if necessary, a Vice Chair.",
        "and [,] if|where ( need be | necessary|needed|required|appropriate|applicable|desired ) [,] [COUNT] <body>"
    );

    /// <summary>The place of the first finite verb outside a relative clause; -1 if there is none.</summary>
    public static int MainVerb(Token[] words)
    {
        var inRelative = false;
        for (var at = 0; at < words.Length; at++)
        {
            if (
                at > 0 && words[at].Symbol is "who" or "which" or "whom" or "whose" or "whichever"
                || words[at].Symbol == "whoever"
                || (words[at].Symbol == "after" && WordLists.Prepositions.Contains(words[0].Symbol))
                || (words[at].Symbol is "that" or "as" && words.At(at + 1) is "be" or "have" or "shall")
            )
                inRelative = true;
            else if (words[at].Symbol == "," && words.At(at - 1) != "who")
                inRelative = false;
            else if (IsFinite(words, at))
            {
                // A modal further on starts the main clause even if the verb of the relative clause is one we do not know.
                var isModal =
                    words[at].Has("shall", "may", "must", "will")
                    && words.At(at - 1) is not ("who" or "which" or "whom" or "that" or "as" or "they" or "it");
                if ((!inRelative || isModal) && words.At(at - 1) is not ("and" or "or"))
                    return at;
                inRelative = false;
            }
        }
        return -1;
    }

    /// <summary>Takes the conditions and brackets out of a sentence.</summary>
    public static (Token[] Main, List<Token[]> Conditions) WithoutConditions(Token[] words)
    {
        words = WithoutBrackets(words);
        var (main, conditions) = (new List<Token>(), new List<Token[]>());
        for (var at = 0; at < words.Length; )
        {
            if (Optional.At(words, at) is { } optional)
            {
                at = optional.End;
                continue;
            }
            var opens =
                (at == 0 && words[0].Has("should"))
                || (Condition.At(words, at) is not null && words.At(at - 1) is not ("be" or "as" or "otherwise"));
            if (!opens)
            {
                main.Add(words[at++]);
                continue;
            }
            var end = main.ToArray().Trimmed().Length == 0 ? EndOfOpening(words, at) : EndOfInsertion(words, at, [.. main]);
            conditions.Add(words[at..end].Trimmed());
            // A condition between subject and verb takes its commas with it.
            if (main is [_, .., { Symbol: "," }] && words.At(end) == "," && words.At(end + 1) is "shall" or "be" or "have")
            {
                main.RemoveAt(main.Count - 1);
                end++;
            }
            at = end;
        }
        return (main.ToArray().Trimmed(), conditions);
    }

    /// <summary>The statements of a sentence. One that has no subject of its own gets that of the one before.</summary>
    public static IEnumerable<Token[]> Statements(Token[] words)
    {
        Token[] subject = [];
        while (words.Length > 0)
        {
            var verb = WordLists.Verbs.Contains(words[0].Symbol) && subject.Length > 0 && words[0].Article is null ? 0 : MainVerb(words);
            var end = verb + 1;
            while (end < words.Length && (verb < 0 || !StartsStatement(words, end)))
                end++;
            yield return verb == 0 ? [.. subject, .. words[..end].Trimmed()] : words[..end].Trimmed();
            subject = verb > 0 ? words[..verb] : subject;
            words = words[Math.Min(end + 1, words.Length)..].Trimmed();
        }
    }

    private static bool StartsStatement(Token[] words, int at)
    {
        if (words[at].Symbol is not ("and" or "but" or "or" or ",") || at + 2 >= words.Length)
            return false;
        var next = words[at + 1];
        if (next.Symbol is "shall" or "be" or "have")
            return words[at].Symbol != "," || (next.Symbol == "shall" && !words[..at].Has("who", "which", "whom"));
        if (words[at].Symbol is "," or "or")
            return (next is { Symbol: "bylaw", Article: not null } && words.At(at + 2) == "be")
                || (words[at].Symbol == "," && IsSplice(words[(at + 1)..]));
        if (next.Symbol == "," && at + 3 < words.Length)
            return words[(at + 1)..].Trimmed() is [var first, ..] after && StartsNounPhrase(first) && MainVerb(after) > 0;
        if (
            next.Symbol is "meet" or "serve" or "hold" or "remain" or "decide"
            && !words[..at].Has("not")
            && !WordLists.Verbs.Contains(words.At(at - 1))
            && words.At(at - 2) != "by"
        )
            return true;
        var rest = words[(at + 1)..].TakeWhile(t => t.Symbol is not ("," or "and" or "as" or "that" or "who" or "which")).ToArray();
        return (words.At(at + 2) != "time")
            && (StartsNounPhrase(next) || words.At(at - 1) == "," || (next.IsPlural && words[at + 2].Has("shall", "must", "will")))
            && MainVerb(rest) > 0;
    }

    // Translations often join two sentences with only a comma.
    private static bool IsSplice(Token[] rest) =>
        rest[0].Article?.Symbol == "the"
        && rest[0].Symbol != Token.Body
        && rest.TakeWhile(t => t.Symbol is not ("," or "and" or "as" or "that" or "who" or "which" or "whom"))
            .Take(6)
            .Any(t => t.Symbol is "be" or "shall");

    private static bool IsFinite(Token[] words, int at)
    {
        if (words[at].Symbol is "shall" or "be" or "have")
            return words.At(at - 1) is not ("to" or "need" or "not");
        if (words[at].Has("cannot"))
            return true;
        return at > 0 && MayBeVerb(words, at) && (IsPlainSubject(words.At(at - 1)) || AgreesWithWordBefore(words, at));
    }

    // An article before it or "of" after it makes a noun: "the vote", "vote of".
    private static bool MayBeVerb(Token[] words, int at) =>
        WordLists.Verbs.Contains(words[at].Symbol)
        && words[at].Article is null
        && (words.At(at + 1) != "of" || words[at].Symbol == "consist");

    private static bool IsPlainSubject(string word) =>
        word is "whoever" or Token.Body or Token.Meeting or "it" or "they" or "who" or "which" or "present";

    // Either the subject or its verb ends in "s": "amendments need", "a motion needs". Before "shall" both are nouns.
    private static bool AgreesWithWordBefore(Token[] words, int at)
    {
        var hasEnding = words[at].IsPlural || words[at - 1].IsPlural || words[at].Symbol == "require";
        var mayFollowSubject = words.At(at - 1) == "," || !WordLists.SmallWords.Contains(words.At(at - 1));
        return hasEnding && mayFollowSubject && words.At(at + 1) is not ("shall" or "be");
    }

    private static bool StartsNounPhrase(Token word) =>
        word.Article is not null
        || word.Symbol
            is Token.Body
                or Token.Meeting
                or Token.Share
                or Token.Number
                or "it"
                or "they"
                or "their"
                or "each"
                or "all"
                or "no"
                or "there"
                or "those"
                or "nobody"
                or "atleast";

    // "If a seat falls vacant, by death or otherwise, the Board ...": the condition ends where a subject with its verb starts.
    private static int EndOfOpening(Token[] words, int start)
    {
        for (var at = start + 2; at < words.Length - 1; at++)
        {
            if (words[at].Symbol == "then" && words.At(at + 1) is not ("in" or "serving"))
                return at;
            if (words[at].Symbol is not ("," or ":") || words.At(at + 1) is "then" or "or" or "and" or "be" or "have")
                continue;
            var next = words[(at + 1)..].TakeWhile(t => t.Symbol != ",").ToArray();
            if (
                (MainVerb(next) > 0 && next.At(0) is not ("whether" or "which" or "who"))
                || (next is [{ Symbol: Token.Body }] && words.At(at + 3) is "by" or "with")
            )
                return at;
        }
        var verb = Array.FindLastIndex(words, t => t.Has("shall", "may", "must", "will"));
        if (verb < start + 3)
            verb = Array.FindLastIndex(words, t => t.Symbol is "be" or "have" || WordLists.Verbs.Contains(t.Symbol));
        for (var at = verb - 1; at > start + 1; at--)
        {
            if (
                StartsNounPhrase(words[at])
                && !WordLists.Prepositions.Contains(words.At(at - 1))
                && words.At(at - 1) is not ("and" or "or")
            )
                return at;
        }
        return words.Length;
    }

    // A condition runs to the end of the sentence unless the main clause still lacks its verb.
    private static int EndOfInsertion(Token[] words, int start, Token[] before)
    {
        var hasVerb = MainVerb(before) >= 0;
        // In "by the Board or, if it has no quorum, by the Chair", the second way belongs to the condition.
        if (
            hasVerb
            && before is [.., { Symbol: "or" }, { Symbol: "," }]
            && before.Has("by")
            && words[start..].SkipWhile(t => t.Symbol != ",").Skip(1).FirstOrDefault()?.Symbol == "by"
        )
            return words.Length;
        var isUnfinished = !hasVerb || before.Last(t => t.Symbol != ",").Symbol is "shall" or "be" or "and" or "or" or "but" or "have";
        for (var at = start + 2; at < words.Length; at++)
        {
            if (
                words[at].Symbol == ","
                && (
                    isUnfinished
                    || words.At(at + 1) is "by" or "until" or "with"
                    || (words.At(at + 1) == "and" && words.At(at + 2) == "shall")
                )
            )
                return at;
            if (
                !hasVerb
                && words.At(start - 1) != ","
                && (words[at].Has("shall", "may", "must", "will") || (words[start].Symbol == "except" && IsFinite(words, at)))
            )
                return at;
        }
        return words.Length;
    }

    private static Token[] WithoutBrackets(Token[] words)
    {
        var (kept, depth) = (new List<Token>(words.Length), 0);
        foreach (var word in words)
        {
            if (word.Symbol is "<open>" or "<close>")
                depth = Math.Max(0, depth + (word.Symbol == "<open>" ? 1 : -1));
            else if (depth == 0)
                kept.Add(word);
        }
        return [.. kept];
    }
}
