namespace Apparat.Sentences;

/// <summary>How long people keep a seat: "Directors serve for three years".</summary>
internal sealed class TermsFrame() : RuleFrame("<length> until annually yearly year retire")
{
    private static readonly TokenPattern Serves = new(
        "term/serves",
        "Directors serve for two years.",
        "^ ( serve | hold [their] office | remain|continue in office "
            + "| be [..] elected|appointed|chosen|selected|renewed | have|retire $ )"
    );
    private static readonly TokenPattern TermIs = new([
        new(
            "term/is",
            "The term of office of directors is two years.",
            "^ [who=<body> 's | their] [regular|normal|full] [length|duration of] term|mandate|tenure [length | of office|service] "
                + "[of|for [<body> elected to] who=BODIES] [shall] be|last|run [for|of] [period of] [exactly] length=<length>"
        ),
        new("term/whose-term-is", "Board terms last two years.", "^ who=<body> term|post|position [shall] be|last [for] length=<length>"),
    ]);
    private static readonly TokenPattern Several = new(
        "term/several",
        "Directors are elected for two years, and officers for one year.",
        "<length> ... ,|and .. for|of <length>"
    );

    protected override void Read(ParsedStatement s)
    {
        if (
            s.IsNegative
            || IsTransitional(s)
            || VacanciesFrame.IsAbout(s)
            || s.Main.TakeWhile(t => t.Symbol != ",").Any(t => t.Symbol is "consecutive" or "additional")
            || s.How.Has(ConditionKinds.Lasting)
        )
            return;
        if (
            s.IsSkimmed
            && s.Front.Has("term", "mandate", "tenure")
            && !s.Main.Has("atmost", "atleast", "limit", "limited", "maximum", "begin", "start", "commence")
        )
            Skim(s);
        else if (TermIs.At(s.Main, 0) is { } stated)
            Set(s, stated.Has("who") ? s.SeatsIn(stated["who"]) : s.Context.Seats, stated["length"][0], stated.Words);
        else if (
            s.Predicate is [{ Symbol: "retire" }]
            && s.How.Venue.Find(Token.Meeting) is { Named: { } meeting } each
            && each.Has("each")
            && !s.Main.Has(Token.Share, Token.Number, "who")
        )
            Set(s, s.Holders, DraftCondition.UntilNext(meeting).Text, s.How.Venue);
        else if (Serves.At(s.Predicate, 0) is not null && !s.Front.Has("appointed", "coopted"))
        {
            if (s.Predicate is [{ Symbol: "serve" }, { Symbol: Token.Length } length, ..])
                Set(s, s.Holders, length, [length]);
            else
                FromQualifiers(s, s.Holders);
        }
    }

    private static void Skim(ParsedStatement s)
    {
        var bodies = s.SeatsIn(s.Front) is [_, ..] named ? named : s.Context.Seats;
        if (Array.FindAll(s.Main, t => t.Symbol == Token.Length) is [var length])
            Set(s, bodies, length, [length]);
        else if (s.How.Has(ConditionKinds.Until))
            FromQualifiers(s, bodies);
    }

    /// <summary>Takes the term from "for two years", "until the next meeting" or "annually".</summary>
    public static void FromQualifiers(ParsedStatement s, KnownBody[] bodies)
    {
        if (Several.IsIn(s.Main))
            return;
        if (s.How.Term.Find(Token.Length) is { } length)
            Set(s, bodies, length, s.How.Term);
        else if (
            s.How.Term.Has("year")
            && s.Main.At(Array.IndexOf(s.Main, s.How.Term[0]) - 1) is Token.Body or "elected" or "appointed" or "serve" or "office"
        )
            Set(s, bodies, "1 year", s.How.Term);
        else if (s.How.Of(ConditionKinds.Until).FirstOrDefault() is ({ } until, var words) && !s.Core.Has(Token.Length, "year", "which"))
            Set(s, bodies, until.Text, words);
        // A committee that is elected every year may be elected in thirds.
        else if (
            s.How.Rhythm is [.., { Symbol: "annually" or "yearly" or "year" }]
            && !s.How.Rhythm.Has("other", "second")
            && !s.Main.Has(Token.Share, "third")
            && (!s.Main.Has(Token.Number) || Array.TrueForAll(bodies, b => b.IsOffice && b.Each is null))
        )
            Set(s, Array.FindAll(bodies, b => b.IsOffice || s.Holders.Contains(b)), "1 year", s.How.Rhythm);
        else if (s.How.Rhythm.Find(Token.Length) is { } every && !s.Main.Has(Token.Share, "third"))
            Set(s, bodies, every, s.How.Rhythm);
    }

    private static void Set(ParsedStatement s, KnownBody[] bodies, Token length, Token[] words)
    {
        if (length.Unit < NumberTokenReader.Month)
            return;
        foreach (var body in bodies.Where(b => b.Term is null && length.Unit == NumberTokenReader.Year))
            body.TermYears = length.Value;
        Set(s, bodies, ScenarioPhraseWriter.Length(length), words);
    }

    private static void Set(ParsedStatement s, KnownBody[] bodies, string term, Token[] words)
    {
        foreach (var body in bodies.Where(b => (b.Term ??= term) == term))
            s.Notes.Describe(body, s, words);
    }
}
