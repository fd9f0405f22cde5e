namespace Apparat.Reviewing;

/// <summary>The cure of the circle in one document, worked out again whenever a person changes their choices.</summary>
internal sealed class Worksheet
{
    private readonly DocumentRules _document;
    private readonly ReviewSource _source;
    private readonly ChainAnswer _chain;
    private readonly CureTarget _target;
    private readonly Dictionary<Cure, CurePlan> _plans = [];

    private Worksheet(DocumentRules document, ReviewSource source, ChainAnswer chain, CancellationToken cancel)
    {
        (_document, _source, _chain) = (document, source, chain);
        _target = new(Cut?.Rules ?? DocumentChain.RulesOf(document, cancel), Cut?.Safeguard);
    }

    public List<DocumentSection> Sections => field ??= DocumentSection.AllOf(_document.Source);

    /// <summary>The change of rows that the opening suggests; null if it has none.</summary>
    private TestedChange? Cut => _chain.Cuts.FirstOrDefault();

    private AmendableDocument Text => field ??= new(_source);

    private string Board => _target.Rules.The(BodyIds.Board);

    /// <summary>Null unless the chain shows a circle, an appointer for life, or an office with a large part of its own electors.</summary>
    public static Worksheet? For(DocumentRules document, ReviewSource source, ChainAnswer chain, CancellationToken cancel) =>
        chain.IsWarning || !chain.Cuts.IsEmpty ? new(document, source, chain, cancel) : null;

    /// <exception cref="ByLawException">There is no cure with the chosen id.</exception>
    public CureDraft Draft(CureChoices choices, CancellationToken cancel)
    {
        var fitting = IsEnglish ? _target.Fitting : [];
        var offers = fitting.Union(Cure.All).Select(cure => new CureOffer(cure.Id, cure.Title, cure.When, fitting.Contains(cure)));
        var empty = new CureDraft(Writing.Capital(TestedFix.TitleOf(_chain)), [.. offers]);
        if (PlanFor(choices, cancel) is not { } plan)
            return empty with { Question = WhoShouldChoose };

        var (cure, rewrite) = (plan.Cure, new Rewrite(plan, choices));
        var lists = new SentenceLists(rewrite, choices);
        var notes = new CureNotes(rewrite, _chain.Changes.Skip(1).Where(change => !Covers(cure, change.Safeguard)));
        var sections = rewrite.Changed.Append(rewrite.Home).Select(one => one.Key);
        var obstacle = MotionObstacles.InText([.. Text.Sentences.IntersectBy(sections, one => one.Id)], Text);
        var lacksAppointers = cure == Cure.OutsideAppointers && (rewrite.Slots["A"] is "" || rewrite.Slots["B"] is "");
        return empty with
        {
            Cure = empty.Offers.First(offer => offer.Id == cure.Id),
            Question =
                rewrite.Rivals is not [] ? $"The sentence to replace stands more than once. Which one is meant: {rewrite.PlacesOfRivals}?"
                : lacksAppointers ? $"Who should choose {Board}? This cure needs two independent bodies that are willing to."
                : "",
            Rivals = [.. rewrite.Rivals.Select(lists.Listed)],
            Mistakes = [.. new WordingCheck(rewrite).Mistakes],
            Finishing = choices with
            {
                Cure = cure.Id,
                Replaces = rewrite.Replaced?.Id,
                AddsTo = rewrite.Replaced is null ? rewrite.Home.Key : null,
                Finished = rewrite.AsFinished,
            },
            WordingByToday = choices.Finished is null ? "" : WordingIfOther(rewrite, new(plan, choices with { Finished = null })),
            Instrument = rewrite.Home.Instrument.Name,
            Wording = rewrite.Wording,
            Slots = [.. rewrite.Slots.In(rewrite.Parts.Select(part => part.Words).Append(cure.Transition))],
            Replaced = rewrite.Replaced is { } replaced
                ? lists.Listed(replaced) with
                {
                    Hint = "Copy any part of it that must stay.",
                }
                : null,
            Addition = rewrite.AdditionTo(rewrite.Home) is ""
                ? ""
                : $"The new wording is added at the end of {rewrite.Refer(rewrite.Home)}.",
            Conflicts = lists.Conflicts,
            Others = lists.Others,
            Transition = rewrite.Transition,
            Resolution = CureResolution.Of(rewrite),
            Changes = [.. rewrite.Changed.Select(section => TrackedSection.Of(section, rewrite))],
            Notes = [notes.CheckFirst(obstacle), notes.NotCured()],
        };
    }

    /// <summary>The plan of the chosen cure, or else of the one that fits best; null if none fits.</summary>
    public CurePlan? PlanFor(CureChoices choices, CancellationToken cancel)
    {
        var cure = choices.Cure is ""
            ? _target.Fitting.FirstOrDefault(_ => IsEnglish)
            : Array.Find(Cure.All, one => one.Id == choices.Cure)
                ?? throw new ByLawException(
                    $"There is no cure \"{choices.Cure}\". Choose {Writing.List(Cure.All.Select(one => one.Id), "or")}."
                );
        if (cure is null)
            return null;
        return _plans.GetOrAdd(cure, _ => new(cure, _target, _document.Source, Sections, cancel));
    }

    private static string WordingIfOther(Rewrite finished, Rewrite today) =>
        (today.Wording, today.Transition) == (finished.Wording, finished.Transition) ? "" : $"{today.Wording}\n{today.Transition}";

    private bool IsEnglish => _document.Source.Document.LanguageProblem is null;

    private string WhoShouldChoose =>
        $"Who should choose {Board}? "
        + (
            !IsEnglish ? "Apparat has its cures only in English, so it offers none for these rules."
            : _target.Members is null ? "Apparat found no members who could, so none of its cures fits."
            : "Apparat found no single change that ends this, so none of its cures fits."
        );

    private bool Covers(Cure cure, Safeguard change) =>
        change.Body == _target.BodyFor(cure)
        && cure.Conflicts.Contains(
            change.Kind switch
            {
                SafeguardKind.Elect => Matter.Choosing,
                SafeguardKind.RemoveOnlyForCause => Matter.Removal,
                SafeguardKind.Appeal => Matter.Expulsion,
                _ => Matter.Nomination,
            }
        );
}
