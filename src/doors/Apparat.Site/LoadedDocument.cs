using System.Collections.Concurrent;
using System.Text.Json;
using Apparat.Readers;

namespace Apparat.Site;

/// <summary>A document that has been read. It keeps its latest drafts and reviews, since the next call mostly asks about one of them.</summary>
internal sealed class LoadedDocument(ImportedDocument document)
{
    private readonly RecentResultCache<ByLawDocument> _versions = new(3);
    private readonly RecentResultCache<ByLawReview> _reviews = new(3);

    private readonly RecentResultCache<ProposedCure> _cures = new(1);
    private readonly RecentResultCache<LoadedScenario> _played = new(1);
    private readonly ConcurrentDictionary<string, ReadingView> _readings = new();
    private ImportedDocument? _withRules;

    public DocumentCallReply Answer(DocumentCall call, CancellationToken cancel)
    {
        if (call is FirstClausesCall)
            return new()
            {
                FirstClauses =
                    NeedsBuiltInReader(call) && !SketchView.IsOne(document) ? FirstClauses.Of(document, cancel) : FirstClauses.None,
            };
        var byLaws = Open(call, cancel);
        if (call is AskCall asked)
            return new()
            {
                Ask = AskView.Of(asked.Form is { } form ? form.PutTo(byLaws, cancel) : byLaws.Ask(asked.Question ?? "", cancel: cancel)),
            };
        if (call is MeetingCall meeting)
            return new() { Meeting = meeting.Answer(byLaws, cancel) };
        if (call is WorksheetCall worksheet)
            return new() { Worksheet = worksheet.Answer(CureOf(call, byLaws, cancel), cancel) };
        if (call is DownloadCall download)
            return new() { Download = Write(download.Kind, byLaws, cancel) };

        return Reviewed(call, byLaws, Amended(byLaws.Draft.Scenario, call.Choices.Motions), cancel);
    }

    /// <summary>Its scenario with the motions that are being tried.</summary>
    public LoadedScenario ToPlay(DocumentCall call, CancellationToken cancel)
    {
        var key = KeyOf(call.Choices, call.Today);
        return _played.Find(key) ?? _played.Add(key, new(Amended(Open(call, cancel).Draft.Scenario, call.Choices.Motions)));
    }

    public ByLawDocument Open(DocumentCall call, CancellationToken cancel)
    {
        var key = KeyOf(call.Choices with { Motions = [] }, call.Today);
        return _versions.Find(key)
            ?? _versions.Add(key, ByLawDocument.Of(ReadFor(call, cancel), ChoicesOf(call), call.Choices.Answers ?? "", cancel));
    }

    private ProposedCure CureOf(DocumentCall call, ByLawDocument byLaws, CancellationToken cancel)
    {
        var key = KeyOf(call.Choices with { Motions = [] }, call.Today);
        return _cures.Find(key)
            ?? _cures.Add(
                key,
                ProposedCure.For(byLaws, cancel)
                    ?? throw new RefusedCallException("Apparat finds no circle in these rules, so there is no cure to draft.")
            );
    }

    private bool NeedsBuiltInReader(DocumentCall call) => ByLawDocument.NeedsBuiltInReader(document, call.Choices.Answers ?? "");

    // A sketch in which no rule is found opens an empty ring.
    private ImportedDocument ReadFor(DocumentCall call, CancellationToken cancel) =>
        NeedsBuiltInReader(call)
            ? _withRules ??= SketchView.IsOne(document) ? SketchView.Read(document, cancel) : Import.ReadRules(document, cancel)
            : document;

    private DocumentCallReply Reviewed(DocumentCall call, ByLawDocument byLaws, Scenario scenario, CancellationToken cancel)
    {
        var draft = byLaws.Draft;
        var (key, source) = (
            KeyOf(call.Choices, call.Today),
            call.Choices.Motions.Aggregate(draft.ReviewSource, (before, motion) => before.After(motion.Safeguard))
        );
        if (call is EditSavedAnswersCall answers)
            return new() { Answers = InPageWords(answers.Change.ToFile(byLaws, TheReview, cancel)) };
        var review = TheReview();
        if (call is RemedyMotionsCall wanted)
        {
            var only = review with { WeakPoints = [.. review.WeakPoints.Where(point => point.Key == wanted.Finding)] };
            var drafted = only
                .WeakPoints.SelectMany(point => Review.Motions(scenario, source, point, cancel), (point, motion) => (point, motion))
                .ToList();
            MotionView[] motions = [.. drafted.Select(one => MotionView.Of(one.motion, review, one.point))];
            var refused = motions is [] ? Review.WithMotions(scenario, source, only, cancel).WeakPoints.FirstOrDefault() : null;
            return new()
            {
                Motions = new(motions, refused?.WhyNoMotion ?? "") { IsCured = drafted.Exists(one => one.motion.Draft is not null) },
            };
        }
        var writer = new SentenceWriter(Words.Lexicon, draft.Scenario);
        var clauses = ClauseView.AllOf(draft, rule => _readings.GetOrAdd(rule, static (text, w) => new(text, w.InEnglish(text)), writer));
        var view = CheckView.Of(draft, scenario, source, call.Choices.Motions is [] ? review : AsTrial(review), clauses, cancel);
        return new() { Check = InPageWords(view) };

        ByLawReview TheReview() => _reviews.Find(key) ?? _reviews.Add(key, Review.Of(scenario, source, cancel));
    }

    private static CheckView InPageWords(CheckView view) =>
        view with
        {
            Basis = Array.ConvertAll(view.Basis, VisitorWording.Of),
            Rules = view.Rules with { Notices = Array.ConvertAll(view.Rules.Notices, VisitorWording.Of) },
        };

    private static SavedAnswersFileView InPageWords(SavedAnswersFileView saved) =>
        saved.Question is { } menu ? saved with { Question = menu with { Text = VisitorWording.Of(menu.Text) } } : saved;

    // The verdict also stands alone, in the overview and on the saved picture, where it must not pass for that on today's rules.
    private static ByLawReview AsTrial(ByLawReview review) =>
        review.Chain is { } chain ? review with { Chain = chain with { Headline = $"If your motions pass: {chain.Headline}" } } : review;

    private static string KeyOf(VisitorImportChoices choices, DateOnly today) =>
        $"{today:O} {JsonSerializer.Serialize(choices, DocumentJson.Default.VisitorImportChoices)}";

    private static ImportChoices ChoicesOf(DocumentCall call) =>
        new(call.Today)
        {
            Sentences = call.Choices.Readings.ToImmutableDictionary(r => r.Key, r => r.Value.ToImmutableArray()),
            Sizes = call.Choices.Sizes.ToImmutableDictionary(),
            Law = call.Choices.Law,
            Turnout = call.Choices.Turnout,
        };

    private static Scenario Amended(Scenario scenario, MotionView[] motions)
    {
        try
        {
            return motions.Aggregate(scenario, (before, motion) => ScenarioFile.Amended(before, motion.Changes, []));
        }
        catch (ScenarioException)
        {
            throw new RefusedCallException("A motion that you are trying does not fit this change. Stop trying the motions first.");
        }
    }

    private static string Write(DownloadKind kind, ByLawDocument byLaws, CancellationToken cancel)
    {
        var draft = byLaws.Draft;
        if (kind == DownloadKind.Request)
            return byLaws.Request;
        if (kind == DownloadKind.Scenario)
            return draft.FormattedYaml;
        var linted = Lint.Run(new LintRequest(draft.Source.Document.FileName, draft), cancel);
        linted = kind == DownloadKind.Motions ? Review.AddTo(linted, cancel) : Review.WithoutMotions(linted, cancel);
        return kind switch
        {
            DownloadKind.Report => ReviewPage.Render(linted.Review!),
            DownloadKind.Motions => Convert.ToBase64String(NoticeOfMotions.Write(linted.Review!)),
            _ => SarifFindings.Render([linted], ProgramVersion.Program),
        };
    }
}
