namespace Apparat.Sentences;

/// <summary>A body that can meet, and is neither the members nor the board.</summary>
/// <param name="Id">Its id in the rulebook.</param>
/// <param name="Name">Its fullest name.</param>
/// <param name="Noun">The main noun of that name.</param>
/// <param name="Sentence">The index of the first sentence that names it.</param>
internal sealed record FurtherBody(string Id, string Name, string Noun, int Sentence)
{
    /// <summary>Stands for every committee, in a sentence that names none of them.</summary>
    public static FurtherBody AnyCommittee { get; } = new(BodyIds.Committee, "Committees", "committee", 0);

    /// <summary>Whether delegates sit there, and it meets where other rules have a general meeting.</summary>
    public bool HoldsGeneralMeeting { get; init; }

    public bool IsCommittee => Noun is "committee" or "subcommittee";
}

/// <summary>How a sentence speaks of a body, from the weakest sign that its rule is meant to the strongest.</summary>
internal enum BodyPart
{
    /// <summary>It is only named, or something is done to it.</summary>
    Named,

    /// <summary>A heading or the sentence before is about it.</summary>
    Implied,

    /// <summary>It is the subject.</summary>
    Acts,

    /// <summary>The words name its meeting, its quorum or its vote.</summary>
    Meets,
}

/// <summary>The words that name a further body, with any "meeting of" or "members of" before them.</summary>
internal sealed record BodyMention(FurtherBody Body, BodyPart Part, int Start = 0, int End = 0)
{
    private static readonly HashSet<string> OfMeeting = WordScanner.Set(
        $"quorum meeting session decision action act vote majority business resolution question notice {Token.Share} {Token.Number}"
    );

    private static readonly HashSet<string> Deciding = WordScanner.Set(
        "approved adopted amended altered changed passed decided ratified confirmed elected removed expelled dissolved vote"
    );

    private static readonly HashSet<string> Adjectives = WordScanner.Set(
        "voting current elected sitting total entire full whole all annual regular special ordinary extraordinary general"
    );

    /// <summary>The mention whose name takes the tokens from one place up to another.</summary>
    public static BodyMention At(Token[] tokens, int start, int end, FurtherBody body)
    {
        var wrapper = tokens.At(start - 1) is "of" or "on" ? tokens.At(start - 2) : "";
        var isMeeting = wrapper is "meeting" or "session" || tokens.At(end) is "meeting" or "session";
        start -= wrapper is "meeting" or "session" or "member" or "membership" ? 2 : 0;
        end += tokens.At(end) is "meeting" or "session" or "member" or "membership" ? 1 : 0;
        while (Adjectives.Contains(tokens.At(start - 1)))
            start--;
        return new(body, isMeeting ? BodyPart.Meets : PartOf(tokens, start, end), start, end);
    }

    private static BodyPart PartOf(Token[] tokens, int start, int end) =>
        (tokens.At(start - 2), tokens.At(start - 1)) switch
        {
            _ when IsChosenAfter(tokens, end) => BodyPart.Named,
            _ when tokens.At(end) is "quorum" or "decision" or "vote" or "voted" or "meet" or "met" => BodyPart.Meets,
            (var noun, "of" or "for" or "in") when OfMeeting.Contains(noun) => BodyPart.Meets,
            (_, "at") => BodyPart.Meets,
            (var verb, "by") when Deciding.Contains(verb == "only" ? tokens.At(start - 3) : verb) => BodyPart.Meets,
            (_, Token.Number) when tokens.Has("quorum") => BodyPart.Meets,
            _ when tokens.At(end) is "," or "or" or "and" => BodyPart.Named,
            (_, var before) when start == 0 || before is "," or ";" or ":" or "each" => BodyPart.Acts,
            _ => BodyPart.Named,
        };

    // "The senators shall be elected", but not "the Senate may be called".
    private static bool IsChosenAfter(Token[] tokens, int end) =>
        tokens
            .Skip(end)
            .Take(3)
            .Any(word =>
                word.Symbol is [.., 'e', 'd'] or "chosen"
                && LinkLexicon.VerbOf(word.Symbol)?.Act is VerbMeaning.Choose or VerbMeaning.Remove
            ) && tokens.At(end) is not [.., 'e', 'd'];
}
