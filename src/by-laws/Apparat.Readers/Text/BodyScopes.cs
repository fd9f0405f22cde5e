namespace Apparat.Readers;

/// <summary>Says of each sentence which further body it is about: the one that meets or acts in it, or else in its clause or its heading.</summary>
internal sealed class BodyScopes
{
    private readonly List<ImportedSentence> _sentences;
    private readonly BodyMention?[] _scopes;
    private readonly FurtherBody?[] _implied;

    public BodyScopes(DocumentRegister register, List<ImportedSentence> sentences)
    {
        (Register, _sentences) = (register, sentences);
        (_scopes, _implied) = (new BodyMention?[sentences.Count], new FurtherBody?[sentences.Count]);
        for (var index = 0; index < sentences.Count; index++)
        {
            var goesOn = index > 0 && ReferenceEquals(sentences[index].Clause, sentences[index - 1].Clause);
            _implied[index] = (goesOn ? _scopes[index - 1]?.Body : null) ?? Under(sentences[index].Clause.Headings);
            _scopes[index] = Read(sentences[index].WithLeadIn, _implied[index]);
        }
    }

    public DocumentRegister Register { get; }

    /// <summary>Null for a sentence on the members, on the board or on nobody.</summary>
    public BodyMention? this[int sentence] => _scopes[sentence];

    /// <summary>The body that a heading or the sentence before is about, if any.</summary>
    public FurtherBody? ImpliedAt(int sentence) => _implied[sentence];

    /// <summary>Whether a sentence speaks of a further body, and of neither the board nor a general meeting.</summary>
    public bool IsOnlyOnFurther(int sentence)
    {
        var tokens = _sentences[sentence].WithLeadIn.Tokens;
        var mentions = Register.MentionsIn(tokens, _implied[sentence]);
        if (_scopes[sentence] is null && mentions is not [{ Start: 0 or 1 }, ..])
            return false;
        return !NamesMainBody(Register.RolesBeside(tokens, mentions));
    }

    private static bool NamesMainBody(ReaderTerm[] roles) =>
        roles.Has(ReaderTerm.Board, ReaderTerm.Directors, ReaderTerm.BoardMeeting, ReaderTerm.GeneralMeeting);

    // All members vote in those, wherever their delegates meet.
    private static bool IsOnBallot(ParsedText words) =>
        words.Tokens.Has("referendum") || (words.Tokens.Has("ballot") && words.Tokens.Has("postal", "mail"));

    // The nearest heading that names anybody decides.
    private FurtherBody? Under(IReadOnlyList<string> headings)
    {
        for (var depth = headings.Count - 1; depth >= 0; depth--)
        {
            var tokens = ParsedText.Of(headings[depth]).Tokens;
            var mentions = Register.MentionsIn(tokens);
            var roles = Register.RolesBeside(tokens, mentions);
            if (Array.Exists(roles, term => term.Role is BodyIds.Board or BodyIds.Members) || (mentions is not [] && roles.Has("and")))
                return null;
            if (mentions is [var only, ..])
                return only.Body;
        }
        return null;
    }

    private BodyMention? Read(ParsedText words, FurtherBody? implied)
    {
        var mentions = Register.MentionsIn(words.Tokens, implied);
        if (mentions is [] && implied is null)
            return null;
        var roles = Register.RolesBeside(words.Tokens, mentions);
        var scope = mentions.Find(one => one.Part == BodyPart.Meets)
            ?? mentions.Find(one => one.Part == BodyPart.Acts)
            ?? (implied is not null && mentions is [] && !NamesMainBody(roles) ? new(implied, BodyPart.Implied) : null);
        var isOfOthers =
            roles.Has(ReaderTerm.GeneralMeeting, ReaderTerm.BoardMeeting)
            || (scope is { Body.HoldsGeneralMeeting: true } && IsOnBallot(words));
        return isOfOthers ? null : scope;
    }
}
