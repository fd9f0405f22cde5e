namespace Apparat.ByLaws;

/// <summary>The cure of the circle in some by-laws, to finish on a worksheet and to put to a meeting.</summary>
internal sealed class ProposedCure
{
    private readonly ByLawDocument _current;
    private readonly ChainAnswer _chain;
    private readonly Worksheet _sheet;
    private ImmutableArray<AdoptionStep>? _steps;

    private ProposedCure(ByLawDocument current, ChainAnswer chain, Worksheet sheet) => (_current, _chain, _sheet) = (current, chain, sheet);

    /// <summary>Every section that can be added to the worksheet.</summary>
    public IEnumerable<SectionName> Sections => _sheet.Sections.Select(section => new SectionName(section.Key, section.Place));

    /// <summary>Null if there is nothing to cure, or it is still open who chooses whom.</summary>
    public static ProposedCure? For(ByLawDocument current, CancellationToken cancel) =>
        current.Chain(cancel) is var chain && Worksheet.For(current.Reading, current.Draft.ReviewSource, chain, cancel) is { } sheet
            ? new(current, chain, sheet)
            : null;

    /// <exception cref="ByLawException">There is no cure with the chosen id.</exception>
    public CureDraft Draft(CureChoices choices, CancellationToken cancel) => _sheet.Draft(choices, cancel);

    /// <summary>The same choices in today's form; null if there is nothing to convert.</summary>
    public CureChoices? Renewed(CureChoices choices, CancellationToken cancel) => WorksheetOfWholeSections.Upgrade(choices, _sheet, cancel);

    /// <summary>The resolution as a motion to try, or to put on an agenda; null if the draft applies no cure.</summary>
    public MotionView? Motion(CureDraft draft, CancellationToken cancel) =>
        NoticeOf(draft, cancel) is { WithMotions: [var point] } notice ? MotionView.Of(point.Motion!, notice, point) : null;

    /// <summary>The notice with the resolution, the tracked changes and the worksheet.</summary>
    public byte[] ToWord(CureDraft draft, CancellationToken cancel) => NoticeOfMotions.Write(NoticeOf(draft, cancel));

    /// <summary>A review whose one point is the circle, with the resolution as its motion.</summary>
    public ByLawReview NoticeOf(CureDraft draft, CancellationToken cancel)
    {
        _steps ??= AmendingSteps.Of(_current.Reading, cancel);
        var title = NoticeTitle.Of(_current.Rules.Title, [draft.Instrument], _current.Draft.ReviewSource.Sentences);
        return new(title, "", [], "", [])
        {
            WarningsOfOpening = [CureMotion.PointFor(draft) with { Motion = CureMotion.Of(draft, _chain, _steps.Value) }],
            Alerts = _current.Notices,
        };
    }
}

/// <summary>The key of a section, and its citation with its heading.</summary>
internal sealed record SectionName(string Key, string Place);
