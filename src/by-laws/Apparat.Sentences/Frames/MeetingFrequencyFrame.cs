namespace Apparat.Sentences;

/// <summary>How often a body meets: "The Board meets at least four times a year".</summary>
internal sealed class MeetingFrequencyFrame()
    : RuleFrame(
        "meet sit assemble held hold occur place convene convened call called there have gather conducted scheduled organised organized"
    )
{
    private static readonly TokenPattern Meets = new([
        new(
            "calendar/meets",
            "The Board meets monthly.",
            "^ who=( WHO | it|organisation ) [shall] ( meet|assemble | convene|sit $ | hold|have [COUNT] [their] own=<meeting> )"
        ),
        new(
            "calendar/meeting-is-held",
            "Meetings of the Board are held monthly.",
            "( ^ | , ) [COUNT] who=<meeting> .. [shall] ( be held|convened|called|scheduled | take place | occur )"
        ),
        new(
            "calendar/holds-a-meeting",
            "There shall be four meetings of the Board a year.",
            "( hold|convene|call | there be ) [COUNT] [their] who=<meeting>"
        ),
    ]);

    private static readonly TokenPattern Gathers = new(
        "calendar/gathers",
        "The Board gathers monthly in the boathouse.",
        "^ who=WHO .. [shall|be] [..] meet|convene|gather|held|conducted|scheduled|organised|organized &( $ | ,|on|at|in )"
    );

    private static readonly TokenPattern Per = new("calendar/per-year", "The Board holds four meetings a year.", "[in] SPAN | each term");

    protected override void Read(ParsedStatement s)
    {
        if (
            s.IsNegative
            || (s.IsSkimmed && s.How.Rhythm.Length > 0 ? Gathers : Meets).Find(s.Core) is not { } match
            || Array.Exists(match.Words, t => t.Has("special", "first"))
        )
            return;
        var who =
            match["own"] is [{ IsVague: false } named] ? named
            : match["who"].Has("it") && s.Subject is [var subject] ? subject
            : match["who"][0];
        var often = s.How.Rhythm.Length == 0 && match.Words.Has(Token.Number) ? Per.At(s.Core, match.End)?.Words ?? [] : s.How.Rhythm;
        var rhythm =
            often.Length > 0 ? Rhythm([.. match.Words.Where(t => t.Symbol == Token.Number), .. often])
            : who.Has("annual", "agm") && !s.Predicate.Has("convened", "called", "call", "have", "convene") ? "yearly"
            : null;
        if (rhythm is null || (who.Symbol == "organisation" ? s.Who.GeneralMeeting : who.Named) is not { IsOffice: false } body)
            return;
        var isUnnamedMeeting = who.IsVague && who.Symbol == Token.Meeting && s.Context.Topic.Length == 0;
        var isLesserBody = body.HasSeats && body != s.Who.Governing;
        if (!s.Notes.HasOwn([.. match.Words, .. often]) || (isUnnamedMeeting && isLesserBody))
            return;
        // A board that has an annual meeting and regular ones meets as often as the regular ones.
        if (body.Meets is null || (body is { Meets: "yearly", IsCommittee: true }))
            body.Meets = rhythm;
        s.Notes.Describe(body, s, body.Meets == rhythm ? [.. match.Words, .. often] : []);
    }

    private static string? Rhythm(Token[] words)
    {
        var times = words.Has("twice", "half", "semi", "semiannually") ? 2 : words.Find(Token.Number)?.Value ?? 1;
        var months =
            words.Last(t => t.Symbol != "basis") switch
            {
                { Symbol: "year" or "yearly" or "annual" or "annually" or "semiannually" } => 12,
                { Symbol: "biennially" } => 24,
                { Symbol: "semester" } => 6,
                { Symbol: "term" or "termly" } => 4,
                { Symbol: "quarter" or "quarterly" } => 3,
                { Symbol: "month" or "monthly" } => 1,
                { Unit: NumberTokenReader.Year } years => 12 * years.Value,
                { Unit: NumberTokenReader.Month } length => length.Value,
                _ => 0,
            } * (words.Has("other", "second") && words.Has("each") ? 2 : 1);
        return (months / times) switch
        {
            _ when words.Has("bi") => null,
            0 => words.Has("week", "weekly") && !words.Has("other", "second") ? "weekly" : null,
            1 => "monthly",
            3 => "quarterly",
            6 => "half-yearly",
            12 => "yearly",
            var apart => apart % 12 == 0
                ? $"every {ScenarioPhraseWriter.Whole(apart / 12)} years"
                : $"every {ScenarioPhraseWriter.Whole(apart)} months",
        };
    }
}
