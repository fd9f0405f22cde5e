using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.Language;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Cures;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Motions;
using Apparat.Reviewing.Page;
using Apparat.Reviewing.Points;
using Apparat.Rulebooks.Control;
using Apparat.Vocabulary;

namespace Apparat.Importing;

/// <summary>A scenario drafted from a document and the user's choices. Each sentence is one clause of it.</summary>
/// <param name="Source">The document.</param>
/// <param name="Choices">What the user decided.</param>
/// <param name="Bodies">Its bodies and offices.</param>
/// <param name="Sentences">All its sentences in order.</param>
/// <param name="Law">The id of the law that applies where the document is silent; null for none.</param>
/// <param name="Scenario">The scenario, whose places point into the document.</param>
public sealed record ScenarioDraft(
    ImportedDocument Source,
    ImportChoices Choices,
    ImmutableArray<DraftBody> Bodies,
    ImmutableArray<DraftSentence> Sentences,
    string? Law,
    Scenario Scenario
)
{
    /// <summary>What the user should know of how the document was read.</summary>
    public ImmutableArray<string> Notices { get; init; } = [];

    /// <summary>The rules on one page. The scenario agrees with it.</summary>
    internal RulesPage Page
    {
        get => field ??= Drafter.Draft(Source, Choices, CancellationToken.None).Page;
        init;
    }

    /// <summary>What proofreading finds. It compares rules only where the built-in reader has read them.</summary>
    internal ImmutableArray<Takeovers.DraftingSlip> Slips =>
        Source.HasBuiltInReading ? Source.Slips : Reviewing.Proofreading.Proofreader.OfWordsAlone(Source);

    /// <summary>The scenario as a file. It is written each time this is asked for.</summary>
    public string Yaml => $"{LackingArrows}{DraftYamlWriter.Write(Source, Choices, Bodies, Sentences, Law, Scenario.Checks)}";

    // A comment for the top of the file; mostly empty.
    private string LackingArrows =>
        string.Concat(
            new DraftedChain(Scenario, DocumentChain.WithoutFix(this, CancellationToken.None), CancellationToken.None).Lacking.Select(
                link => $"# This draft lacks an arrow of the document: {link.Sentence.ReplaceLineEndings(" ")}.\n"
            )
        );

    /// <summary>The same as <c>apparat fmt</c> lays it out, which is how it is saved.</summary>
    public string FormattedYaml => new ScenarioFormatter(ActiveLexicon.Lexicon).Format(Yaml, ScenarioReader.MainFile, Choices.Open).Text;

    /// <summary>Why the law was proposed, or the question which one applies; empty if the user chose it.</summary>
    public string LawReason =>
        Choices.Law is not null || Choices.HasEditedLaw ? ""
        : Law is not null ? Source.ProposedLaw!.Reason
        : "Apparat found no sentence that puts the organisation under a law that it knows. Which law applies to you?";

    /// <summary>What a review needs in order to quote the document.</summary>
    public ReviewSource ReviewSource
    {
        get
        {
            // The chain's fix and the routes share one search.
            ControlStudy? study = null;
            return SourceWith(cancel => study = study?.Organisation.Cancel == cancel ? study : DocumentControl.TryStudy(this, cancel));
        }
    }

    private ReviewSource SourceWith(Func<CancellationToken, ControlStudy?> control) =>
        ReviewSource.Of(Scenario.Charter) with
        {
            LawReason = LawReason,
            Uncited = [.. RulebookToScenario.Uncited(Page.Rulebook).Select(key => $"“{key}”")],
            Sheet = PageWording.SheetOf(Page),
            Seating = BoardSeatingBuilder.Of(Page),
            ModelPoints = Page.Reply?.PointsUnder(Page.Rulebook).Select(TopPoints.Of).ToImmutableArray(),
            Answering = Page
                .Facts.SelectMany(fact => fact.Answer.Passages, (fact, passage) => (Fact: fact.Id, Sentence: passage.Id))
                .ToLookup(one => one.Fact, one => one.Sentence),
            Book = Page.Rulebook,
            Drafted = Scenario.Charter,
            Loopholes = Page.Loopholes.ToImmutableDictionary(
                one => one.Kind.Id(),
                one => new SuspectedLoophole(LoopholeQuestionPicker.Pool(Page, one), one.Read.Gravity, one.FailsQuoteCheck)
            ),
            Slips = Slips,
            FindPlaces = new(() => ClausePlaces.Of(Source)),
            IsAdopterPlain = () => Page.Reply is not null || SoleAdopterChecker.IsPlain(Page),
            StepsToAmend = cancel => AmendingSteps.Of(this, cancel),
            Chain = (tried, cancel) => DocumentChain.Of(this, tried, control, cancel),
            Cure = (chain, cancel) => Worksheet.For(this, chain, cancel)?.Draft(CureChoices.None, cancel),
            HasSavedAnswers = Page
                .Rulebook.Rows.Concat(Page.Rulebook.Meetings.SelectMany(meeting => meeting.Rows))
                .Any(row => row.IsConfirmed),
            Control = control,
        };

    /// <summary>How many sentences have a status.</summary>
    public int Count(SentenceStatus status) => Sentences.Count(s => s.Status == status);
}
