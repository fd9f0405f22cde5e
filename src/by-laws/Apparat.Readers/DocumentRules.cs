namespace Apparat.Readers;

/// <summary>All that the readers make of a document. Every command on by-laws starts from it.</summary>
/// <param name="Source">The document and its sentences.</param>
/// <param name="Choices">What its user has decided and answered.</param>
/// <param name="Page">Its rules on one page, with their rulebook.</param>
/// <param name="Bodies">Its bodies and offices.</param>
internal sealed record DocumentRules(ImportedDocument Source, ImportChoices Choices, RulesPage Page, ImmutableArray<Body> Bodies)
{
    /// <summary>As many as a scenario takes. A link or a saved copy can hold any number.</summary>
    private const int MostSeats = 100_000;

    public Rulebook Book => Page.Rulebook;

    /// <summary>The rules that the frames have read, and the bodies that they took for them; null unless the built-in reader has read it.</summary>
    public UsableDraft? Frames { get; private init; }

    /// <summary>Whether a law may add rules where the document is silent.</summary>
    public bool IsUnderLaw => Choices.HasEditedLaw || Choices.LawFor(Source) is not null;

    /// <summary>What the user should know of how it was read.</summary>
    public ImmutableArray<string> Notices => [.. Source.Document.Notices, .. Page.Notices, .. OnSizes];

    // The user knows the size of the board better than a guess does.
    private IEnumerable<string> OnSizes =>
        from body in Bodies
        where !body.Governs || Page[BoardSize].Certainty != Certainty.PleaseCheck
        where Choices.Sizes.TryGetValue(body.Name, out var size) && (size < body.LeastSeats || size > body.MostSeats)
        select $"You gave {body.Name} a size of {Choices.Sizes[body.Name]}, which the document does not allow as Apparat reads it. Your number is used.";

    /// <summary>A source gives rows, and a person's answers are merged with them.</summary>
    public static DocumentRules Read(ImportedDocument document, ImportChoices choices, CancellationToken cancel)
    {
        (document, choices) = (ReimportMatcher.KeepIds(document, choices), ReimportMatcher.Follow(choices, document));
        var source = SourceFor(document, choices, cancel);
        var page = source.Read().ToPage(new(document));
        var frames = (source as BuiltInReader)?.Frames;
        var (book, framed) = (StatedChain.In(page.Rulebook), frames?.Declared ?? []);
        var renamed = WithSizesUnder(new RulebookBodies(book, page.Names, choices.Sizes, framed).Names, choices);
        var bodies = new RulebookBodies(book, page.Names, renamed.Sizes, framed).All();
        RefuseTooManySeats(bodies, renamed);
        return frames is null
            ? new(WithCitedSentences(document, page, bodies), renamed, page, bodies)
            : new(frames.Document, bodies.SequenceEqual(framed) ? choices : renamed, page, bodies) { Frames = frames };
    }

    /// <summary>A saved reply takes the place of the built-in reader.</summary>
    public static IRuleSource SourceFor(ImportedDocument document, ImportChoices choices, CancellationToken cancel) =>
        choices.Answers.Reading is not null ? new ReplyReading(document, choices, cancel)
        : document.Document.LanguageProblem is null ? new BuiltInReader(document, choices, cancel)
        : new NoReading(document, choices.Answers);

    /// <summary>Reads the document again, with other answers.</summary>
    public DocumentRules With(SavedAnswers answers, CancellationToken cancel) => Read(Source, Choices with { Answers = answers }, cancel);

    private static void RefuseTooManySeats(ImmutableArray<Body> bodies, ImportChoices choices)
    {
        var seated = bodies.Where(body => body.Kind is BodyKind.Committee or BodyKind.Office);
        if (seated.FirstOrDefault(body => choices.Sizes.GetValueOrDefault(body.Name) > MostSeats) is { } large)
            throw new ByLawException($"The size given for {large.Name} is too large. Give at most {Writing.Count(MostSeats, "seat")}.");
    }

    // A size may have been given for "Members" or "Board" before a model told their names.
    private static ImportChoices WithSizesUnder(RoleNames names, ImportChoices choices)
    {
        var sizes = choices.Sizes;
        foreach (var role in AnswerRoles.Named)
        {
            if (!sizes.ContainsKey(names.Of(role)) && sizes.TryGetValue(Writing.Capital(role), out var size))
                sizes = sizes.Add(names.Of(role), size);
        }
        return choices with { Sizes = sizes };
    }

    // Without the frames, a sentence counts as read if a row cites it, and as open if a model may have passed it over.
    private static ImportedDocument WithCitedSentences(ImportedDocument document, RulesPage page, ImmutableArray<Body> bodies)
    {
        var rows = page.Rulebook.Rows.Concat(page.Rulebook.Meetings.SelectMany(meeting => meeting.Rows));
        var cited = rows.SelectMany(row => row.AllSources).Select(sentence => sentence.Id).ToHashSet();
        var passedOver = page.PassedOver;
        var statuses =
            from sentence in document.Sentences
            where !sentence.Clause.IsNote
            select cited.Contains(sentence.Id) ? SentenceStatus.Read
            : passedOver.Contains(sentence.Id) ? SentenceStatus.Open
            : SentenceStatus.Aside;
        return document.With(new(bodies, [], [.. statuses.Select(status => new SentenceReading(status))]));
    }
}
