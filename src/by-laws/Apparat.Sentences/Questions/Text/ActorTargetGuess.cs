namespace Apparat.Sentences;

/// <summary>Who does what to whom in a sentence, as far as the order of its words tells. The reader learns how far to trust it.</summary>
/// <param name="Topic">What is done.</param>
/// <param name="Actor">The place of the term for the one who does it, or -1.</param>
/// <param name="Target">The place of the term for the one to whom it is done, or -1.</param>
internal readonly record struct ActorTargetGuess(string Topic, int Actor, int Target)
{
    public static IEnumerable<ActorTargetGuess> In(ReaderTerm[] terms)
    {
        for (var at = 0; at < terms.Length; at++)
        {
            if (terms[at].Topic is not { } topic || topic is "quorum" or "term" or "limit" or "notice" or "proxy" or "vacant")
                continue;
            var verb = Array.FindLastIndex(terms, at, t => t.Word is "shall" or "may" or "be" or "to" or "by" or "of" or "have");
            if (terms[at].IsParticiple)
                yield return new(topic, ActorAfter(terms, at), Subject(terms, terms.At(verb) == "be" ? verb : at));
            else if (terms.At(verb) is "shall" or "may" or "to" && (at - verb <= 2 || terms.At(at - 1) is "," or "or" or "and" or ":"))
                yield return new(topic, Subject(terms, Modal(terms, at)), Party(terms, at + 1, at + 7));
            else
                yield return new(topic, ActorAfter(terms, at), terms.At(at + 1) is "of" or "to" ? Party(terms, at + 2, at + 5) : -1);
        }
    }

    private static bool IsParty(ReaderTerm term) => term.Role is not null || term.Word is "bylaw" or "membership" || term.Topic == "vacant";

    private static int Modal(ReaderTerm[] terms, int at) =>
        Array.FindLastIndex(terms, at, t => t.Word is "shall" or "may") is >= 0 and var modal ? modal : at;

    private static int Party(ReaderTerm[] terms, int from, int to)
    {
        for (var at = from; at < Math.Min(to, terms.Length); at++)
        {
            if (IsParty(terms[at]))
                return at;
        }
        return -1;
    }

    // The first party of the nearest phrase that has one, passing over insertions such as ", by a vote of the members,".
    private static int Subject(ReaderTerm[] terms, int verb)
    {
        var inserted = -1;
        for (int end = verb, start; end > 0; end = start - 1)
        {
            start = Array.FindLastIndex(terms, end - 1, t => t.Word is "," or ";" or ":" or "then" or "shall" or "may" or "be") + 1;
            if (Party(terms, start, end) is not (>= 0 and var party))
                continue;
            if (
                terms.At(start) is not ("by" or "at" or "with" or "on" or "in" or "includ" or "after")
                && terms.At(start - 1) is not ("be" or "shall" or "may")
            )
                return party;
            inserted = inserted < 0 ? party : inserted;
        }
        return inserted;
    }

    private static int ActorAfter(ReaderTerm[] terms, int verb)
    {
        var meeting = -1;
        var isAnnounced = false;
        for (var at = verb + 1; at < Math.Min(terms.Length, verb + 30) && terms[at].Word != ";"; at++)
        {
            isAnnounced |= terms[at].Word == "by" || terms[at].IsVote || terms[at].Topic is "vote" or "approve" or "request";
            if (terms[at].Role is not null && isAnnounced)
                return at;
            if (meeting < 0 && terms[at].Word is ReaderTerm.GeneralMeeting or ReaderTerm.BoardMeeting)
                meeting = at;
        }
        return meeting;
    }
}
