using Apparat.Linting.Reviews;
using Apparat.Reporting.Reviews;
using Apparat.Reviewing.Cures;
using Apparat.Reviewing.Motions;
using Apparat.Rulebooks.Chains;

namespace Apparat.Showing;

/// <summary>The cure of the circle in some by-laws, as a proposal like any other: to finish, to compare and to put to a meeting.</summary>
internal sealed class ProposedCure
{
    private readonly ByLawDocument _current;
    private readonly ChainAnswer _chain;
    private readonly Worksheet _sheet;
    private ImmutableArray<AdoptionStep>? _steps;

    private ProposedCure(ByLawDocument current, ChainAnswer chain, Worksheet sheet) => (_current, _chain, _sheet) = (current, chain, sheet);

    /// <summary>Every section that can be added to the worksheet.</summary>
    public IEnumerable<SectionName> Sections => _sheet.Sections.Select(section => new SectionName(section.Key, Worksheet.PlaceOf(section)));

    /// <summary>Null if there is nothing to cure, or it is still open who chooses whom.</summary>
    public static ProposedCure? For(ByLawDocument current, CancellationToken cancel) =>
        current.Chain(cancel) is var chain && Worksheet.For(current.Draft, chain, cancel) is { } sheet ? new(current, chain, sheet) : null;

    /// <exception cref="ByLawException">There is no cure with the chosen id.</exception>
    public CureDraft Draft(CureChoices choices, CancellationToken cancel) => _sheet.Draft(choices, cancel);

    /// <summary>The whole document as it would read.</summary>
    public ByLawDocument Amended(CureChoices choices, CancellationToken cancel) =>
        ByLawDocument.Of(_sheet.Amended(choices, cancel), _current.Draft.Choices, cancel: cancel);

    public ComparisonPage Compare(CureChoices choices, CancellationToken cancel)
    {
        var changes = Amended(choices, cancel).CompareWith(_current, cancel);
        // While it is open who should choose, only the old choosers can be found in the draft.
        var shown = Draft(choices, cancel).Question is "" ? changes : changes with { Circle = "", Powers = [], Routes = [] };
        return new(_current.Draft.Source.Document.FileName, "the draft", shown);
    }

    /// <summary>The resolution as a motion to try, or to put on an agenda; null if the draft applies no cure.</summary>
    public MotionView? Motion(CureDraft draft, CancellationToken cancel) =>
        NoticeOf(draft, cancel) is { WithMotions: [var point] } notice ? MotionView.Of(point.Motion!, notice, point) : null;

    /// <summary>The notice with the resolution, the tracked changes and the remarks.</summary>
    public byte[] ToWord(CureDraft draft, CancellationToken cancel) => NoticeOfMotions.Write(NoticeOf(draft, cancel));

    private ByLawReview NoticeOf(CureDraft draft, CancellationToken cancel)
    {
        _steps ??= AmendingSteps.Of(_current.Draft, cancel);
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
