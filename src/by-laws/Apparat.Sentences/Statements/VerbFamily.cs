namespace Apparat.Sentences;

/// <summary>Who does something to whom, however the sentence puts it.</summary>
/// <param name="Verb">The verb, participle or noun.</param>
/// <param name="Agents">Who does it; none if the sentence does not say.</param>
/// <param name="Object">The words for what it is done to; none if the sentence does not say.</param>
/// <param name="Words">The words that say all this.</param>
internal sealed record AgentVerbObjectMatch(Token Verb, KnownBody[] Agents, Token[] Object, Token[] Words)
{
    /// <summary>Whether the agents must agree, as in "the Chair and the Board", or can each act alone.</summary>
    public bool IsJoint { get; init; }

    /// <summary>Whether the sentence says "by" someone who is no known body. Then the context must not supply one.</summary>
    public bool IsByStranger { get; init; }
}

/// <summary>A family of verbs, found in the active, in the passive and as a noun.</summary>
internal sealed class VerbFamily
{
    private readonly VerbConstructionWordings _wordings;

    /// <param name="verbs">The plain forms: "elect|choose".</param>
    /// <param name="participles">"elected|chosen".</param>
    /// <param name="nouns">"election|electing".</param>
    /// <param name="thing">The pattern of what it can be done to.</param>
    public VerbFamily(string verbs, string participles, string nouns, string thing)
    {
        Cues = $"{verbs}|{participles}|{nouns}".Replace('|', ' ');
        _wordings = new(verbs, participles, nouns, thing);
    }

    /// <summary>All its words.</summary>
    public string Cues { get; }

    public IEnumerable<AgentVerbObjectMatch> In(ParsedStatement statement) =>
        statement.IsNegative ? []
        : statement.IsSkimmed ? Skimmed(statement)
        : Active(statement)
            .Concat(Listed(statement))
            .Concat(Passive(statement))
            .Concat(Attached(statement))
            .Concat(AsNoun(statement))
            .DistinctBy(a => a.Verb);

    private IEnumerable<AgentVerbObjectMatch> Active(ParsedStatement s) =>
        from match in s.Subject.Length == 0 || s.Predicate.At(0) == "be" ? [] : _wordings.Active.All(s.Predicate)
        // After these words, the verb belongs to someone else or is only proposed.
        where
            match["verb"][0].Article is null
            && !s.Predicate[..match.Start]
                .Has("not", "who", "which", "that", "whether", "shall", "ask", "request", "recommend", "authorise", "authorize", "power")
        select Make(match, s.Subject, match["object"], s);

    private IEnumerable<AgentVerbObjectMatch> Listed(ParsedStatement s) =>
        VerbConstructionWordings.Competence.At(
            s.Front is [{ Symbol: "it" }] && s.Subject.Length > 0 && s.Main[0] == s.Front[0] ? [s.Subject[0], .. s.Main[1..]] : s.Main,
            0
        )
            is { } holder
        && !s.Main[holder.End..].Has("not", "recommend", "recommendation", "recommending", "proposing", "preparing")
            ? _wordings.Listed.All(s.Main[(holder.End - 1)..]).Select(m => Make(m, holder["who"], m["object"], s))
            : [];

    private IEnumerable<AgentVerbObjectMatch> Passive(ParsedStatement s)
    {
        if (_wordings.Passive.At(s.Predicate, 0) is not { } match)
            yield break;
        var patient = _wordings.Patient.At(s.Subject, 0)
            ?? (WordLists.Prepositions.Contains(s.Front.At(0)) ? _wordings.Patient.Find(s.Front) : _wordings.Patient.At(s.Front, 0));
        // "A person may be appointed to be a director"
        if (
            s.Holders.Length == 0
            && VerbConstructionWordings.Role.At(s.Predicate, match.End) is { } role
            && _wordings.Patient.At(role["role"], 0) is { } post
        )
            patient = post;
        if (patient is not null)
            yield return WithAgent(match, s.Predicate, patient["object"], s);
    }

    // "A Board of five, elected by the Members" states a rule. "A director elected by the Members may resign" takes one for granted.
    private IEnumerable<AgentVerbObjectMatch> Attached(ParsedStatement s) =>
        s.Predicate.Take(2)
            .Any(t =>
                t.Symbol
                    is "consist"
                        or "include"
                        or "have"
                        or "managed"
                        or "governed"
                        or "administered"
                        or "maintained"
                        or "audited"
                        or "run"
                        or "carried"
                        or "vested"
                        or "conducted"
                        or "presided"
                        or "led"
                        or "directed"
                        or "examined"
                        or "handled"
                        or "controlled"
                        or "overseen"
                        or "headed"
                        or "entrusted"
            ) || s.Front.Has("there")
            ? _wordings
                .Attached.All(s.Predicate)
                .Select(m =>
                    m.Has("agents")
                        ? Make(
                            m,
                            m["agents"],
                            m.Words.Has("who") && !m.Words.Has("consist") && m["object"].Has("and") ? m["object"][^1..] : m["object"],
                            s
                        )
                        : WithAgent(m, s.Predicate, m["object"], s)
                )
            : [];

    private IEnumerable<AgentVerbObjectMatch> AsNoun(ParsedStatement s)
    {
        if (_wordings.Noun.Find(s.Core) is { } match && CarriesTheSentence(match, s))
            yield return WithAgent(match, s.Core, match["object"], s);
    }

    private static bool CarriesTheSentence(PatternMatch noun, ParsedStatement s)
    {
        // In "an amendment adopted by the Board must be ...", the main verb is still to come.
        if (noun.Start == 0)
            return s.Predicate.Length == 0 || noun.End > s.Front.Length;
        var hasNoOtherActor = s.Subject.Length == 0 || s.Core.Has("lost");
        return hasNoOtherActor && (noun.End == s.Core.Length || s.Core.Has(":", "membership", "lost", "required", "necessary"));
    }

    // The verb is close to what it is done to, and only one body can be the one that does it.
    private IEnumerable<AgentVerbObjectMatch> Skimmed(ParsedStatement s)
    {
        if (
            _wordings.Nearby.Find(s.Core) is not { } match
            || s.Core[match.Start..match.End].Except(match.Words).ToArray() is var between
                && (between.Length > 2 || between.Has(WordLists.SmallWords) || between.Has(Token.Body, "own"))
        )
            yield break;
        var before = s.Core[..match.Start];
        if (before.Has("who", "which", "that", "after", "before", "until", "including", "delegate"))
            yield break;
        if (s.Subject.Length > 0 && before.Contains(s.Subject[^1]))
        {
            if (VerbConstructionWordings.Leads.IsIn(before) || s.Predicate.FirstOrDefault() == match["verb"][0])
                yield return Make(match, s.Subject, match["object"], s);
        }
        else if (before.Length <= 3 && !WordLists.Prepositions.Contains(before.At(0)) && s.Predicate.Length > 0)
        {
            var act = VerbConstructionWordings.Doer.Find(s.Predicate) is { } by
                ? Make(match, by["agents"], match["object"], s)
                : WithAgent(match, [], match["object"], s);
            if (s.Core.Except(match.Words).Bodies().All(act.Agents.Contains) && (s.How.SaysVote || s.Predicate.Length <= 5))
                yield return act;
        }
    }

    private static AgentVerbObjectMatch WithAgent(PatternMatch match, Token[] words, Token[] done, ParsedStatement s)
    {
        if (
            VerbConstructionWordings.By.At(words, match.End) is { } by
            && (by.Words.Has("by") || match.Words.Has("lie", "rest", "vested", "responsibility", "matter"))
            // In "filled by a member proposed by ...", the member is the one who is chosen.
            && !(by["agents"] is [var one] && IsOnePerson(one) && s.Decider is not null)
            && !words[match.End..by.End]
                .Has(
                    "who",
                    "which",
                    "that",
                    "be",
                    "determined",
                    "nominated",
                    "nomination",
                    "recommended",
                    "proposed",
                    "proposal",
                    "prescribed",
                    "established",
                    "set",
                    "fixed",
                    "called",
                    "provided",
                    "receipt",
                    "notice",
                    "hearing",
                    "request",
                    "recommendation",
                    "signed"
                )
        )
            return Make(match, by["agents"], done, s);
        var isByStranger =
            s.How.IsVoteOfStrangers
            || words.At(match.End) == "by"
                && !s.How.SaysVote
                && words.At(match.End + 1) is not ("same" or "election" or "special" or "mail" or "postal" or "written" or "electronic");
        return Make(match, [], done, s) with
        {
            Agents = s.Decider is { } decider && !isByStranger ? [decider] : [],
            IsByStranger = isByStranger,
        };
    }

    private static AgentVerbObjectMatch Make(PatternMatch match, Token[] agents, Token[] done, ParsedStatement s)
    {
        var bodies = agents switch
        {
            [{ Symbol: "them" or "it" }] => [.. s.Context.Recent(RuleTemplate.Elects, RuleTemplate.Appoints).Select(r => r.Actor!).Take(1)],
            [{ Symbol: "organisation" }] => (s.Decider ?? s.Who.GeneralMeeting) is { } members ? [members] : [],
            [{ IsVague: true } rest] when rest.Has("remaining", "other") => s.BodiesIn(agents),
            [{ IsVague: true }] when s.How.Venue.Find(Token.Meeting) is { IsVague: false, Named: { } venue } => [venue],
            // Two directors are not the Board, and neither is "any director".
            _ => agents.Has(Token.Number) ? [] : agents.Where(t => !IsOnePerson(t)).Bodies(),
        };
        return new(match["verb"][0], bodies, done, [.. match.Words.Concat(done).Where(t => t.Symbol != Token.Number)])
        {
            IsJoint = agents.Has("and"),
            IsByStranger = agents.Length > 0 && bodies.Length == 0,
        };
    }

    /// <summary>Whether a phrase such as "any director" means one member of a body, and not the body.</summary>
    public static bool IsOnePerson(Token agent) =>
        agent is { Symbol: Token.Body, Named.IsOffice: false }
        && (
            agent.Has("each")
            || (agent.Article?.Symbol is "a" or "an" or "any" && (agent.Has("member") || !BodyNouns.Committees.Any(n => agent.Has(n))))
        );
}
