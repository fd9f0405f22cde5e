using System.Collections.Immutable;
using Apparat.English;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Motions;
using Apparat.Rulebooks.Chains;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing.Cures;

/// <summary>Drafts the amendment against the circle of one document, as often as a person changes their choices.</summary>
internal sealed class Worksheet
{
    private readonly ScenarioDraft _document;
    private readonly ChainAnswer _chain;
    private readonly CureTarget _target;
    private readonly Dictionary<Cure, CurePlan> _plans = [];

    private Worksheet(ScenarioDraft document, ChainAnswer chain, CancellationToken cancel)
    {
        (_document, _chain) = (document, chain);
        _target = new(Cut?.Rules ?? DocumentChain.RulesOf(document, cancel), Cut?.Safeguard);
    }

    public List<DocumentSection> Sections => field ??= DocumentSection.AllOf(_document.Source);

    /// <summary>The change of rows that the opening suggests; null if it has none.</summary>
    public TestedChange? Cut => _chain.Cuts.FirstOrDefault();

    private ReviewSource Source => field ??= _document.ReviewSource;

    private AmendableDocument Text => field ??= new(Source);

    private string Board => _target.Rules.The(BodyIds.Board);

    /// <summary>Null unless the chain shows a circle, an appointer for life, or an office with a large part of its own electors.</summary>
    public static Worksheet? For(ScenarioDraft document, ChainAnswer chain, CancellationToken cancel) =>
        chain.IsWarning || !chain.Cuts.IsEmpty ? new(document, chain, cancel) : null;

    /// <exception cref="ByLawException">There is no cure with the chosen id.</exception>
    public CureDraft Draft(CureChoices choices, CancellationToken cancel)
    {
        var fitting = IsEnglish ? _target.Fitting : [];
        var offers = fitting.Union(Cure.All).Select(cure => new CureOffer(cure.Id, cure.Title, cure.When, fitting.Contains(cure)));
        var empty = new CureDraft(Writing.Capital(TestedFix.TitleOf(_chain)), [.. offers]);
        if (Rewritten(choices, cancel) is not { } rewrite)
            return empty with { Question = WhoShouldChoose };

        var (cure, changed) = (rewrite.Plan.Cure, rewrite.Sections.FindAll(section => section.IsChanged));
        var obstacle = changed is []
            ? null
            : MotionObstacles.InText([.. Text.Sentences.IntersectBy(changed.Select(one => one.Section.Key), one => one.Id)], Text);
        var lacksAppointers = cure == Cure.OutsideAppointers && (rewrite.Slots["A"] is "" || rewrite.Slots["B"] is "");
        return empty with
        {
            Cure = empty.Offers.First(offer => offer.Id == cure.Id),
            Question = lacksAppointers ? $"Who should choose {Board}? This draft needs two independent bodies that are willing to." : "",
            Instrument = rewrite.Plan.Main.Section.Instrument.Name,
            ModelClause = SlotValues.AsModel(
                string.Join(' ', cure.Parts.Where(part => part.At != Matter.New || rewrite.Parts.Contains(part)).Select(part => part.Words))
            ),
            Slots = [.. rewrite.Slots.In(rewrite.Parts.Select(part => part.Words).Append(cure.Transition))],
            Sections = [.. rewrite.Sections.Select(section => Shown(section, rewrite))],
            Transition = rewrite.Transition,
            Resolution = CureResolution.Of(rewrite),
            Notes =
            [
                .. new CureNotes(rewrite, _target, _chain.Changes.Skip(1).Where(change => !Covers(cure, change.Safeguard))).All(obstacle),
            ],
        };
    }

    /// <summary>The whole document as it would read, and as the built-in reader takes it.</summary>
    public ImportedDocument Amended(CureChoices choices, CancellationToken cancel) =>
        ImportedDocument
            .Of(new AmendedDocument(_document.Source.Document).With(Rewritten(choices, cancel)?.Sections ?? []))
            .WithBuiltInReading(cancel);

    /// <summary>"Section 3 (Elections)".</summary>
    public static string PlaceOf(DocumentSection section) =>
        Writing.Capital(section.Citation)
        + (section.Citation.Contains(section.Heading, StringComparison.Ordinal) ? "" : $" ({section.Heading})");

    private bool IsEnglish => _document.Source.Document.LanguageProblem is null;

    private string WhoShouldChoose =>
        $"Who should choose {Board}? "
        + (
            !IsEnglish ? "Apparat has its cures only in English, so it drafts none for these rules."
            : _target.Members is null ? "Apparat found no members who could, so none of its cures fits."
            : "Apparat found no single change that ends this, so none of its cures fits."
        );

    private bool Covers(Cure cure, Safeguard change) =>
        change.Body == _target.BodyFor(cure)
        && cure.Strikes.Contains(
            change.Kind switch
            {
                SafeguardKind.Elect => Matter.Choosing,
                SafeguardKind.RemoveOnlyForCause => Matter.Removal,
                SafeguardKind.Appeal => Matter.Expulsion,
                _ => Matter.Nomination,
            }
        );

    private Rewrite? Rewritten(CureChoices choices, CancellationToken cancel)
    {
        var cure = choices.Cure is ""
            ? _target.Fitting.FirstOrDefault(_ => IsEnglish)
            : Array.Find(Cure.All, one => one.Id == choices.Cure)
                ?? throw new ByLawException(
                    $"There is no cure \"{choices.Cure}\". Choose {Writing.List(Cure.All.Select(one => one.Id), "or")}."
                );
        if (cure is null)
            return null;
        if (!_plans.TryGetValue(cure, out var plan))
            plan = _plans[cure] = new(cure, _target, _document.Source.Document, Sections, cancel);
        return new(plan, Sections, choices);
    }

    private static DraftSection Shown(RewrittenSection section, Rewrite rewrite)
    {
        ImmutableArray<SectionSentence> sentences =
        [
            .. from line in section.IsNew ? [] : section.Section.Lines
            from sentence in line.Clause.Sentences
            let matter = rewrite.Plan.BearingOf(rewrite.Plan[sentence.Id])
            select new SectionSentence(
                sentence.Id,
                (sentence == line.Clause.Sentences[0] ? line.Label : "") + sentence.Text,
                rewrite.Plan.Proposes(sentence.Id),
                rewrite.IsStruck(sentence.Id),
                matter is { } known ? $"It is about {known.InWords()}." : ""
            ),
        ];
        var place = section.IsNew ? $"New section after {section.Section.Citation}" : PlaceOf(section.Section);
        return new(section.Key, place, sentences, section.Text, SectionRedline.Between(section.Before, section.Text));
    }
}
